/**
 * TCommit: the abstract specification that every commit protocol implements. Its actions read the
 * states of all resource managers atomically, so the model is a single node without messages.
 *
 *                Prepare               Decide, if canCommit
 *     working ------------> prepared ------------------------> committed
 *        |                     |
 *        +---------------------+--> aborted      Decide, if notCommitted
 */
import { ms } from '../../sim-core/base/time.ts';
import {
  defineMachine,
  fact,
  setTimer,
  update,
  when,
} from '../../sim-core/kernel/parts/machine.ts';
import { defineNode, definePart } from '../../sim-core/kernel/parts/part.ts';
import { PORTED_FAULT_MODEL } from './define/fault-model.ts';
import { becomes, invariant } from './define/invariant.ts';
import {
  EXAMPLES,
  numberedNames,
  MAX_SIZE,
  MODEL_DEFAULTS,
  spontaneous,
  type Model,
} from './define/model.ts';

type RmState = 'working' | 'prepared' | 'committed' | 'aborted';
type Managers = { readonly rmState: { readonly [rm: string]: RmState } };

/** Each of the two branches of Decide has its own timer. `key` is the resource manager. */
type Action = { readonly type: (typeof ACTIONS)[number]; readonly key: string };
const ACTIONS = ['Prepare', 'DecideCommit', 'DecideAbort'] as const;

export const GRAY_AND_LAMPORT = 'Gray and Lamport, Consensus on Transaction Commit (2006)';

export const transactionCommit: Model = {
  id: 'models/transaction-commit',
  title: 'Transaction commit (TCommit)',
  seed: 17,
  about: 'TCommit: resource managers prepare, and all commit or all abort.',
  source: `${GRAY_AND_LAMPORT}; TCommit.tla in ${EXAMPLES}`,
  faultModel: PORTED_FAULT_MODEL,
  variants: [
    { id: 'as-published', about: 'A resource manager aborts only if none has committed.' },
    {
      id: 'aborts-late',
      about: 'A prepared resource manager may always abort.',
      violates: 'consistent',
      percent: 2,
    },
  ],
  size: { of: 'resource managers', usual: 3 },
  published: { states: 34, depth: 6, by: `TLC, TCommit.cfg in ${EXAMPLES}` },
  picture: {
    holds: numberedNames('r', MAX_SIZE).map((name) => ({
      name,
      part: 'rms',
      path: ['rmState', name],
    })),
  },
  // Every manager has decided by then, and only stuttering steps remain.
  timedEnd: ms(80),
  build(variant, size = 3) {
    const machine = managersMachine(
      numberedNames('r', size),
      variant === 'aborts-late' ? isUndecided : mayAbort,
    );
    const part = definePart({ name: 'rms', machine, timers: spontaneous(...ACTIONS), durable: [] });
    return {
      ...MODEL_DEFAULTS,
      nodes: [defineNode('RM', 'managers', [part])],
      claims: [consistent],
    };
  },
};

export const consistent = invariant<RmState>(
  {
    name: 'consistent',
    sentence: 'No resource manager has committed while another has aborted.',
    source: 'TCConsistent in TCommit.tla',
  },
  (rmState, erased) => {
    const findInState = (state: RmState) =>
      [...Object.entries(rmState), ...erased].find(([, is]) => is === state)?.[0];
    const committed = findInState('committed');
    const aborted = findInState('aborted');
    if (committed && committed === aborted) return `${committed} has both committed and aborted.`;
    return committed && aborted ? `${committed} has committed, and ${aborted} has aborted.` : null;
  },
);

/** Every timer is always set. A timer whose action is not enabled causes a stuttering step. */
function managersMachine(rms: readonly string[], isAbortEnabled: typeof mayAbort) {
  const resetTimer = setTimer((_: Managers, { type, key }: Action) => ({ name: type, key }));
  const action = (isEnabled: typeof mayAbort, next: RmState) => [
    {
      guard: when(isEnabled),
      actions: [
        update(({ rmState }: Managers, { key }: Action) => ({
          rmState: { ...rmState, [key]: next },
        })),
        fact((_: Managers, { key }: Action) => becomes(key, next)),
        resetTimer,
      ],
    },
    { actions: resetTimer },
  ];
  return defineMachine<Managers, Action>()().createMachine({
    context: { rmState: Object.fromEntries(rms.map((rm) => [rm, 'working'] as const)) },
    entry: rms.flatMap((key) => ACTIONS.map((name) => setTimer(() => ({ name, key })))),
    on: {
      Prepare: action(isWorking, 'prepared'),
      DecideCommit: action(mayCommit, 'committed'),
      DecideAbort: action(isAbortEnabled, 'aborted'),
    },
  });
}

function isWorking({ rmState }: Managers, { key }: Action): boolean {
  return rmState[key] === 'working';
}

function isUndecided({ rmState }: Managers, { key }: Action): boolean {
  return rmState[key] === 'working' || rmState[key] === 'prepared';
}

function mayCommit({ rmState }: Managers, { key }: Action): boolean {
  const canCommit = Object.values(rmState).every((is) => is === 'prepared' || is === 'committed');
  return rmState[key] === 'prepared' && canCommit;
}

function mayAbort(managers: Managers, action: Action): boolean {
  const notCommitted = !Object.values(managers.rmState).includes('committed');
  return isUndecided(managers, action) && notCommitted;
}
