/** Brokers that die: the tree is not a cloud. */
import { CONTRACT } from '../../../sim-core/protocols/kvs/claim-words.ts';
import {
  ALL_IS_WRITTEN,
  DONE_AND_NOT_TOLD,
  OTHERS_ARE_CUT_OFF,
} from '../../../sim-core/protocols/kvs/outage-claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { kept } from '../instance.ts';

const always = { ...kept, 'all-is-written': holds };

/** The page that it took for lost. */
const found: Beat = {
  when: { kind: 'fact', type: 'noticed', node: 'A' },
  text: prose`A does not simply write its page again. It looks first, and the page is there: the error did not mean that the commit had failed.`,
};

export const lesson: Lesson = {
  id: 'kvs/broker-dies',
  title: 'A broker dies',
  alsoCalled: [
    'single point of failure',
    'unknown outcome',
    'connection reset',
    'lost acknowledgement',
  ],
  theme: 'membership',
  question: 'One of four brokers dies. Who is cut off, and what became of their commits?',
  source: { document: 'Flux RFC 3 and RFC 6', where: 'Background; Exceptional Conditions' },
  text: [
    prose`Flux’s brokers are numbered, and called *ranks*. They form a tree, and every message goes from one to the next: up to the root, where
      commits are put in order, and down again. Rank 3 is below rank 1; ranks 1 and 2 are below
      the root. A and B write three pages each, through ranks 3 and 2. C is at the root, and asks
      rank 3 now and then which version it has.`,
    prose`If a *leaf* dies, its own clients are cut off. If an *interior* broker dies, the brokers below it have no way to the root. At first they do not notice. When the dead broker is back, it does not know them, and rejects what they send; then they start again, and that cuts off their clients, too. Requests from above that go through the dead broker are answered with \`EHOSTUNREACH\`: in a tree there is no other way.`,
    prose`A client that is cut off in the middle of a commit is told that the connection broke (\`ECONNRESET\`). That does not say whether the commit took effect. So the clients of this lesson connect again, and look before they write again.`,
  ],
  footnote: prose`In flux-core, systemd restarts a broker that has ended itself. That takes seconds, here 10 ms. If the parent does not come back, a broker leaves it after 300 s without a heartbeat.`,
  advice: prose`It is the client’s responsibility to implement any timeouts or other mitigation to
    handle missing or delayed responses.`,
  challenge: prose`In “a leaf”, A never notices anything. Break one connection so that A does notice, but no other broker dies. There is only one that will do: which?`,
  goal: {
    variant: 'leaf',
    by: 'hand',
    shows: [{ kind: 'end', node: 'A', why: 'fail' }],
    why: prose`A is told that its own connection broke. Between two brokers a break makes the lower one start again, with all that are below it.`,
  },
  seed: 1,
  parameters: [
    { name: 'think', title: 'Before a page up to', unit: 'ms', least: 0, most: 100, usual: 60 },
  ],
  picture: {
    messages: [
      'kvs.commit',
      'kvs.relaycommit',
      'kvs.namespace-primary-setroot',
      'kvs.commit response',
      'kvs.lookup',
      'kvs.lookup response',
    ],
  },
  claims: [OTHERS_ARE_CUT_OFF, DONE_AND_NOT_TOLD, ALL_IS_WRITTEN, ...CONTRACT],
  variants: [
    {
      id: 'interior',
      title: 'an interior broker',
      ends: 'others cut off',
      expect: { ...always, 'others-are-cut-off': breaks, 'done-and-not-told': sometimes(25) },
      story: [
        {
          when: { kind: 'crash', node: 'rank1' },
          text: 'Rank 1 dies. No client is connected to it.',
        },
        {
          when: { kind: 'end', node: 'C', data: { error: 'EHOSTUNREACH' } },
          text: prose`C and its broker are up. But C asks rank 3, and the only way there is down: \`EHOSTUNREACH\`.`,
        },
        {
          when: { kind: 'crash', node: 'rank3' },
          text: prose`Rank 3 did not fail. But rank 1 is back, does not know it, and has told it to disconnect. So rank 3 starts again, and forgets its clients.`,
        },
        {
          when: { violated: 'others-are-cut-off' },
          text: 'A’s broker did not fail, and still A is told that its connection broke.',
        },
        found,
        {
          when: {
            kind: 'end',
            node: 'A',
            type: 'commit',
            why: 'ok',
            after: { kind: 'restart', node: 'rank3' },
          },
          text: prose`Ranks 1 and 3 are back. They know nothing, and ask the rank above when a
            client wants something. A goes on.`,
        },
      ],
      otherwise: 'Every page that reached the root was confirmed this time.',
    },
    {
      id: 'leaf',
      title: 'a leaf',
      ends: 'its own clients only',
      expect: { ...always, 'others-are-cut-off': holds },
      story: [
        {
          when: { kind: 'crash', node: 'rank2' },
          text: 'Rank 2 dies. No other broker is below it.',
        },
        {
          when: { kind: 'end', node: 'A', why: 'ok', after: { kind: 'crash', node: 'rank2' } },
          text: 'A writes on. For ranks 0, 1 and 3 nothing has changed.',
        },
        {
          when: { kind: 'end', node: 'B', why: 'ok', after: { kind: 'restart', node: 'rank2' } },
          text: 'Rank 2 is back, and so is B. No other client was cut off.',
        },
      ],
    },
    {
      id: 'mid-commit',
      title: 'in the middle of a commit',
      ends: 'done, and not told',
      expect: { ...always, 'others-are-cut-off': breaks, 'done-and-not-told': sometimes(52) },
      story: [
        {
          when: { kind: 'send', node: 'rank1', type: 'kvs.relaycommit' },
          text: 'A’s first page is on its way up, and rank 1 passes it on.',
        },
        {
          when: { kind: 'crash', node: 'rank1' },
          text: 'Rank 1 dies. No answer can come down to A any more.',
        },
        {
          when: { violated: 'done-and-not-told' },
          text: 'It has reached the root: the page is written.',
        },
        {
          when: { kind: 'end', node: 'A', type: 'commit', why: 'info' },
          text: 'A is told that its connection broke, and not whether its page is written.',
        },
        found,
      ],
      otherwise:
        'The page that A was not told of was lost with rank 1 this time, and A wrote it again.',
    },
  ],
};
