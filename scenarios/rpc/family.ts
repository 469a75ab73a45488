/** What this family is, what it teaches, and how its runs are to be read. */
import type { Family } from '../../sim-core/run/family.ts';
import { RAFT_SAYS, RAFT_STEPS } from '../raft-words.ts';
import { SOCKETS, ZEROMQ_WORDS } from '../zeromq-words.ts';
import { LESSONS } from './lessons.ts';

export const FAMILY: Family = {
  id: 'rpc',
  title: 'The RPC library',
  about: 'Requests and answers over ZeroMQ’s sockets, and what happens when no answer comes.',
  place: 4,
  documents: [
    'Summary of My Explorative Work on the RPC Library',
    'ZeroMQ guide',
    'Interprocess Communication (IPC) Methods - zeromq and redis',
  ],
  lessons: LESSONS,
  protocols: ['rpc', 'pirate', 'zeromq', 'raft'],
  guide: {
    transport: SOCKETS.transport,
    // The first that a run has is shown.
    keeps: [
      {
        shape: 'rows',
        part: 'queue',
        field: 'listed',
        title: 'Workers',
        empty: 'The queue lists no worker: none has said READY to it, or all have a job.',
      },
      ...SOCKETS.keeps,
    ],
    steps: RAFT_STEPS,
    words: {
      ...ZEROMQ_WORDS,
      says: RAFT_SAYS,
      // A server that listens and a client that thinks do nothing that matters.
      states: {
        ...ZEROMQ_WORDS.states,
        ready: '',
        working: '',
        thinking: '',
        listening: '',
        deaf: 'hears nothing',
        polling: '',
      },
      fields: { ...ZEROMQ_WORDS.fields, body: '', expiry: 'listed until' },
      moments: ['expiry'],
      reads: { number: 'body.number', result: 'body.result' },
    },
    claims: {
      'executed-if-acknowledged': 'every request that is answered was carried out',
      'three-sends-at-most': 'a request is sent at most three times',
      'another-is-served': 'another client is served',
      'answered-or-given-up': 'every request is answered or given up',
      'both-ask': 'both services ask',
      'flowapi-is-answered': 'FlowAPI is answered',
      'response-after-reconnect': 'a client is answered after it connects again',
      'some-are-answered': 'some clients are answered',
    },
    happened: {
      'waits-for-ever': 'A call was never answered',
      'late-reply-taken-for-the-new-one': 'A late reply was taken for the new one',
      'sent-after-giving-up': 'A request was sent after its client had given up',
      'executed-twice': 'A request was carried out twice',
      'never-executed': 'A request was never carried out',
      'client-gives-up': 'A client gave up',
      'done-too-late': 'A request was carried out too late',
      'short-requests-wait': 'A short request waited for a long one',
      'answer-for-another': 'A client got another client’s answer',
      'job-given-to-a-ghost': 'A job went to a worker that was gone',
      'job-given-to-a-busy-worker': 'A job went to a busy worker',
      'gives-up-again': 'A client gave up twice in a row',
      'stranger-is-served': 'A stranger was served',
      'refused-in-silence': 'A client was refused and not told',
      deadlock: 'a deadlock',
    },
    terms: {
      REQ: 'A ZeroMQ socket that waits for the reply before it sends the next request.',
      REP: 'A ZeroMQ socket that takes a request, and has to reply before it takes the next one.',
      ROUTER: 'A ZeroMQ socket that knows from whom each message is, and can answer in any order.',
      DEALER: 'A ZeroMQ socket that sends and receives whenever it likes.',
      FlowAPI: 'The part of FlowKit that takes requests over HTTP.',
      FlowMachine: 'The part of FlowKit that works queries out.',
    },
  },
};
