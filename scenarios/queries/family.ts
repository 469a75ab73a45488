/** What this family is, what it teaches, and how its runs are to be read. */
import type { Family } from '../../sim-core/run/family.ts';
import type { Names } from '../../sim-core/trace/guide.ts';
import { SOCKETS, ZEROMQ_WORDS } from '../zeromq-words.ts';
import { DECISION, FLOWKIT } from './documents.ts';
import { LESSONS } from './lessons.ts';

const ENDS = ['completed', 'errored', 'cancelled'];

function named(name: string, states: string): Names {
  return Object.fromEntries(states.split(' ').map((state) => [state, name]));
}

function move(from: string, to: string): readonly [string, string] {
  return [from, to];
}

export const FAMILY: Family = {
  id: 'queries',
  title: 'FlowKit’s queries',
  about: 'Long queries, several processes, and a cache that they share.',
  place: 8,
  documents: [DECISION, FLOWKIT],
  lessons: LESSONS,
  protocols: ['flowkit', 'postgres', 'redis', 'locks', 'zeromq', 'program'],
  guide: {
    keeps: [
      {
        shape: 'states',
        title: 'Queries',
        things: ['query', 'queries'],
        key: '-state',
        rows: [
          ['known', 'queued', 'executing'],
          ['resetting', 'cancelled', 'errored', 'completed'],
        ],
        moves: [
          move('known', 'queued'),
          move('queued', 'executing'),
          move('queued', 'cancelled'),
          ...ENDS.map((state) => move('executing', state)),
          ...ENDS.map((state) => move(state, 'resetting')),
          move('resetting', 'known'),
        ],
        slots: [
          {
            part: 'pool',
            title: 'Threads',
            size: 'threads',
            taken: 'running',
            waiting: 'waiting',
            name: 'query',
          },
          {
            part: 'database',
            title: 'Database connections',
            size: 'size',
            taken: 'taken',
            waiting: 'waiting',
            name: 'by',
          },
        ],
        works: { part: 'postgres', title: 'The database has worked for' },
      },
    ],
    polls: ['poll', 'poll2'],
    transport: SOCKETS.transport,
    words: {
      nothing: 'nil',
      says: { propagate: 'propagate {command.script} {command.keys}' },
      // A script is called by its name: `queue Q1`.
      phase: 'script',
      messages: {
        ...ZEROMQ_WORDS.messages,
        'EVAL queue': 'queue',
        'EVAL execute': 'execute',
        'EVAL finish': 'finish',
        'EVAL error': 'error',
        'EVAL cancel': 'cancel',
        'EVAL reset': 'reset',
        'EVAL finish_resetting': 'finish_resetting',
        'EVAL look': 'look',
      },
      // On a lane it is worth a word what takes long; each command to Redis is over at once.
      states: {
        ...named(
          '',
          'resting resting2 handingIn polling open reading acting quiet waking deserted keeping',
        ),
        ...named('', 'looking lookingAgain lookingForTable lookingForOwner lookingOnceMore'),
        ...named('', 'isItThere isItQueued isItResetting isItCompleted isItCancelled'),
        ...named('', 'queueing claiming getting storing recording committing finishing givingBack'),
        ...named('', 'cancelling resetting claimingReset finishingReset removingKey letting'),
        ...named('', 'failing rollingBack tidying emptying'),
        ...named('', 'enteringQueue enteringExecute enteringFinish'),
        ...named('waiting', 'awaiting waitingAgain'),
        ...named('waiting for a connection', 'connecting connectingAgain'),
        ...named('running its SQL', 'running working'),
        ...named('building its SQL', 'building buildingAgain'),
        making: 'entering it in the list',
        dropping: 'dropping a table',
      },
      reads: { key: 'keys[]' },
      fields: {
        ...ZEROMQ_WORDS.fields,
        keys: '',
        query: 'key',
        table: 'key',
        row: 'key',
        args: '',
        takes: '',
        reads: '',
        includes: '',
        by: '',
        session: '',
      },
    },
    claims: {
      'another-asks': 'a second user asks',
      'client-has-the-result': 'a client gets the result',
      'is-accepted': 'a query is accepted',
    },
    happened: {
      'unknown-to-the-other-backend': 'The other backend did not know the query',
      'paid-twice': 'The same query was worked out twice',
      'two-jobs': 'One query took two threads',
      'waits-for-ever': 'A user was never answered',
      'returned-without-result': 'The wait was over, and the result was not there',
      'accepted-and-never-run': 'A query was accepted and never run',
      'two-owners': 'Two processes made the same table at once',
      'old-owner-ends-the-new-run': 'A cancelled run said how the new one ended',
      'failed-though-there': 'A query was said to have failed, and its result was there',
      'error-for-a-result': 'A user got an error instead of a result',
      'never-run-again': 'A query that had failed was never run again',
      deadlock: 'a deadlock',
    },
    terms: {
      FlowAPI: 'The part of FlowKit that takes requests over HTTP.',
      FlowMachine: 'The part of FlowKit that works queries out.',
      FlowDB: 'FlowKit’s database: PostgreSQL.',
      RLock: 'A lock that its owner may take again without waiting for itself.',
    },
  },
};
