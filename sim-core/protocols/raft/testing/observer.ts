/**
 * Safety checks for servers that are driven without a kernel: the five properties of Figure 3, and
 * the guarantees that clients rely on. Observations are immutable values, so that a search can
 * backtrack.
 */
import { canonical, type Json, type Loose } from '../../../base/json.ts';
import type { NodeId } from '../../../base/names.ts';
import type { Effect } from '../../../kernel/effects.ts';
import type { Fact } from '../../../kernel/facts.ts';
import type { ChartState, Input } from '../../../kernel/stepper.ts';
import { entriesFrom } from '../log.ts';
import type { LogEntry } from '../messages.ts';
import type { Server } from '../server.ts';
import { messagesOf, type Post } from './messages-of.ts';

export type Seen = {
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

export const NOTHING_SEEN: Seen = {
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
  readonly before: ChartState;
  readonly input: Input;
  readonly after: ChartState;
  readonly effects: readonly Effect[];
}

/**
 * Assumes that a client receives a reply at once, which is the earliest that a later read could
 * start.
 */
export function observe(before: Seen, step: Step): Seen {
  const server = serverOf(step.after);
  let seen = asked(before, step.input);
  if (!onlyAppends(step)) seen = broken(seen, `Leader Append-Only: ${server.self}`);
  let index = 0;
  for (const effect of step.effects) {
    for (const fact of effect.type === 'fact' ? effect.params : []) {
      if (fact.fact === 'applied') ({ index } = fact);
      seen = stated(seen, server, fact, index);
    }
    for (const post of messagesOf(effect, server.self, step.input)) {
      seen = answered(seen, server, post);
    }
  }
  return seen;
}

/** Checks the properties that compare several servers at one moment. */
export function compare(seen: Seen, charts: readonly ChartState[]): Seen {
  const servers = charts.map(serverOf);
  const leaders = charts.filter(({ value }) => value === 'leader').map(serverOf);
  const [first] = [
    ...leaders.flatMap((leader) => lacking(seen, leader)),
    ...servers.flatMap((one, place) => servers.slice(place + 1).flatMap((b) => differing(one, b))),
  ];
  return first === undefined ? seen : broken(seen, first);
}

function serverOf(chart: ChartState): Server {
  return chart.context as Server; // The state belongs to a Raft server.
}

function asked(seen: Seen, { type, request = '' }: Input): Seen {
  const { commands, queries, ackedIndex } = seen;
  if (request in commands || request in queries) return seen;
  if (type === 'ClientRequest') return { ...seen, commands: { ...commands, [request]: null } };
  return type === 'ClientQuery'
    ? { ...seen, queries: { ...queries, [request]: ackedIndex } }
    : seen;
}

function onlyAppends({ before, after }: Step): boolean {
  if (before.value !== 'leader' || after.value !== 'leader') return true;
  const [old, now] = [serverOf(before), serverOf(after)];
  return old.log.every((entry, i) => has(now, old.firstIndex + i, entry));
}

/** @param index the index of the entry that the server applied last */
function stated(seen: Seen, { self, currentTerm }: Server, fact: Fact, index: number): Seen {
  const { leaders, committed, states, commands } = seen;
  switch (fact.fact) {
    case 'leads': {
      const { term } = fact;
      const known = leaders[term];
      if (known === undefined) return { ...seen, leaders: { ...leaders, [term]: self } };
      return known === self ? seen : broken(seen, `Election Safety: ${known} and ${self}`);
    }
    case 'applied': {
      const { fact: _, index: __, ...fields } = fact;
      const entry = fields as LogEntry; // `applying.ts` emits this shape.
      const known = committed[index - 1];
      if (!known) return { ...seen, committed: [...committed, { entry, term: currentTerm }] };
      return same(known.entry, entry) ? seen : broken(seen, `State Machine Safety: at ${index}`);
    }
    case 'became':
      if (!(index in states)) return { ...seen, states: { ...states, [index]: fact.state } };
      return same(states[index], fact.state) ? seen : broken(seen, `Same state: ${self}`);
    case 'executed': {
      const { request } = fact;
      const known = commands[request] ?? null;
      if (known === null) return { ...seen, commands: { ...commands, [request]: index } };
      return known === index ? seen : broken(seen, `Once only: ${request}`);
    }
    default:
      return seen;
  }
}

function answered(seen: Seen, { self, lastApplied }: Server, { input }: Post): Seen {
  const { type, status, request = '' } = input;
  if (type !== 'ClientReply' || status !== 'OK') return seen;
  const least = seen.queries[request];
  if (least !== undefined) {
    const sentence = `Reads: ${self} answers as of ${lastApplied}, after ${least}`;
    const read = seen.committed.slice(0, lastApplied).findLastIndex(({ entry }) => entry.command);
    return least <= lastApplied ? toldOf(seen, read + 1) : broken(seen, sentence);
  }
  if (!(request in seen.commands)) return seen;
  const index = seen.commands[request] ?? null;
  if (index === null) return broken(seen, `Answers: ${request} was not executed`);
  return toldOf(seen, index);
}

function toldOf(seen: Seen, index: number): Seen {
  return index <= seen.ackedIndex ? seen : { ...seen, ackedIndex: index };
}

function lacking({ committed }: Seen, leader: Server): readonly string[] {
  const place = committed.findIndex(({ entry, term }, i) => {
    return term < leader.currentTerm && !has(leader, i + 1, entry);
  });
  return place < 0 ? [] : [`Leader Completeness: ${leader.self} lacks ${place + 1}`];
}

function differing(a: Server, b: Server): readonly string[] {
  const from = Math.max(a.firstIndex, b.firstIndex);
  const [one, other] = [entriesFrom(a, from), entriesFrom(b, from)];
  const last = one.findLastIndex((entry, i) => entry.term === other[i]?.term);
  const agree = one.slice(0, last + 1).every((entry, i) => same(entry, other[i]));
  return agree ? [] : [`Log Matching: ${a.self} and ${b.self} up to ${from + last}`];
}

/** True if the entry is in the server's log or covered by its snapshot. */
function has({ log, firstIndex }: Server, index: number, entry: LogEntry): boolean {
  return index < firstIndex || same(entry, log[index - firstIndex]);
}

function broken(seen: Seen, sentence: string): Seen {
  return seen.broken === null ? { ...seen, broken: sentence } : seen;
}

function same(a: Loose | undefined, b: Loose | undefined): boolean {
  return a === b || canonical(a ?? null) === canonical(b ?? null);
}
