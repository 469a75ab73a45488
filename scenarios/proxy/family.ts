/** What this family is, what it teaches, and how its runs are to be read. */
import type { Family } from '../../sim-core/run/family.ts';
import { SOCKETS, ZEROMQ_WORDS } from '../zeromq-words.ts';
import { COMMUNICATION, SOURCE } from './documents.ts';
import { LESSONS } from './lessons.ts';

/** The bars above the lanes say what is called, and what is worked on. */
const SILENT = Object.fromEntries(
  [
    'made binding idle beginning next sending answering recalling waiting reading listening',
    'locating naming listing registering resting pushing acting joining connecting looking',
    'calling raising interrupted leaving unlisting over ending running serving renewing',
    'receiving working handling starting preparing checkingIn asking hearing greeting telling',
    'training replying collecting scattering broadcasting packing handingOut stopping',
    'handingOutLate thinking thinkingFirst thinkingMeanwhile answeringFirst answeringMeanwhile',
    'checkingOut retrying signingOff',
    'acknowledging restingAgain restingLong goingOn askingAgain first second third fourth',
    'resting1 resting2 resting3 resting4 resting5 resting6',
    'sending1 sending2 sending3 sending4 sending5 sending6',
  ].flatMap((line) => line.split(' ').map((state) => [state, ''])),
);

export const FAMILY: Family = {
  id: 'proxy',
  title: 'MARO’s proxy',
  about: 'A master gives work to many workers, and acts when enough of them have answered.',
  place: 9,
  documents: [COMMUNICATION, SOURCE],
  lessons: LESSONS,
  protocols: ['maro', 'zeromq', 'redis', 'program'],
  guide: {
    ...SOCKETS,
    keeps: [
      { shape: 'conditions', part: 'table', title: 'Conditions', nouns: ['update'] },
      ...SOCKETS.keeps,
    ],
    words: {
      ...ZEROMQ_WORDS,
      nothing: 'nil',
      says: { EVAL: '{script}' },
      // Datagrams have a body, and no connection.
      of: ['connection', 'body'],
      fields: { ...ZEROMQ_WORDS.fields, body: '' },
      reads: { value: 'body.payload?' },
      states: {
        ...ZEROMQ_WORDS.states,
        ...SILENT,
        counting: 'looks for peers',
        short: 'too few peers',
        sleeping: 'sleeps',
        closing: 'closes',
        failed: 'has failed',
      },
    },
    claims: {
      'goes-on-at-once': 'the master goes on at once',
      'all-ask': 'every process asks',
      'handler-is-called': 'the handler is called',
      'worker-is-online': 'a worker does a task',
      'all-are-registered': 'every process registers',
    },
    happened: {
      'waits-for-its-turn': 'A worker had to wait for another one',
      'waits-for-the-dead': 'A call waited for a dead process',
      'waits-for-ever': 'A call was never answered',
      'fires-too-early': 'The handler was called too early',
      'never-fires': 'The handler was never called',
      'hides-what-stands-after-it': 'The second half of the condition was ignored',
      'every-message-fails': 'The table failed at every message',
      'stranger-counted': 'A stranger’s message was counted',
      'fired-without-everyone': 'The handler was called before all had answered',
      'batch-mixes-rounds': 'Answers of two rounds were mixed',
      'acknowledgement-taken-for-the-result': 'An acknowledgement was taken for the result',
      'worker-exits': 'A worker’s process ended',
      'arrived-and-never-handled': 'A message arrived and was never handled',
      'works-after-stop': 'A worker went on after it was told to stop',
      'task-lost': 'A task was lost',
      'out-of-order': 'Tasks were begun in the wrong order',
      'loop-ends': 'The worker’s loop ended with an exception',
      'gives-up': 'A process did not find its peers',
      'master-exits': 'The master’s process ended',
      'starts-with-fewer': 'The master started with too few workers',
      'broadcast-is-missed': 'A worker missed the broadcast',
      'lists-the-dead': 'The master’s list had a dead worker in it',
      'executed-twice': 'A task was done twice',
      deadlock: 'a deadlock',
    },
    terms: {
      MARO: 'Microsoft’s library for simulations whose processes talk through proxies.',
    },
  },
};
