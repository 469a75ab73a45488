/** Manifest and trace guide of the FlowKit family. */
import type { Family } from '../../sim-core/lesson/family.ts';
import { COMPUTED } from './protocol/claims/claim-words.ts';
import type { Names } from '../../sim-core/trace/guide.ts';
import { SOCKETS, ZEROMQ_WORDS } from '../shared/zeromq-words.ts';
import { DECISION, FLOWKIT } from './lessons/documents.ts';
import { FAULT_MODEL } from './fault-model.ts';
import { LABELS } from './lessons/labels.ts';
import { LESSONS } from './lessons.ts';
import { CORRECTIONS } from './corrections.ts';

const FINAL_STATES = ['completed', 'errored', 'cancelled'];

function labelStates(name: string, states: string): Names {
  return Object.fromEntries(states.split(' ').map((state) => [state, name]));
}

function move(from: string, to: string): readonly [string, string] {
  return [from, to];
}

export const FAMILY: Family = {
  id: 'queries',
  title: 'Query cache (FlowKit)',
  about: 'Long-running queries, several processes and a shared cache.',
  declaresEvents: true,
  hasStrictRates: true,
  documents: [DECISION, FLOWKIT],
  lessons: LESSONS,
  faultModel: FAULT_MODEL,
  protocols: [
    'queries/protocol',
    'shared/redis',
    'locks/protocol',
    'shared/zeromq',
    'shared/program',
  ],
  corrections: CORRECTIONS,
  guide: {
    lanes: { FlowAPI: 'web server', flowmachines: 'backend', Redis: 'registry' },
    steps: {
      callers: ['T1', 'T2', 'T3', 'T4'],
      calls: { look: 'lookup', store: 'submission' },
      results: {
        run: ['is accepted'],
        get: [
          '{result=computed}computes the result',
          '{result=from its table}reads the result from its table',
          '{result=a result}returns a result',
        ],
      },
    },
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
          ...FINAL_STATES.map((state) => move('executing', state)),
          ...FINAL_STATES.map((state) => move(state, 'resetting')),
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
        works: { part: 'postgres', title: 'Database time used' },
      },
    ],
    labels: LABELS,
    transport: SOCKETS.transport,
    words: {
      nothing: 'nil',
      says: { propagate: 'propagate {command.script} {command.keys}' },
      // A script call is displayed under the script's name: `queue Q1`.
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
      // Lanes label only long-lasting states. Redis commands finish at once, so their states are
      // hidden.
      states: {
        ...labelStates(
          '',
          'resting resting2 handingIn polling open reading acting quiet waking deserted keeping',
        ),
        ...labelStates('', 'looking lookingAgain lookingForTable lookingForOwner lookingOnceMore'),
        ...labelStates('', 'isItThere isItQueued isItResetting isItCompleted isItCancelled'),
        ...labelStates(
          '',
          'queueing claiming getting storing recording committing finishing givingBack',
        ),
        ...labelStates('', 'cancelling resetting claimingReset finishingReset removingKey letting'),
        ...labelStates('', 'failing rollingBack tidying emptying lookingUp submitting'),
        ...labelStates('', 'enteringQueue enteringExecute enteringFinish reporting adopting'),
        ...labelStates('waiting', 'awaiting waitingAgain'),
        ...labelStates('waiting for a connection', 'connecting connectingAgain'),
        ...labelStates('running its SQL', 'running working'),
        ...labelStates('building its SQL', 'building buildingAgain'),
        making: 'registering the query',
        dropping: 'dropping a table',
        handingOut: 'delivering',
        asking: 'sending',
        answered: 'replied',
        renewing: 'retrying',
        forgetting: 'deleting the record',
        givingSecondBack: 'committing the record',
        entering: 'writing the lookup entry',
        over: 'done',
      },
      timers: {
        patience: 'timeout',
        rest: 'start delay',
        after: 'next step',
        again: 'retry',
        poll2: 'poll',
        builds: 'SQL built',
        renews: 'lease renewal',
        runs: 'query done',
      },
      values: { [COMPUTED]: 'computed', refused: 'rejected' },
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
      'a-result-is-there': 'a query is computed',
      'another-asks': 'a second user asks',
      'client-has-the-result': 'a client gets the result',
      'is-accepted': 'a query is accepted',
    },
    happened: {
      'unknown-to-the-other-backend': 'A backend did not know an accepted query',
      'paid-twice': 'The same query was computed twice',
      'two-jobs': 'One query occupied two threads',
      'waits-for-ever': 'A user waited forever',
      'returned-without-result': 'A user computed a query that was already submitted',
      'accepted-and-never-run': 'A query was accepted but never computed',
      'two-owners': 'Two processes began to create the same table',
      'old-owner-ends-the-new-run': 'An old run reported the outcome of the new run',
      'failed-though-there': 'A query was marked as failed although its result existed',
      'error-for-a-result': 'A user got an error instead of a result',
      'never-run-again': 'A failed query was never run again',
      deadlock: 'A deadlock occurred',
    },
    didNotHappen: {
      'unknown-to-the-other-backend': 'No accepted query was reported as unknown',
      'paid-twice': 'No query was computed twice',
      'two-jobs': 'No query occupied two threads',
      'waits-for-ever': 'No user waited forever',
      'returned-without-result': 'No user computed a query that was already submitted',
      'accepted-and-never-run': 'Every accepted query was run',
      'two-owners': 'No two processes created the same table at once',
      'old-owner-ends-the-new-run': 'No cancelled run reported the outcome of a newer run',
      'failed-though-there': 'No query with a result was marked as failed',
      'error-for-a-result': 'No user got an error instead of a result',
      'never-run-again': 'Every failed query that was resubmitted ran again',
      deadlock: 'No deadlock occurred',
    },
    terms: {
      FlowAPI: 'The FlowKit component that accepts HTTP requests.',
      FlowMachine: 'The FlowKit component that runs queries.',
      FlowDB: 'FlowKit’s database: PostgreSQL.',
      RLock: 'A reentrant lock: its owner can acquire it again without blocking.',
    },
  },
};
