/**
 * Raft server as a hand-written reducer. It has the same rules as the state machine and emits the
 * same effects in the same order, so runs have the same fingerprints. The benchmark runs both on
 * the same kernel to measure the overhead of state machines.
 */
import type { Effect } from '../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import type { PartInput } from '../../../sim-core/kernel/parts/part.ts';
import {
  standardStepper,
  type MachineState,
  type Input,
  type StepResult,
  type Stepper,
} from '../../../sim-core/kernel/parts/stepper.ts';
import { recalledFact, cachedReply } from '../../../scenarios/raft/protocol/nodes/applying.ts';
import * as elections from '../../../scenarios/raft/protocol/nodes/elections.ts';
import { resolveSettings, type RaftOptions } from '../../../scenarios/raft/protocol/index.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  ClientRequest,
  Delivered,
  RequestVote,
  RequestVoteReply,
} from '../../../scenarios/raft/protocol/nodes/messages.ts';
import * as replication from '../../../scenarios/raft/protocol/nodes/replication.ts';
import * as rules from '../../../scenarios/raft/protocol/nodes/rules.ts';
import { initialServer } from '../../../scenarios/raft/protocol/nodes/server.machine.ts';
import type { Server } from '../../../scenarios/raft/protocol/nodes/server.ts';
import type { Settings } from '../../../scenarios/raft/protocol/nodes/settings.ts';

/** Steps Raft servers with the reducer, and all other state machines with the standard stepper. */
export function reducerStepper(options: RaftOptions): Stepper {
  const settings = resolveSettings(options);
  const standard = standardStepper();
  return {
    start: (machine, input) =>
      isRaft(machine) ? start(settings, input) : standard.start(machine, input),
    step: (machine, state, input) =>
      isRaft(machine) ? step(settings, state, input) : standard.step(machine, state, input),
  };
}

function isRaft({ id }: Parameters<Stepper['start']>[0]): boolean {
  return id === 'raft';
}

type Role = 'follower' | 'candidate' | 'leader';

/** The subset of an XState snapshot that the kernel reads. */
class State {
  readonly value: Role;
  readonly context: Server;
  readonly status = 'active';

  constructor(value: Role, context: Server) {
    this.value = value;
    this.context = context;
  }

  hasTag(): boolean {
    return false;
  }

  getMeta(): object {
    return {};
  }
}

/** A step in progress. */
interface PendingStep {
  readonly settings: Settings;
  readonly effects: Effect[];
  role: Role;
  server: Server;
}

function start(settings: Settings, input: PartInput): StepResult {
  const server = initialServer(settings, input);
  const draft: PendingStep = { settings, effects: [], role: 'follower', server };
  state(draft, rules.restored(server, { type: '', input }));
  draft.effects.push(AWAIT_ELECTION);
  return { state: asSnapshot(new State(draft.role, draft.server)), effects: draft.effects };
}

function step(settings: Settings, before: MachineState, input: Input): StepResult {
  const { value, context } = before as unknown as State;
  const draft: PendingStep = { settings, effects: [], role: value, server: context };
  handle(draft, input);
  const isSame = draft.role === value && draft.server === context;
  const after = isSame ? before : asSnapshot(new State(draft.role, draft.server));
  return { state: after, effects: draft.effects };
}

/** Casts a state to the snapshot type that the kernel expects. */
function asSnapshot(reducerState: State): MachineState {
  return reducerState as unknown as MachineState;
}

function handle(draft: PendingStep, input: Input): void {
  switch (input.type) {
    case 'AppendEntries':
      return handleAppendEntries(draft, input as unknown as AppendEntries);
    case 'AppendEntriesReply':
      return handleReply(draft, input as unknown as Delivered<AppendEntriesReply>);
    case 'heartbeat':
      return sendHeartbeat(draft);
    case 'RequestVote':
      return handleRequestVote(draft, input as unknown as RequestVote);
    case 'RequestVoteReply':
      return handleVote(draft, input as unknown as Delivered<RequestVoteReply>);
    case 'electionTimeout':
      return draft.role === 'leader' ? undefined : becomeCandidate(draft);
    case 'quorumTimeout':
      return draft.role === 'leader' ? checkQuorum(draft) : undefined;
    case 'ClientRequest':
      return handleRequest(draft, input as unknown as Delivered<ClientRequest>);
    default:
      return undefined;
  }
}

