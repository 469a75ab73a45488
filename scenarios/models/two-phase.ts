/**
 * TwoPhase: two-phase commit. The transaction manager commits once every resource manager has
 * reported that it is prepared. Messages form a set that only grows.
 *
 *     r1  -- RMPrepare --+------------------------------+-- committed
 *                         \ Prepared                   / Commit
 *     TM  -----------------+---------+--- TMCommit ---+
 *                                   / Prepared         \ Commit
 *     r2  ------------ RMPrepare --+--------------------+-- committed
 */
import {
  broadcast,
  defineMachine,
  fact,
  send,
  update,
  when,
} from '../../sim-core/kernel/parts/machine.ts';
import { defineNode, definePart } from '../../sim-core/kernel/parts/part.ts';
import { PORTED_FAULT_MODEL } from './define/fault-model.ts';
import { becomes } from './define/invariant.ts';
import {
  EXAMPLES,
  numberedNames,
  MODEL_DEFAULTS,
  spontaneous,
  type Model,
  type NodeSet,
} from './define/model.ts';
import { consistent, GRAY_AND_LAMPORT } from './transaction-commit.ts';

type Tm = { readonly tmPrepared: NodeSet };
type Prepared = { readonly type: 'Prepared'; readonly from: string };
type Rm = { readonly rm: string };
type Decision = { readonly type: 'Commit' } | { readonly type: 'Abort' };

export const twoPhase: Model = {
  id: 'models/two-phase',
  title: 'Two-phase commit (TwoPhase)',
  seed: 49,
  about: 'TwoPhase: two-phase commit, with one transaction manager.',
  source: `${GRAY_AND_LAMPORT}; TwoPhase.tla in ${EXAMPLES}`,
  faultModel: PORTED_FAULT_MODEL,
  variants: [
    { id: 'as-published', about: 'The transaction manager commits when all are prepared.' },
    {
      id: 'forgets-a-vote',
      about: 'The transaction manager commits when all but one are prepared.',
      violates: 'consistent',
      percent: 3,
    },
  ],
  size: { of: 'resource managers', usual: 3 },
  published: {
    states: 288,
    depth: 10,
    by: `TLC, TwoPhase.cfg in ${EXAMPLES}`,
    larger: [
      { size: 5, states: 8832, by: 'Stateright, examples/2pc.rs' },
      { size: 6, states: 50_816, by: 'TLC, the last comment of TwoPhase.tla' },
    ],
  },
  build(variant, size = 3) {
    const rms = numberedNames('r', size);
    const tm = definePart({
      name: 'tm',
      machine: transactionManager(rms, variant === 'forgets-a-vote' ? size - 1 : size),
      timers: spontaneous('TMCommit', 'TMAbort'),
      durable: [],
    });
    const rm = definePart({
      name: 'rm',
      machine: resourceManager(),
      timers: spontaneous('RMPrepare', 'RMChooseToAbort'),
      durable: [],
    });
    const nodes = [
      defineNode('TM', 'transaction manager', [tm]),
      ...rms.map((name) => defineNode(name, 'resource managers', [rm])),
    ];
    return { ...MODEL_DEFAULTS, nodes, claims: [consistent], symmetric: [rms], messages: 'kept' };
  },
};

/** @param needed the number of resource managers that must be prepared */
function transactionManager(rms: readonly string[], needed: number) {
  const mayCommit = ({ tmPrepared }: Tm) => Object.keys(tmPrepared).length >= needed;
  const announce = (type: Decision['type']) =>
    broadcast(() => ({ to: rms.map((rm) => `${rm}/rm`), type }));
  return defineMachine<Tm, Prepared>()('TMCommit', 'TMAbort').createMachine({
    id: 'tm',
    context: { tmPrepared: {} },
    initial: 'init',
    states: {
      init: {
        on: { Prepared: { actions: update(tmRcvPrepared) } },
        after: { TMAbort: 'aborted' },
        initial: 'collecting',
        states: {
          collecting: { always: { guard: when(mayCommit), target: 'ready' } },
          ready: { after: { TMCommit: '#tm.committed' } },
        },
      },
      committed: { entry: announce('Commit') },
      aborted: { entry: announce('Abort') },
    },
  });
}

function tmRcvPrepared({ tmPrepared }: Tm, { from }: Prepared): Tm {
  return { tmPrepared: { ...tmPrepared, [from]: true } };
}

function resourceManager() {
  const state = (rmState: string) => fact(({ rm }: Rm) => becomes(rm, rmState));
  return defineMachine<Rm, Decision>()('RMPrepare', 'RMChooseToAbort').createMachine({
    context: ({ input }) => ({ rm: input.self.node }),
    initial: 'working',
    states: {
      working: {
        after: { RMPrepare: 'prepared', RMChooseToAbort: 'aborted' },
        on: { Commit: 'committed', Abort: 'aborted' },
      },
      prepared: {
        entry: send(() => ({ to: 'TM/tm', type: 'Prepared' })),
        on: { Commit: 'committed', Abort: 'aborted' },
      },
      committed: { entry: state('committed'), on: { Abort: 'aborted' } },
      aborted: { entry: state('aborted'), on: { Commit: 'committed' } },
    },
  });
}
