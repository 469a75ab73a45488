/** The family's sources and display names. Its live cluster loads them without the lessons. */
import type { FamilyInfo } from '../../sim-core/lesson/family.ts';
import { RAFT_SAYS, RAFT_STEPS } from '../raft/protocol/words.ts';
import { SOCKETS, ZEROMQ_WORDS } from '../shared/zeromq-words.ts';
import { FAULT_MODEL } from './fault-model.ts';
import { LABELS } from './lessons/labels.ts';
import { CORRECTIONS } from './corrections.ts';

export const FAMILY: FamilyInfo = {
  id: 'rpc',
  title: 'RPC over ZeroMQ',
  about: 'Requests and replies over ZeroMQ sockets, and what happens when no reply comes.',
  declaresEvents: true,
  hasStrictRates: true,
  documents: [
    'Summary of My Explorative Work on the RPC Library',
    'ZeroMQ guide',
    'Interprocess Communication (IPC) Methods - zeromq and redis',
  ],
  faultModel: FAULT_MODEL,
  protocols: ['rpc/protocol', 'shared/zeromq', 'raft/protocol'],
  corrections: CORRECTIONS,
  guide: {
    transport: SOCKETS.transport,
    // The first table that applies to a run is shown.
    keeps: [
      {
        shape: 'rows',
        part: 'queue',
        field: 'listed',
        title: 'Workers',
        empty: 'The queue lists no workers: either none has sent READY, or all are busy.',
      },
      ...SOCKETS.keeps,
    ],
    steps: {
      ...RAFT_STEPS,
      results: {
        call: ['{result.result=W1}is answered by W1', '{result.result=W2}is answered by W2'],
      },
    },
    labels: LABELS,
    words: {
      ...ZEROMQ_WORDS,
      says: RAFT_SAYS,
      // A listening server and a client between calls count as idle.
      states: {
        ...ZEROMQ_WORDS.states,
        ready: '',
        working: '',
        thinking: '',
        listening: '',
        deaf: 'not receiving',
        polling: '',
        asking: 'sending',
        answering: 'replying',
        refused: 'disconnected',
      },
      messages: { ...ZEROMQ_WORDS.messages, answer: 'reply' },
      timers: { patience: 'timeout', think: 'think time', again: 'retry', rest: 'pause' },
      values: { 'no answer': 'no reply', 'the server does not know': 'reply without a result' },
      fields: { ...ZEROMQ_WORDS.fields, body: '', luck: 'random', expiry: 'expires at' },
      moments: ['expiry'],
      reads: { number: 'body.number', result: 'body.result' },
    },
    claims: {
      'executed-if-acknowledged': 'every acknowledged request was executed',
      'three-sends-at-most': 'a request is sent at most three times',
      'another-is-served': 'another client is served',
      'answered-or-given-up': 'every request gets a reply or is abandoned',
      'both-ask': 'both services make their calls',
      'flowapi-is-answered': 'FlowAPI gets a reply',
      'response-after-reconnect': 'a client gets a reply after it reconnects',
      'some-are-answered': 'some clients get replies',
    },
    happened: {
      'waits-for-ever': 'A process was left waiting',
      'late-reply-taken-for-the-new-one': 'A late reply was mistaken for the new one',
      'sent-after-giving-up': 'A request was sent after its client had given up',
      'executed-twice': 'A request was executed twice',
      'never-executed': 'A request was never executed',
      'client-gives-up': 'A client gave up',
      'done-too-late': 'A request was executed too late',
      'short-requests-wait': 'A short request waited for a long one',
      'answer-for-another': 'A client got another client’s reply',
      'job-given-to-a-ghost': 'A job went to a closed socket',
      'job-given-to-a-busy-worker': 'A job went to a busy worker',
      'gives-up-again': 'A client gave up twice in a row',
      'stranger-is-served': 'A stranger was served',
      'refused-in-silence': 'A client was rejected without an error',
      deadlock: 'A deadlock occurred',
    },
    exemptions: {
      'another-is-served': 'crashed clients are exempt',
      'response-after-reconnect': 'crashed clients are exempt',
    },
    didNotHappen: {
      'waits-for-ever': 'No process was left waiting',
      'late-reply-taken-for-the-new-one': 'No late reply was mistaken for a new one',
      'sent-after-giving-up': 'No request was sent after its client had given up',
      'executed-twice': 'No request was executed twice',
      'never-executed': 'No request was left unexecuted',
      'client-gives-up': 'No client gave up',
      'done-too-late': 'No request was executed too late',
      'short-requests-wait': 'No short request waited for a long one',
      'answer-for-another': 'No client got another client’s reply',
      'job-given-to-a-ghost': 'No job went to a closed socket',
      'job-given-to-a-busy-worker': 'No job went to a busy worker',
      'gives-up-again': 'No client gave up twice in a row',
      'stranger-is-served': 'No stranger was served',
      'refused-in-silence': 'No client was rejected without an error',
      deadlock: 'No deadlock occurred',
    },
    terms: {
      REQ: 'A ZeroMQ socket that waits for the reply before it sends the next request.',
      REP: 'A ZeroMQ socket that must reply to a request before it receives the next one.',
      ROUTER: 'A ZeroMQ socket that knows the sender of each message, and can reply in any order.',
      DEALER: 'A ZeroMQ socket that can send and receive in any order.',
      FlowAPI: 'The FlowKit component that accepts HTTP requests.',
      FlowMachine: 'The FlowKit component that computes queries.',
    },
  },
};
