/**
 * ChangRoberts: leader election on a ring. Each initiator sends its id around the ring. A candidate
 * discards greater ids, so only the smallest id returns to its sender.
 *
 *     n1 --> n2 --> n3        A received message is consumed, and any
 *      ^             |        pending message may be received next.
 *      +-------------+
 *
 * The port differs from the specification in two ways, and neither changes the number of states.
 * First, the specification has one initial state per set of initiators, while a search has only
 * one. So no node starts as an initiator, and a node may silently become one until it takes its
 * first step. Second, a message cannot be left pending, so a message that arrives before the first
 * step triggers that step.
 */
import { defineMachine, fact, send, update } from '../../sim-core/kernel/parts/machine.ts';
import { defineNode, definePart, type NodeSpec } from '../../sim-core/kernel/parts/part.ts';
import { PORTED_FAULT_MODEL } from './define/fault-model.ts';
import { becomes, invariant } from './define/invariant.ts';
import {
  EXAMPLES,
  numberedNames,
  MODEL_DEFAULTS,
  spontaneous,
  type Model,
} from './define/model.ts';

type Process = { readonly initiator: boolean; readonly state: 'cand' | 'lost' | 'won' };
type Token = { readonly type: 'id'; readonly id: number };

export const changRoberts: Model = {
  id: 'models/chang-roberts',
  title: 'Ring election (ChangRoberts)',
  seed: 9,
  about: 'ChangRoberts: the initiator with the smallest id is elected on a ring.',
  source: `Chang and Roberts, CACM 22(5), 1979; Stephan Merz's ChangRoberts.tla in ${EXAMPLES}`,
  faultModel: PORTED_FAULT_MODEL,
  variants: [
    { id: 'as-published', about: 'A candidate discards ids that are greater than its own.' },
    {
      id: 'forwards-all',
      about: 'A candidate forwards greater ids too.',
      violates: 'correctness',
      percent: 6,
    },
  ],
  size: { of: 'nodes', usual: 3 },
  published: { states: 137, by: `TLC, MCChangRoberts.cfg in ${EXAMPLES}` },
  guide: {
    lanes: { ring: 'process' },
    words: { states: { n0: '', n1: '' } },
    labels: { messages: { id: ['id {id}'] } },
  },
  picture: { holds: [{ name: '', part: 'node', path: ['state'] }] },
  build(variant, size = 3) {
    const nodes = numberedNames('n', size).map((name, n) =>
      node(name, n + 1, `n${((n + 1) % size) + 1}`, variant === 'forwards-all'),
    );
    return { ...MODEL_DEFAULTS, nodes, claims: [correctness] };
  },
};

/** Only initiators emit facts. The other nodes have lost from the start. */
const correctness = invariant<{ readonly id: number; readonly state: Process['state'] }>(
  {
    name: 'correctness',
    sentence: 'The winner is the initiator with the smallest id, and all other nodes have lost.',
    source: 'Correctness in ChangRoberts.tla',
  },
  (initiators, erased) => {
    // A crash ends a candidacy, but does not undo a win.
    const wins = erased.filter(([, { state }]) => state === 'won');
    const entries = [...wins, ...Object.entries(initiators)];
    const [winner, won] = entries.find(([, { state }]) => state === 'won') ?? [];
    if (won === undefined) return null;
    const [rival] =
      entries.find(
        ([name, { id, state }]) => name !== winner && (state !== 'lost' || id < won.id),
      ) ?? [];
    return rival ? `${winner} has won, although ${rival} has not lost or has a smaller id.` : null;
  },
);

function node(name: string, ownId: number, succ: string, forwardsAll: boolean): NodeSpec {
  const pass = (id: number) => ({ to: `${succ}/node`, type: 'id', payload: { id } });
  const announce = ({ initiator }: Process) => (initiator ? [pass(ownId)] : []);
  const forward = ({ state }: Process, { id }: Token) =>
    state === 'lost' || id < ownId || (forwardsAll && ownId < id) ? [pass(id)] : [];
  const compare = ({ state }: Process, { id }: Token): Partial<Process> =>
    state === 'lost' || ownId < id ? {} : { state: id < ownId ? 'lost' : 'won' };
  const reportState = ({ initiator, state }: Process) =>
    initiator ? [becomes(name, { id: ownId, state })] : [];
  const n1 = [send(forward), update(compare), fact(reportState)];
  const machine = defineMachine<Process, Token>()('initiate', 'n0').createMachine({
    context: { initiator: false, state: 'lost' },
    initial: 'n0',
    states: {
      n0: {
        after: {
          initiate: { actions: [update(initiate), fact(reportState)] },
          n0: { target: 'n1', actions: send(announce) },
        },
        on: { id: { target: 'n1', actions: [send(announce), ...n1] } },
      },
      n1: { on: { id: { actions: n1 } } },
    },
  });
  const timers = spontaneous('initiate', 'n0');
  return defineNode(name, 'ring', [definePart({ name: 'node', machine, timers, durable: [] })]);
}

function initiate(): Process {
  return { initiator: true, state: 'cand' };
}
