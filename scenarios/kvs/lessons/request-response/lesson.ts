/** Lesson: requests are passed through the KVS, and the service has to recover after a restart. */
import { CONTRACT } from '../../protocol/claims/words/claim-words.ts';
import {
  EACH_REQUEST_WRITTEN,
  REQUEST_FORGOTTEN,
  SERVED_TWICE,
} from '../../protocol/claims/words/request-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { contractHolds } from '../instance.ts';
import { IS_APPEND, IS_PUT, labelCommits, showStored } from '../labels.ts';
import { commits } from '../patterns.ts';

const clerkCrash = { kind: 'crash', node: 'clerk' } as const;
const clerkRestart = { kind: 'restart', node: 'clerk' } as const;

const response: Beat = {
  when: { kind: 'end', node: 'clerk', type: 'commit', why: 'ok' },
  text: 'The clerk has served a request and written the response to the store.',
  label: 'The clerk serves a request',
  messages: [
    { kind: 'send', type: 'kvs.commit' },
    { kind: 'send', type: 'kvs.relaycommit' },
    { kind: 'deliver', node: 'clerk', type: 'kvs-watch.lookup response' },
  ],
};

const crash: Beat = {
  when: clerkCrash,
  text: 'The clerk crashes and loses its memory, but the data in the store remains.',
  label: 'It crashes and forgets',
};

/** The restarted clerk is notified of a request that already has a response. */
function looksNew(client: string): Beat {
  const restart = { kind: 'restart', after: commits({ key: `${client}.response` }) } as const;
  return {
    when: { kind: 'fact', type: 'observed', data: { key: `${client}.request` }, after: restart },
    text: `The restarted clerk watches ${client}’s key again and finds the old request.`,
    label: `${client}’s old request looks new`,
    looksBeyond: true,
  };
}

const allHold = {
  ...contractHolds,
  'served-twice': holds,
  'request-forgotten': holds,
  'each-request-written': holds,
};

