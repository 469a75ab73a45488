/**
 * Applying committed entries to the state machine. Every server applies them in log order, and
 * executes each client command once (thesis, section 6.3).
 */
import type { Json } from '../../base/json.ts';
import type { Micros } from '../../base/time.ts';
import type { Outgoing, ReplyEffect } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { isJoint } from './configuration.ts';
import { entriesFrom } from './log.ts';
import { requestId, type ClientRequest, type LogEntry, type Sessions } from './messages.ts';
import type { AnswerQuery } from './reads.ts';
import { ownCommand, toClient } from './replication.ts';
import type { Server } from './server.ts';
import { expire, knownOf, remember, sessionOf, type Known, type SessionRules } from './sessions.ts';
import type { StateMachine } from './state-machine.ts';
import type { Stamped } from './time.ts';

export interface Applying {
  /** Returns the state after all committed entries are applied. */
  apply(server: Server, input?: Stamped): Partial<Server>;
  /** Returns the facts that describe `apply`. Must be called before it. */
  applies(server: Server, input?: Stamped): readonly Fact[];
  /**
   * Returns the replies to the clients that wait for this leader. Must be called before `apply`.
   */
  answers(server: Server, input?: Stamped): readonly Outgoing[];
  /** True if a retried command was already applied, so that its response is cached. */
  hasCachedReply(server: Server, request: ClientRequest): boolean;
  /** Evaluates a read-only query. */
  readonly answer: AnswerQuery;
}

export interface ApplyingRules extends SessionRules {
  /** Emits the state after each entry. Set where the states of servers could diverge. */
  readonly emitsStates: boolean;
}

export function applying(machine: StateMachine, rules: ApplyingRules): Applying {
  /** Returns each committed entry that is not yet applied, with its outcome. */
  function steps(server: Server, input?: Stamped): readonly Step[] {
    const { lastApplied, commitIndex } = server;
    if (commitIndex <= lastApplied) return [];
    const ownTime = input?.steady ?? 0;
    const isOwnClock = rules.mistake === 'expires sessions by its own clock';
    let here: Applied = server;
    const open = entriesFrom(server, lastApplied + 1).slice(0, commitIndex - lastApplied);
    return open.map((entry, i) => {
      const index = lastApplied + 1 + i;
      const step = one(here, { index, entry, now: isOwnClock ? ownTime : (entry.clock ?? 0) });
      here = step.after;
      return { index, entry, ...step };
    });
  }

  function one(before: Applied, { index, entry, now }: Place): Outcome {
    const { command, configuration } = entry;
    if (command === null || configuration !== undefined) return nothing(before, null);
    const known = knownOf(before.sessions, command, rules);
    if (known.is === 'expired') return { ...nothing(before, null), done: 'expired' };
    if (known.is === 'recalled' && rules.timeout === null) {
      return { after: before, done: 'recalled', response: known.response };
    }
    const isNew = known.is === 'new';
    const [state, response] = isNew
      ? machine.apply(before.state, command.command)
      : [before.state, answerTo(known, index)];
    const heard = { command, index, now };
    const table = remember(before.sessions, heard, { known, response }, rules);
    const sessions = rules.timeout === null ? table : expire(table, now, rules.timeout);
    const done = isNew ? 'executed' : known.is === 'recalled' ? 'recalled' : 'nothing';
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
      return steps(server, input).flatMap((step) => factsOf(step, rules.emitsStates));
    },
    answers(server, input) {
      return steps(server, input).flatMap((step) => answersTo(server, step));
    },
    hasCachedReply({ sessions }, request) {
      const { isEnabled } = rules;
      return isEnabled && sessionOf(sessions, request)?.sequenceNum === request.sequenceNum;
    },
    answer: (state, query) => machine.apply(state, query)[1],
  };
}

/**
 * Returns the response to a command that was not executed now. A new session's id is its log index.
 */
function answerTo(known: Known, index: number): Json {
  if (known.is === 'recalled') return known.response;
  return known.is === 'registers' ? index : null;
}

/** Returns the cached reply, unchanged. */
export function remembered({ sessions, self }: Server, request: ClientRequest): ReplyEffect {
  const response = sessionOf(sessions, request)?.response ?? null;
  return { type: 'ClientReply', payload: { status: 'OK', response, leaderHint: self } };
}

export function recalling(_server: Server, request: ClientRequest): Fact {
  return { fact: 'recalled', request: requestId(request) };
}

/**
 * Records the client that waits for the entry just appended, for a leader that replies by index.
 */
export function noteWaiting(server: Server, request: ClientRequest): Partial<Server> {
  const { clientId, sequenceNum, command } = request;
  const index = server.firstIndex + server.log.length - 1;
  return { waiting: { ...server.waiting, [index]: { clientId, sequenceNum, command } } };
}

type Applied = { readonly state: Json; readonly sessions: Sessions };

interface Place {
  readonly index: number;
  readonly entry: LogEntry;
  readonly now: Micros;
}

interface Outcome {
  readonly after: Applied;
  readonly done: 'nothing' | 'executed' | 'recalled' | 'expired';
  readonly response: Json;
}

type Step = Omit<Place, 'now'> & Outcome;

function nothing(after: Applied, response: Json): Outcome {
  return { after, done: 'nothing', response };
}

/**
 * Returns the replies for an applied entry. A joint change gets its reply with its second entry.
 */
function answersTo(server: Server, { index, entry, done, response }: Step): readonly Outgoing[] {
  const { waiting, self } = server;
  const byIndex = waiting?.[index];
  const asked = waiting === undefined ? ownCommand(server, entry) : byIndex ? [byIndex] : [];
  if (entry.configuration && isJoint(entry.configuration)) return [];
  const status = done === 'expired' ? 'SESSION_EXPIRED' : 'OK';
  return asked.map((command) => toClient(command, { status, response, leaderHint: self }));
}

function factsOf({ index, entry, done, after }: Step, tellsStates: boolean): readonly Fact[] {
  const applied: Fact = { fact: 'applied', index, ...entry };
  const became: readonly Fact[] = tellsStates
    ? [{ fact: 'became', index, state: after.state }]
    : [];
  const isCounted = entry.command !== null && (done === 'executed' || done === 'recalled');
  if (!isCounted || entry.command === null) return [applied, ...became];
  return [applied, { fact: done, request: requestId(entry.command) }, ...became];
}
