/**
 * Applying committed entries to the state machine. Every server applies them in log order, and
 * executes each client command once (thesis, section 6.3).
 */
import { flatMap } from '../../../../sim-core/base/lists.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Outgoing, ReplyEffect } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { isJoint } from './configuration.ts';
import { entriesFrom } from './log.ts';
import { requestId, type ClientRequest, type LogEntry, type Sessions } from './messages.ts';
import type { QueryFunction } from './reads.ts';
import { ownCommand, toClient } from './replication.ts';
import type { Server } from './server.ts';
import {
  expire,
  getCommandStatus,
  updateSessions,
  findSession,
  type CommandStatus,
  type SessionRules,
} from './sessions.ts';
import type { StateMachine } from './state-machine.ts';
import type { TimestampedInput } from './time.ts';

export interface Applier {
  /** Returns the state after all committed entries are applied. */
  apply(server: Server, input?: TimestampedInput): Partial<Server>;
  /** Returns the facts that describe `apply`. Must be called before `apply`. */
  applies(server: Server, input?: TimestampedInput): readonly Fact[];
  /**
   * Returns the replies to the clients that wait for this leader. Must be called before `apply`.
   */
  answers(server: Server, input?: TimestampedInput): readonly Outgoing[];
  /** True if a retried command was already applied, so that its response is cached. */
  hasCachedReply(server: Server, request: ClientRequest): boolean;
  /** Evaluates a read-only query. */
  readonly answer: QueryFunction;
}

export interface ApplierRules extends SessionRules {
  /** Emits the state after each entry. Enabled if the servers' states could diverge. */
  readonly emitsStates: boolean;
}

export function createApplier(machine: StateMachine, rules: ApplierRules): Applier {
  /** Returns each committed entry that is not yet applied, with its outcome. */
  function steps(server: Server, input?: TimestampedInput): readonly Step[] {
    const { lastApplied, commitIndex } = server;
    if (commitIndex <= lastApplied) return [];
    const ownTime = input?.steady ?? 0;
    const isOwnClock = rules.mistake === 'expires sessions by its own clock';
    let current: ReplicatedState = server;
    const unapplied = entriesFrom(server, lastApplied + 1).slice(0, commitIndex - lastApplied);
    return unapplied.map((entry, i) => {
      const index = lastApplied + 1 + i;
      const step = applyEntry(current, {
        index,
        entry,
        now: isOwnClock ? ownTime : (entry.clock ?? 0),
      });
      current = step.after;
      return { index, entry, after: step.after, done: step.done, response: step.response };
    });
  }

  function applyEntry(before: ReplicatedState, { index, entry, now }: EntryToApply): ApplyOutcome {
    const { command, configuration } = entry;
    if (command === null || configuration !== undefined) return noEffect(before, null);
    const status = getCommandStatus(before.sessions, command, rules);
    if (status.is === 'expired') return { ...noEffect(before, null), done: 'expired' };
    if (status.is === 'recalled' && rules.timeout === null) {
      return { after: before, done: 'recalled', response: status.response };
    }
    const isNew = status.is === 'new';
    const [state, response] = isNew
      ? machine.apply(before.state, command.command)
      : [before.state, getResponse(status, index)];
    const logged = { command, index, now };
    const table = updateSessions(before.sessions, logged, { known: status, response }, rules);
    const sessions = rules.timeout === null ? table : expire(table, now, rules.timeout);
    const done = isNew ? 'executed' : status.is === 'recalled' ? 'recalled' : 'nothing';
    return { after: { state, sessions }, done, response };
  }

  return {
    apply(server, input) {
      const last = steps(server, input).at(-1);
      if (!last) return {};
      const { state, sessions } = last.after;
      return { state, sessions, lastApplied: server.commitIndex };
    },
    applies(server, input) {
      return flatMap(steps(server, input), (step) => getFacts(step, rules.emitsStates));
    },
    answers(server, input) {
      return flatMap(steps(server, input), (step) => getReplies(server, step));
    },
    hasCachedReply({ sessions }, request) {
      const { isEnabled } = rules;
      return isEnabled && findSession(sessions, request)?.sequenceNum === request.sequenceNum;
    },
    answer: (state, query) => machine.apply(state, query)[1],
  };
}

/**
 * Returns the response to a command that was not executed now. A new session's id is its log index.
 */
function getResponse(status: CommandStatus, index: number): Json {
  if (status.is === 'recalled') return status.response;
  return status.is === 'registers' ? index : null;
}

/** Returns the cached reply, unchanged. */
export function cachedReply({ sessions, self }: Server, request: ClientRequest): ReplyEffect {
  const response = findSession(sessions, request)?.response ?? null;
  return { type: 'ClientReply', payload: { status: 'OK', response, leaderHint: self } };
}

export function recalledFact(_server: Server, request: ClientRequest): Fact {
  return { fact: 'recalled', request: requestId(request) };
}

/**
 * Records the client that waits for the entry just appended, for a leader that replies by index.
 */
export function recordWaitingClient(server: Server, request: ClientRequest): Partial<Server> {
  const { clientId, sequenceNum, command } = request;
  const index = server.firstIndex + server.log.length - 1;
  return { waiting: { ...server.waiting, [index]: { clientId, sequenceNum, command } } };
}

type ReplicatedState = { readonly state: Json; readonly sessions: Sessions };

interface EntryToApply {
  readonly index: number;
  readonly entry: LogEntry;
  readonly now: Micros;
}

interface ApplyOutcome {
  readonly after: ReplicatedState;
  readonly done: 'nothing' | 'executed' | 'recalled' | 'expired';
  readonly response: Json;
}

type Step = Omit<EntryToApply, 'now'> & ApplyOutcome;

function noEffect(after: ReplicatedState, response: Json): ApplyOutcome {
  return { after, done: 'nothing', response };
}

/**
 * Returns the replies for an applied entry. A joint change is acknowledged only when its second
 * entry is applied.
 */
function getReplies(server: Server, { index, entry, done, response }: Step): readonly Outgoing[] {
  const { waiting, self } = server;
  const byIndex = waiting?.[index];
  const commands = waiting === undefined ? ownCommand(server, entry) : byIndex ? [byIndex] : [];
  if (entry.configuration && isJoint(entry.configuration)) return [];
  const status = done === 'expired' ? 'SESSION_EXPIRED' : 'OK';
  return commands.map((command) => toClient(command, { status, response, leaderHint: self }));
}

function getFacts({ index, entry, done, after }: Step, emitsStates: boolean): readonly Fact[] {
  const applied: Fact = { fact: 'applied', index, ...entry };
  const became: readonly Fact[] = emitsStates
    ? [{ fact: 'became', index, state: after.state }]
    : [];
  const isCounted = entry.command !== null && (done === 'executed' || done === 'recalled');
  if (!isCounted || entry.command === null) return [applied, ...became];
  return [applied, { fact: done, request: requestId(entry.command) }, ...became];
}