export const lesson: Lesson = {
  id: 'kvs/request-response',
  title: 'A service restarts',
  concept: 'Duplicate processing',
  alsoCalled: [
    'Request and response',
    'at least once',
    'duplicate processing',
    'idempotency',
    'crash recovery',
  ],
  theme: 'notification',
  level: 'intermediate',
  setting: prose`rank0 and rank1 serve a key-value store, which never fails. Clients A and B write
    requests to the store, and a service, the clerk, serves them and writes the responses there.`,
  explanation: prose`Stored requests survive a crash, but the consumer’s memory of having served
    them does not. Unless it records its progress atomically with each result and reads that
    record on restart, old requests look new.`,
  reading: {
    title: 'Chris Richardson, Pattern: Idempotent Consumer',
    url: 'https://microservices.io/patterns/communication-style/idempotent-consumer.html',
  },
  fix: {
    variant: 'touch-point',
    text: prose`Requests and responses now go into one log, and each response is committed
      together with its log entry. The restarted clerk replays the whole log first, and serves
      only the requests that have no response. A repeated request counts once.`,
  },
  question:
    'A service takes its requests from a key-value store, and restarts. Which requests does it serve now?',
  source: { document: 'Flux RFC 9', where: 'Preferred Patterns, KVS request and response, L79–85' },
  text: [
    prose`Clients A and B write requests to the KVS. A service, the *clerk*, serves the requests and
      writes the responses. When the clerk restarts, the KVS still has everything. What the clerk
      does next depends on *where* the requests are, and on *what triggers a read*.`,
    prose`With one key per client, the clerk finds every request ever written there and serves it
      again, because the responses are under other keys that the clerk does not watch.
      Alternatively, all requests and responses are appended to one log, which RFC 9 calls a single
      *touch-point*. The clerk then reads the whole log first and resumes where it stopped.`,
    prose`An external trigger, an event or an RPC, can replace the watch. An event published while
      the clerk is down is lost, and the client does not notice. An RPC to a clerk that is down
      fails, so the client notices and retries.`,
  ],
  footnote: prose`The clerk is at rank 0, the broker that has every version first. At any other
    rank, the trigger SHOULD carry the version and the clerk should wait for that version
    (\`flux_kvs_wait_version\`). See the lesson *The trigger and the data*.`,
  advice: prose`The service SHOULD provide either a single touch-point that it will watch in the KVS
    for requests or an event or request name to trigger the read of the data.`,
  challenge: prose`In the variant *triggered by an event*, what is the least that the clerk must do
    on startup so that no request is forgotten? Then, in the variant *one log, replayed on restart*,
    crash the clerk yourself at the worst moment.`,
  goal: {
    variant: 'touch-point',
    by: 'hand',
    edits: { kinds: ['crash'], at: ['clerk'] },
    shows: [{ kind: 'crash', node: 'clerk', nth: 2 }, { violated: 'request-forgotten' }],
    why: prose`The clerk is down, and A and B wait. Their requests are not lost. They stay in the
      store until a clerk restarts and reads them.`,
  },
  seed: 3,
  parameters: [
    { name: 'think', title: 'Clients ask within', unit: 'ms', least: 0, most: 1000, usual: 60 },
  ],
  picture: {
    lanes: { clerk: 'service' },
    holds: ['A.response', 'B.response'].map((key) => showStored(key, key)),
    labels: {
      messages: {
        ...labelCommits([
          `${IS_PUT}write {key}`,

          `${IS_APPEND}append {value}`,
          '{ops.length=2}write and log {ops.0.key}',
          '{ops.length=2}{ops.0.key}',
        ]),
        'kvs-watch.lookup response': [
          '{error}',
          '{value=yes}{request.key} exists',
          '{value=yes}{request.key}',
          '{request.key=requests}log: {val.data}',
          '{request.key=requests}{val.data}',
          '{value=gone}end of log',
        ],
        'clerk.look': ['check for requests', 'check'],
        'clerk.look response': ['{error=ENOSYS}ENOSYS: no such service', '{error}', '{error=}done'],
      },
      operations: { lookup: ['{outcome=ok}wait for {key}', '{outcome=ok}wait'] },
    },
  },
  claims: [SERVED_TWICE, REQUEST_FORGOTTEN, EACH_REQUEST_WRITTEN, ...CONTRACT],
  variants: [
    {
      id: 'scattered',
      title: 'one key per client',
      kind: 'buggy',
      rule: prose`Whenever it starts, the clerk serves each request that is in the store, and then
        each new one; it never deletes a request or checks for an earlier response.`,
      ends: 'served twice',
      expect: { ...allHold, 'served-twice': sometimes(53) },
      story: [
        response,
        crash,
        looksNew('A'),
        looksNew('B'),
        {
          when: { violated: 'served-twice' },
          text: prose`The request is still in its key and looks new to the restarted clerk, which
            serves it a second time.`,
          label: 'Served a second time',
        },
      ],
      otherwise:
        'No request was served twice this time, because none had been served when the clerk crashed.',
    },
    {
      id: 'touch-point',
      title: 'one log, replayed on restart',
      kind: 'fixed',
      rule: prose`Requests and responses share one log, which the clerk replays whenever it starts
        and then watches, serving only unanswered requests.`,
      ends: 'served once',
      expect: allHold,
      story: [
        response,
        crash,
        {
          when: { kind: 'fact', node: 'rank0', type: 'observed', after: clerkRestart },
          text: prose`The clerk watches the log again, and serves nothing until it has read all past
            requests and responses.`,
          label: 'It replays the whole log',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', node: 'clerk', type: 'commit', why: 'ok', after: clerkCrash },
          text: prose`The clerk serves the pending requests, and writes each response and its log
            entry in one commit, so no crash can separate them.`,
          label: 'Serves only what is pending',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'event',
      title: 'triggered by an event',
      kind: 'tempting',
      rule: prose`Requests and responses share one log, in which the clerk looks for unanswered
        requests only when a client’s event arrives; events are not stored or resent.`,
      ends: 'forgotten',
      expect: { ...allHold, 'request-forgotten': sometimes(43) },
      story: [
        crash,
        {
          when: { violated: 'request-forgotten' },
          text: 'This request is in the store, but the clerk never serves it.',
          label: 'This request is never served',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'publish', why: 'ok', after: clerkCrash },
          text: prose`rank0 acknowledges {node}’s event, which only means that the event has a
            sequence number, not that anyone received it.`,
          label: 'An ack is not a delivery',
        },
        {
          when: clerkRestart,
          text: prose`The clerk restarts and waits for the next event, but gets none that was
            published while it was down.`,
          label: 'It waits for a new event',
          isContext: true,
          looksBeyond: true,
        },
      ],
      otherwise: prose`Every request was served this time.`,
    },
    {
      id: 'rpc',
      title: 'triggered by an RPC, with retries',
      kind: 'fixed',
      rule: prose`Requests and responses share one log, in which the clerk looks for unanswered
        requests when a client calls; a client retries a failed call.`,
      ends: 'fails, then served',
      expect: allHold,
      story: [
        crash,
        {
          when: { kind: 'end', type: 'call', why: 'fail' },
          text: prose`{node} gets \`ENOSYS\` because the clerk was not there to respond, but the
            request is still in the store, and {node} knows that it has to retry the call.`,
          label: 'The call fails: retry',
        },
        {
          when: { kind: 'end', type: 'call', why: 'ok', after: clerkRestart },
          text: prose`The restarted clerk has read the log and served any pending requests, so
            {node}’s call succeeds.`,
          label: 'The call succeeds',
        },
      ],
    },
  ],
};