const AWAIT_ELECTION = timer('setTimer', 'electionTimeout');
const AWAIT_HEARTBEAT = timer('setTimer', 'heartbeat');
const AWAIT_QUORUM = timer('setTimer', 'quorumTimeout');
const CLEAR_ELECTION = timer('clearTimer', 'electionTimeout');
const CLEAR_HEARTBEAT = timer('clearTimer', 'heartbeat');
const CLEAR_QUORUM = timer('clearTimer', 'quorumTimeout');
const PERSIST: Effect = { type: 'persist' };

function timer(type: 'setTimer' | 'clearTimer', name: string): Effect {
  return { type, params: { name, key: '', fires: name } };
}

// Handlers for the receiver of an RPC.

function handleAppendEntries(draft: PendingStep, request: AppendEntries): void {
  const { server, effects } = draft;
  if (rules.isStale(server, request)) return reply(draft, rules.rejectStale(server, request));
  if (rules.isPlainHeartbeat(server, request)) {
    effects.push(AWAIT_ELECTION);
    return reply(draft, rules.accept(server, request));
  }
  const isNewer = rules.isNewer(server, request);
  becomeFollower(draft);
  if (!rules.isConsistent(server, request)) {
    change(draft, rules.follow(server, request));
    effects.push(AWAIT_ELECTION);
    if (isNewer) persistVote(draft);
    return reply(draft, rules.reject(draft.server, request));
  }
  const isWritten = rules.needsPersist(server, request);
  if (isWritten) state(draft, rules.appendFacts(server, request));
  change(draft, rules.append(draft.server, request));
  effects.push(AWAIT_ELECTION);
  if (isWritten) effects.push(PERSIST);
  const { applies, apply } = draft.settings.applying;
  state(draft, applies(draft.server));
  change(draft, apply(draft.server));
  reply(draft, rules.accept(draft.server, request));
}

function handleRequestVote(draft: PendingStep, request: RequestVote): void {
  const { server, effects } = draft;
  if (elections.canVoteFor(server, request)) {
    becomeFollower(draft);
    change(draft, elections.vote(draft.server, request));
    effects.push(AWAIT_ELECTION);
    persistVote(draft);
    return reply(draft, elections.grantVote(draft.server));
  }
  if (rules.isNewer(server, request)) adoptTerm(draft, request);
  reply(draft, elections.denyVote(draft.server));
}

function adoptTerm(
  draft: PendingStep,
  message: { readonly type: string; readonly term: number },
): void {
  const wasLeader = draft.role === 'leader';
  becomeFollower(draft);
  change(draft, rules.asOfTerm(draft.server, message));
  if (wasLeader) draft.effects.push(AWAIT_ELECTION);
  persistVote(draft);
}

function becomeFollower(draft: PendingStep): void {
  if (draft.role === 'leader') {
    draft.effects.push({ type: 'fact', params: [replication.steppedDown(draft.server)] });
    draft.effects.push(CLEAR_HEARTBEAT, CLEAR_QUORUM);
    draft.effects.push({ type: 'send', params: replication.redirectWaiting(draft.server) });
    change(draft, replication.clearLeaderState());
  }
  draft.role = 'follower';
}

// Candidates.

function becomeCandidate(draft: PendingStep): void {
  draft.role = 'candidate';
  change(draft, elections.startElection(draft.server));
  draft.effects.push(AWAIT_ELECTION);
  state(draft, [elections.becameCandidate(draft.server)]);
  persistVote(draft);
  draft.effects.push({ type: 'broadcast', params: elections.requestVotes(draft.server) });
  if (elections.hasMajority(draft.server)) becomeLeader(draft);
}

