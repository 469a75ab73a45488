/**
 * What must hold of servers that are driven without a kernel: the five properties of Figure 3, and
 * what clients rely on. What has been seen is a value, so that a search can go back to it.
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
  /** By term. */
  readonly leaders: { readonly [term: number]: NodeId };
  /** By index, less one: what was applied there first, and in which term. */
  readonly committed: readonly { readonly entry: LogEntry; readonly term: number }[];
  /** By index: the state after it, where servers tell it. */
  readonly states: { readonly [index: number]: Json };
  /** By a client's request: the index at which it was carried out; null: at none so far. */
  readonly commands: { readonly [request: string]: number | null };
  /** The last index of a command that a client knows of: by an ok, or by a read. */
  readonly told: number;
  /** By query: what `told` was when it was first asked. */
  readonly queries: { readonly [request: string]: number };
  /** The first property that was broken, and how. */
  readonly broken: string | null;
};

export const NOTHING_SEEN: Seen = {
  leaders: {},
  committed: [],
  states: {},
  commands: {},
  told: 0,
  queries: {},
  broken: null,
};

/** What one server did with one input. */
export interface Step {
  readonly before: ChartState;
  readonly input: Input;
  readonly after: ChartState;
  readonly effects: readonly Effect[];
}

/** A client hears an answer at once: no later read could be asked sooner. */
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

/** The properties that are about several servers at one moment. */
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
  return chart.context as Server; // The chart is a Raft server's.
}

function asked(seen: Seen, { type, request = '' }: Input): Seen {
  const { commands, queries, told } = seen;
  if (request in commands || request in queries) return seen;
  if (type === 'ClientRequest') return { ...seen, commands: { ...commands, [request]: null } };
  return type === 'ClientQuery' ? { ...seen, queries: { ...queries, [request]: told } } : seen;
}

function onlyAppends({ before, after }: Step): boolean {
  if (before.value !== 'leader' || after.value !== 'leader') return true;
  const [old, now] = [serverOf(before), serverOf(after)];
  return old.log.every((entry, i) => has(now, old.firstIndex + i, entry));
}

/** @param index of the entry that the server has applied last */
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
      const entry = fields as LogEntry; // As `applying.ts` states it.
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
  if (index === null) return broken(seen, `Answers: ${request} was not carried out`);
  return toldOf(seen, index);
}

function toldOf(seen: Seen, index: number): Seen {
  return index <= seen.told ? seen : { ...seen, told: index };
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

/** In its log, or in its snapshot. */
function has({ log, firstIndex }: Server, index: number, entry: LogEntry): boolean {
  return index < firstIndex || same(entry, log[index - firstIndex]);
}

function broken(seen: Seen, sentence: string): Seen {
  return seen.broken === null ? { ...seen, broken: sentence } : seen;
}

function same(a: Loose | undefined, b: Loose | undefined): boolean {
  return a === b || canonical(a ?? null) === canonical(b ?? null);
}
