/** Lesson: a broker crash cuts off its whole subtree. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { CONTRACT } from '../../protocol/claims/words/claim-words.ts';
import {
  ALL_IS_WRITTEN,
  COMMITTED_WITHOUT_ACK,
  OTHERS_ARE_CUT_OFF,
} from '../../protocol/claims/words/outage-claim-words.ts';
import {
  breaks,
  holds,
  observed,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { contractHolds } from '../instance.ts';
import { commits } from '../patterns.ts';

const alwaysHold = { ...contractHolds, 'all-is-written': holds };

/** The three hops of A’s first commit. */
const firstCommit: readonly Pattern[] = [
  { kind: 'send', node: 'A', type: 'kvs.commit' },
  { kind: 'send', node: 'rank3', type: 'kvs.relaycommit' },
  { kind: 'send', node: 'rank1', type: 'kvs.relaycommit' },
];

/** A reads the page whose commit returned an error, and finds it stored. */
const pageFound: Beat = {
  when: { kind: 'fact', type: 'noticed', node: 'A' },
  text: prose`A reads the page before retrying and finds it there, so the error did not mean that
    the commit had failed.`,
  label: 'The page was written anyway',
};

export const lesson: Lesson = {
  id: 'kvs/broker-dies',
  title: 'A broker crashes',
  concept: 'Indeterminate outcome',
  alsoCalled: [
    'single point of failure',
    'unknown outcome',
    'connection reset',
    'lost acknowledgement',
    'A broker dies',
  ],
  theme: 'membership',
  level: 'beginner',
  setting: prose`rank0 to rank3 are brokers that form a tree: rank0 commits each write atomically,
    rank1 and rank2 are its children, and rank3 is a child of rank1. Clients A, B and C are
    connected to rank3, rank2 and rank0.`,
  explanation: prose`A connection error says that no reply came, not that nothing happened. The
    request may have been lost on its way to the store, or the reply on its way back, and both
    look the same to the client.`,
  reading: {
    title: 'etcd, KV API guarantees',
    url: 'https://etcd.io/docs/v3.3/learning/api_guarantees',
  },
  fix: {
    text: prose`No protocol can tell a client what happened while it is cut off. It has to treat
      the outcome as unknown, and either read before it retries, as these clients do, or make the
      retry idempotent.`,
  },
  question:
    'One of four brokers crashes. Which clients are cut off, and what happens to their commits?',
  source: { document: 'Flux RFC 3 and RFC 6', where: 'Background; Exceptional Conditions' },
  text: [
    prose`Flux’s brokers are numbered and are called *ranks*. They form a tree, and every message
      travels hop by hop: up to the root, which orders commits, and back down. rank3 is a child of
      rank1, and ranks 1 and 2 are children of the root. Clients A and B write three pages each, A
      through rank3 and B through rank2. Client C is connected to the root and periodically asks
      rank3 for its version.`,
    prose`If a *leaf* crashes, its own clients are cut off. If an *interior* broker crashes, the
      brokers below it have no path to the root, and at first they do not notice. Once restarted,
      the interior broker does not recognise its children and rejects their messages. The children
      then restart, which cuts off their clients too. Requests from above that pass through the
      crashed broker fail with \`EHOSTUNREACH\`, because a tree has no alternative route.`,
    prose`A client that is cut off during a commit gets a connection error (\`ECONNRESET\`). The
      error does not say whether the commit took effect, so the clients in this lesson reconnect and
      read before they retry.`,
  ],
  footnote: prose`In flux-core, systemd restarts a broker that has exited. That takes seconds; here
    it takes 10 ms. A broker whose parent does not return gives up after 300 s without a
    heartbeat.`,
  advice: prose`It is the client’s responsibility to implement any timeouts or other mitigation to
    handle missing or delayed responses.`,
  challenge: prose`In the variant *a leaf crashes*, A never notices anything. Break one connection
    so that A does notice, but no other broker goes down. Only one connection has that effect. Which
    one?`,
  goal: {
    variant: 'leaf',
    by: 'hand',
    edits: { kinds: ['drop', 'reset', 'partition'], most: 1 },
    shows: [{ kind: 'end', node: 'A', why: 'fail' }],
    why: prose`A gets an error because its own connection broke. A break between two brokers would
      restart the lower one and its whole subtree.`,
  },
  seed: 1,
  parameters: [
    { name: 'think', title: 'Think time up to', unit: 'ms', least: 0, most: 100, usual: 60 },
  ],
  picture: {
    lanes: { rank0: 'root', brokers: 'broker' },
    messages: ['control disconnect', 'overlay.hello', 'kvs.lookup', 'kvs.lookup response'],
  },
  claims: [OTHERS_ARE_CUT_OFF, COMMITTED_WITHOUT_ACK, ALL_IS_WRITTEN, ...CONTRACT],
  variants: [
    {
      id: 'interior',
      title: 'an interior broker crashes',
      kind: 'correct',
      rule: prose`rank1 crashes, losing any request or reply that is passing through it, and later
        restarts.`,
      ends: 'others cut off',
      expect: {
        ...alwaysHold,
        'others-are-cut-off': observed(breaks),
        'done-and-not-told': observed(sometimes(25)),
      },
      story: [
        {
          when: commits({ key: 'A', value: 'page 1' }),
          unless: { kind: 'crash', node: 'rank1' },
          text: prose`A’s first page reaches rank0 and is written, but the ack has to return through
            rank1.`,
          label: 'Page 1 is committed',
          messages: firstCommit,
          looksBeyond: true,
        },
        {
          when: { kind: 'crash', node: 'rank1' },
          text: 'rank1, which has no clients of its own, crashes.',
          label: 'rank3’s parent crashes',
          messages: [{ kind: 'lose', type: 'kvs.namespace-primary-setroot' }],
        },
        {
          when: { kind: 'end', node: 'C', data: { error: 'EHOSTUNREACH' } },
          text: prose`C has asked rank3 for its version, but the only path there is down, so C gets
            the error “host unreachable”.`,
          label: 'C cannot reach rank3',
          looksBeyond: true,
        },
        {
          when: { kind: 'crash', node: 'rank3' },
          text: prose`rank3 did not fail, but it restarts and loses its clients, because the
            restarted rank1 does not recognise it and has ordered it to disconnect.`,
          label: 'Healthy rank3 must restart',
          looksBeyond: true,
        },
        {
          when: { violated: 'others-are-cut-off' },
          text: 'A’s broker did not fail, but A still loses its connection.',
          label: 'A is cut off',
          looksBeyond: true,
        },
        pageFound,
      ],
      otherwise: 'Every page that reached the root was acknowledged this time.',
    },
    {
      id: 'leaf',
      title: 'a leaf crashes',
      kind: 'correct',
      rule: 'rank2, which has no children, crashes and later restarts.',
      ends: 'its own clients only',
      expect: { ...alwaysHold, 'others-are-cut-off': holds },
      story: [
        {
          when: { kind: 'crash', node: 'rank2' },
          text: 'rank2, which has no children, crashes.',
          label: 'A leaf crashes',
        },
        {
          when: { kind: 'end', node: 'A', why: 'ok', after: { kind: 'crash', node: 'rank2' } },
          text: 'A’s commit succeeds, because ranks 0, 1 and 3 are unaffected.',
          label: 'A is unaffected',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', node: 'B', why: 'ok', after: { kind: 'restart', node: 'rank2' } },
          text: 'rank2 has restarted, and B, the only client that was cut off, has reconnected.',
          label: 'B has reconnected',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'mid-commit',
      title: 'a crash during a commit',
      kind: 'correct',
      rule: prose`rank1 crashes a few milliseconds after it forwards A’s first write, losing any
        message in flight to or from it, and later restarts.`,
      ends: 'committed, but no ack',
      expect: {
        ...alwaysHold,
        'others-are-cut-off': observed(breaks),
        'done-and-not-told': observed(sometimes(52)),
      },
      story: [
        {
          when: { kind: 'send', node: 'rank1', type: 'kvs.relaycommit' },
          text: 'rank1 forwards A’s first page towards the root.',
          label: 'Forwards A’s commit',
          messages: firstCommit,
        },
        {
          when: { kind: 'crash', node: 'rank1' },
          text: 'rank1 crashes, so an ack that has not yet passed through it cannot reach A.',
          label: 'A’s only path is cut',
          looksBeyond: true,
        },
        {
          when: { violated: 'done-and-not-told' },
          text: 'The commit reaches the root, and the page is written.',
          label: 'A’s page is committed',
        },
        {
          when: { kind: 'end', node: 'A', type: 'commit', why: 'info' },
          text: 'A gets a connection error, which does not say whether the page was written.',
          label: 'Error: outcome unknown',
        },
        pageFound,
      ],
      otherwise: 'No page was written without an ack this time.',
    },
  ],
};
