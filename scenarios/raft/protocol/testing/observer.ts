/**
 * Safety checks for servers that are driven without a kernel: the five properties of Figure 3, and
 * the guarantees that clients rely on. Observations are immutable values, so that a search can
 * backtrack.
 */
import { canonical, type Json, type LooseJson } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Effect } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { MachineState, Input } from '../../../../sim-core/kernel/parts/stepper.ts';
import { entriesFrom } from '../nodes/log.ts';
import type { LogEntry } from '../nodes/messages.ts';
import type { Server } from '../nodes/server.ts';
import { getMessages, type Envelope } from './outgoing.ts';

export type Observations = {
  /** The leader of each term. */
  readonly leaders: { readonly [term: number]: NodeId };
  /**
   * The first entry applied at each index (counting from 0), and the term in which it was applied.
   */
  readonly committed: readonly { readonly entry: LogEntry; readonly term: number }[];
  /** The state after each index, if servers report it. */
  readonly states: { readonly [index: number]: Json };
  /** The index at which each request was executed, or null if it has not been yet. */
  readonly commands: { readonly [request: string]: number | null };
  /** The last command index that a client has learned of, through an ack or a read. */
  readonly ackedIndex: number;
  /** The last index known to a client when each query was first sent. */
  readonly queries: { readonly [request: string]: number };
  /** Description of the first violation. */
  readonly broken: string | null;
};

export const NO_OBSERVATIONS: Observations = {
  leaders: {},
  committed: [],
  states: {},
  commands: {},
  ackedIndex: 0,
  queries: {},
  broken: null,
};

/** One server's handling of one input. */
export interface Step {
  readonly before: MachineState;
  readonly input: Input;
  readonly after: MachineState;
  readonly effects: readonly Effect[];
}

/**
 * Checks one step and returns the updated observations. Assumes that a client receives a reply at
 * once, which is the earliest that a later read could start.
 */
export function observe(before: Observations, step: Step): Observations {
  const server = getServer(step.after);
  let seen = observeRequest(before, step.input);
  if (!onlyAppends(step)) seen = withViolation(seen, `Leader Append-Only: ${server.self}`);
  let index = 0;
  for (const effect of step.effects) {
    for (const fact of effect.type === 'fact' ? effect.params : []) {
      if (fact.fact === 'applied') ({ index } = fact);
      seen = observeFact(seen, server, fact, index);
    }
    for (const post of getMessages(effect, server.self, step.input)) {
      seen = observeReply(seen, server, post);
    }
  }
  return seen;
}

/** Checks the properties that compare several servers at one moment. */
export function compare(seen: Observations, machines: readonly MachineState[]): Observations {
  const servers = machines.map(getServer);
  const leaders = machines.filter(({ value }) => value === 'leader').map(getServer);
  const [first] = [
    ...leaders.flatMap((leader) => checkCompleteness(seen, leader)),
    ...servers.flatMap((one, position) =>
      servers.slice(position + 1).flatMap((b) => checkLogMatching(one, b)),
    ),
  ];
  return first === undefined ? seen : withViolation(seen, first);
}

function getServer(machine: MachineState): Server {
  return machine.context as Server; // The state belongs to a Raft server.
}

function observeRequest(seen: Observations, { type, request = '' }: Input): Observations {
  const { commands, queries, ackedIndex } = seen;
  if (request in commands || request in queries) return seen;
  if (type === 'ClientRequest') return { ...seen, commands: { ...commands, [request]: null } };
  return type === 'ClientQuery'
    ? { ...seen, queries: { ...queries, [request]: ackedIndex } }
    : seen;
}

function onlyAppends({ before, after }: Step): boolean {
  if (before.value !== 'leader' || after.value !== 'leader') return true;
  const old = getServer(before);
  const now = getServer(after);
  return old.log.every((entry, i) => hasEntry(now, old.firstIndex + i, entry));
}

/** @param index the index of the entry that the server applied last */
function observeFact(
  seen: Observations,
  { self, currentTerm }: Server,
  fact: Fact,
  index: number,
): Observations {
  const { leaders, committed, states, commands } = seen;
  switch (fact.fact) {
    case 'leads': {
      const { term } = fact;
      const known = leaders[term];
      if (known === undefined) return { ...seen, leaders: { ...leaders, [term]: self } };
      return known === self ? seen : withViolation(seen, `Election Safety: ${known} and ${self}`);
    }
    case 'applied': {
      const { fact: _, index: __, ...fields } = fact;
      const entry = fields as LogEntry; // `applying.ts` emits this shape.
      const known = committed[index - 1];
      if (!known) return { ...seen, committed: [...committed, { entry, term: currentTerm }] };
      return isEqual(known.entry, entry)
        ? seen
        : withViolation(seen, `State Machine Safety: at ${index}`);
    }
    case 'became':
      if (!(index in states)) return { ...seen, states: { ...states, [index]: fact.state } };
      return isEqual(states[index], fact.state) ? seen : withViolation(seen, `Same state: ${self}`);
    case 'executed': {
      const { request } = fact;
      const known = commands[request] ?? null;
      if (known === null) return { ...seen, commands: { ...commands, [request]: index } };
      return known === index ? seen : withViolation(seen, `Once only: ${request}`);
    }
    default:
      return seen;
  }
}

function observeReply(
  seen: Observations,
  { self, lastApplied }: Server,
  { input }: Envelope,
): Observations {
  const { type, status, request = '' } = input;
  if (type !== 'ClientReply' || status !== 'OK') return seen;
  const minIndex = seen.queries[request];
  if (minIndex !== undefined) {
    const message = `Reads: ${self} answers as of ${lastApplied}, after ${minIndex}`;
    const read = seen.committed.slice(0, lastApplied).findLastIndex(({ entry }) => entry.command);
    return minIndex <= lastApplied ? withAckedIndex(seen, read + 1) : withViolation(seen, message);
  }
  if (!(request in seen.commands)) return seen;
  const index = seen.commands[request] ?? null;
  if (index === null) return withViolation(seen, `Answers: ${request} was not executed`);
  return withAckedIndex(seen, index);
}

function withAckedIndex(seen: Observations, index: number): Observations {
  return index <= seen.ackedIndex ? seen : { ...seen, ackedIndex: index };
}

function checkCompleteness({ committed }: Observations, leader: Server): readonly string[] {
  const position = committed.findIndex(({ entry, term }, i) => {
    return term < leader.currentTerm && !hasEntry(leader, i + 1, entry);
  });
  return position < 0 ? [] : [`Leader Completeness: ${leader.self} lacks ${position + 1}`];
}

function checkLogMatching(a: Server, b: Server): readonly string[] {
  const from = Math.max(a.firstIndex, b.firstIndex);
  const one = entriesFrom(a, from);
  const other = entriesFrom(b, from);
  const last = one.findLastIndex((entry, i) => entry.term === other[i]?.term);
  const agree = one.slice(0, last + 1).every((entry, i) => isEqual(entry, other[i]));
  return agree ? [] : [`Log Matching: ${a.self} and ${b.self} up to ${from + last}`];
}

/** True if the entry is in the server's log or covered by its snapshot. */
function hasEntry({ log, firstIndex }: Server, index: number, entry: LogEntry): boolean {
  return index < firstIndex || isEqual(entry, log[index - firstIndex]);
}

function withViolation(seen: Observations, message: string): Observations {
  return seen.broken === null ? { ...seen, broken: message } : seen;
}

function isEqual(a: LooseJson | undefined, b: LooseJson | undefined): boolean {
  return a === b || canonical(a ?? null) === canonical(b ?? null);
}
