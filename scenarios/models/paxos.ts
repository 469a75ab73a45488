/**
 * Single-decree Paxos, with the names of Paxos.tla. Each ballot has its own leader.
 *
 *     leader    -- Phase1a --+---------+-- Phase2a --+---------+--
 *                          1a \       / 1b         2a \       / 2b
 *     acceptor  ---------------+-----+-----------------+-----+----
 *                              Phase1b                 Phase2b
 *
 * The specification has no leaders. Its Phase2a reads a quorum's 1b messages atomically from the
 * set of all messages, while our leaders receive them one at a time. If one acceptor is a quorum,
 * as in MCPaxos, the two have the same states. With more acceptors, the messages that a leader has
 * received so far distinguish additional states.
 */
import {
  broadcast,
  defineMachine,
  fact,
  reply,
  update,
  when,
} from '../../sim-core/kernel/parts/machine.ts';
import { defineNode, definePart, type NodeSpec } from '../../sim-core/kernel/parts/part.ts';
import { PORTED_FAULT_MODEL } from './define/fault-model.ts';
import { becomes, invariant } from './define/invariant.ts';
import {
  EXAMPLES,
  numberedNames,
  MODEL_DEFAULTS,
  spontaneous,
  type Model,
  type NodeSet,
} from './define/model.ts';

/** Ballots are numbered from 0, and -1 means none. */
type Vote = { readonly bal: number; readonly val: string };
type Phase1a = { readonly type: '1a'; readonly bal: number };
type Phase1b = {
  readonly type: '1b';
  readonly from: string;
  readonly mbal: number;
  readonly mval: string | null;
};
type Phase2a = { readonly type: '2a' } & Vote;

/** `mbal` and `mval` are the highest-ballot vote that the leader has seen. */
type Leader = { readonly heard: NodeSet; readonly mbal: number; readonly mval: string | null };

type Acceptor = {
  readonly acc: string;
  readonly maxBal: number;
  readonly maxVBal: number;
  readonly maxVal: string | null;
  /** The acceptor's 2b messages. They are stored only to be reported in facts. */
  readonly votes: { readonly [proposal: string]: string };
};

const SOURCE = `Lamport, The Part-Time Parliament (1998); Paxos.tla in ${EXAMPLES}`;

const GUIDE = { steps: { facts: { 'believes itself': 'votes for the proposal' } } };

const FORGETS = {
  id: 'forgets-promises',
  about: 'An acceptor votes in any ballot, regardless of its promises.',
  violates: 'one-value-chosen',
};

export const mcPaxos: Model = {
  id: 'models/mc-paxos',
  title: 'Paxos with one acceptor (MCPaxos)',
  seed: 4,
  about: 'MCPaxos: Paxos with two ballots, one acceptor and one value.',
  source: SOURCE,
  faultModel: PORTED_FAULT_MODEL,
  variants: [
    { id: 'as-published', about: 'An acceptor keeps its promises.' },
    {
      ...FORGETS,
      percent: 24,
      about: `${FORGETS.about} The second ballot proposes a different value.`,
    },
  ],
  guide: GUIDE,
  size: null,
  published: { states: 25, depth: 8, by: `TLC, MCPaxos.cfg in ${EXAMPLES}` },
  build: (variant) => ({
    ...MODEL_DEFAULTS,
    // With only one value, no acceptor bug could cause two values to be chosen.
    nodes: createNodes(['v1', variant === FORGETS.id ? 'v2' : 'v1'], ['a1'], variant),
    claims: [oneValueChosen(1)],
    messages: 'kept',
  }),
};

export const paxos: Model = {
  id: 'models/paxos',
  title: 'Single-decree Paxos',
  seed: 2,
  about: 'Paxos with two proposers that propose different values. Each message arrives once.',
  source: SOURCE,
  faultModel: PORTED_FAULT_MODEL,
  variants: [
    { id: 'keeps-promises', about: 'An acceptor keeps its promises.' },
    { ...FORGETS, percent: 20 },
  ],
  guide: GUIDE,
  size: { of: 'acceptors', usual: 3 },
  published: null,
  build(variant, size = 3) {
    const acceptors = numberedNames('a', size);
    const nodes = createNodes(['v1', 'v2'], acceptors, variant);
    return {
      ...MODEL_DEFAULTS,
      nodes,
      claims: [oneValueChosen(majoritySize(acceptors))],
      symmetric: [acceptors],
    };
  },
};

type Votes = Acceptor['votes'];