function handleVote(draft: PendingStep, vote: Delivered<RequestVoteReply>): void {
  if (rules.isNewer(draft.server, vote)) return adoptTerm(draft, vote);
  if (draft.role !== 'candidate' || !elections.isVote(draft.server, vote)) return;
  change(draft, elections.countVote(draft.server, vote));
  if (elections.hasMajority(draft.server)) becomeLeader(draft);
}

// Leaders.

function becomeLeader(draft: PendingStep): void {
  const { appendsNoOp, stepsDownWithoutQuorum } = draft.settings;
  draft.role = 'leader';
  state(draft, [replication.becameLeader(draft.server)]);
  draft.effects.push(CLEAR_ELECTION, AWAIT_HEARTBEAT);
  if (stepsDownWithoutQuorum) draft.effects.push(AWAIT_QUORUM);
  change(draft, replication.initLeader(draft.server));
  if (appendsNoOp) {
    change(draft, replication.appendNoOp(draft.server));
    state(draft, replication.appended(draft.server));
    draft.effects.push(PERSIST);
  }
  send(draft);
  commit(draft);
}

function sendHeartbeat(draft: PendingStep): void {
  if (draft.role !== 'leader') return;
  draft.effects.push(AWAIT_HEARTBEAT);
  send(draft);
}

function handleReply(draft: PendingStep, response: Delivered<AppendEntriesReply>): void {
  const { server, settings } = draft;
  if (rules.isNewer(server, response)) return adoptTerm(draft, response);
  if (draft.role !== 'leader') return;
  if (settings.stepsDownWithoutQuorum && replication.isFirstReply(server, response)) {
    change(draft, replication.noteReply(server, response));
  }
  if (replication.isProgress(server, response)) {
    change(draft, replication.recordProgress(draft.server, response));
    commit(draft);
  } else if (replication.isConflict(server, response)) {
    change(draft, replication.backUp(draft.server, response));
    const again = replication.tryAgain(draft.server, response);
    draft.effects.push({ type: 'send', params: [again] });
  }
}

function handleRequest(draft: PendingStep, request: Delivered<ClientRequest>): void {
  const { server, settings, effects } = draft;
  if (draft.role !== 'leader') return reply(draft, replication.notLeader(server));
  if (settings.applying.hasCachedReply(server, request)) {
    state(draft, [recalledFact(server, request)]);
    return reply(draft, cachedReply(server, request));
  }
  change(draft, replication.appendCommand(server, request));
  state(draft, replication.appended(draft.server));
  effects.push(PERSIST);
  send(draft);
  commit(draft);
}

function checkQuorum(draft: PendingStep): void {
  if (replication.heardFromMajority(draft.server)) {
    draft.effects.push(AWAIT_QUORUM);
    return change(draft, replication.resetHeard());
  }
  becomeFollower(draft);
  draft.effects.push(AWAIT_ELECTION);
  change(draft, replication.clearLeader());
}

function commit(draft: PendingStep): void {
  const { applying, commitment } = draft.settings;
  change(draft, replication.commit(draft.server, commitment));
  state(draft, applying.applies(draft.server));
  draft.effects.push({ type: 'send', params: applying.answers(draft.server) });
  change(draft, applying.apply(draft.server));
}

function send({ effects, server }: PendingStep): void {
  effects.push({ type: 'send', params: replication.appendEntries(server) });
}

// Equivalents of the state machine's actions.

function change(draft: PendingStep, fields: Partial<Server>): void {
  draft.server = { ...draft.server, ...fields };
}

function state(draft: PendingStep, params: readonly Fact[]): void {
  draft.effects.push({ type: 'fact', params });
}

function reply(draft: PendingStep, params: Extract<Effect, { type: 'reply' }>['params']): void {
  draft.effects.push({ type: 'reply', params });
}

function persistVote({ settings, effects }: PendingStep): void {
  if (settings.persistsVotes) effects.push(PERSIST);
}