function oneValueChosen(quorum: number) {
  const claimInfo = {
    name: 'one-value-chosen',
    sentence: 'At most one value is chosen, that is, voted for by a quorum in one ballot.',
    source: 'Consensus.tla',
  };
  return invariant<Votes>(claimInfo, (acceptors, erased) => {
    const all = [...Object.entries(acceptors), ...erased];
    const votes = all.flatMap(([, one]) => Object.entries(one));
    const isChosen = ([proposal]: readonly [string, string]) =>
      new Set(all.filter(([, one]) => proposal in one).map(([acc]) => acc)).size >= quorum;
    const chosen = [...new Set(votes.filter(isChosen).map(([, value]) => value))].sort();
    return chosen.length > 1 ? `Both ${chosen.join(' and ')} are chosen.` : null;
  });
}

/** @param values the value that each ballot's leader proposes if it is free to choose */
function createNodes(values: readonly string[], acceptors: readonly string[], variant: string) {
  const machine = acceptorMachine(variant === FORGETS.id ? () => true : hasNotPromisedMore);
  const acceptor = definePart({ name: 'acceptor', machine, timers: {}, durable: [] });
  return [
    ...values.map((val, bal) => leader({ bal, val }, acceptors)),
    ...acceptors.map((name) => defineNode(name, 'acceptors', [acceptor])),
  ];
}

function majoritySize(acceptors: readonly string[]): number {
  return Math.floor(acceptors.length / 2) + 1;
}

const INITIAL_LEADER: Leader = { heard: {}, mbal: -1, mval: null };

function leader({ bal, val }: Vote, acceptors: readonly string[]): NodeSpec {
  const to = acceptors.map((name) => `${name}/acceptor`);
  const hasQuorum = ({ heard }: Leader) => Object.keys(heard).length >= majoritySize(acceptors);
  const phase1a = () => ({ to, type: '1a', payload: { bal } });
  const phase2a = ({ mval }: Leader) => ({ to, type: '2a', payload: { bal, val: mval ?? val } });
  const machine = defineMachine<Leader, Phase1b>()('Phase1a').createMachine({
    context: INITIAL_LEADER,
    initial: 'idle',
    states: {
      idle: { after: { Phase1a: 'asking' } },
      asking: {
        entry: broadcast(phase1a),
        on: { '1b': { actions: update(recordPhase1b) } },
        always: { guard: when(hasQuorum), target: 'proposed' },
      },
      proposed: { entry: [broadcast(phase2a), update((): Leader => INITIAL_LEADER)] },
    },
  });
  const part = definePart({ name: 'leader', machine, timers: spontaneous('Phase1a'), durable: [] });
  return defineNode(`b${bal}`, 'leaders', [part]);
}

function recordPhase1b(current: Leader, message: Phase1b): Leader {
  const { mbal, mval } = current.mbal < message.mbal ? message : current;
  return { heard: { ...current.heard, [message.from]: true }, mbal, mval };
}

function acceptorMachine(mayVote: typeof hasNotPromisedMore) {
  return defineMachine<Acceptor, Phase1a | Phase2a>()().createMachine({
    context: ({ input }) => ({
      acc: input.self.node,
      maxBal: -1,
      maxVBal: -1,
      maxVal: null,
      votes: {},
    }),
    on: {
      '1a': { guard: when(isHigher), actions: [update(promise), reply(phase1b)] },
      '2a': { guard: when(mayVote), actions: [update(vote), fact(voted), reply(phase2b)] },
    },
  });
}

function isHigher({ maxBal }: Acceptor, { bal }: Phase1a): boolean {
  return maxBal < bal;
}

function promise(_: Acceptor, { bal }: Phase1a): Partial<Acceptor> {
  return { maxBal: bal };
}

function phase1b({ maxVBal, maxVal }: Acceptor, { bal }: Phase1a) {
  return { type: '1b', payload: { bal, mbal: maxVBal, mval: maxVal } };
}

function hasNotPromisedMore({ maxBal }: Acceptor, { bal }: Phase2a): boolean {
  return maxBal <= bal;
}

function vote({ votes }: Acceptor, { bal, val }: Phase2a): Partial<Acceptor> {
  return {
    maxBal: bal,
    maxVBal: bal,
    maxVal: val,
    votes: { ...votes, [`${val} in ballot ${bal}`]: val },
  };
}

function voted({ acc, votes }: Acceptor) {
  return becomes(acc, votes);
}

function phase2b(_: Acceptor, { bal, val }: Phase2a) {
  return { type: '2b', payload: { bal, val } };
}
