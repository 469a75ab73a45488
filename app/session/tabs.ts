/**
 * The tables of a run. What its nodes keep is a table too, where the trace's guide names something
 * that is worth one.
 */
import { hasField } from '../../sim-core/trace/columns.ts';
import type { Kept } from '../../sim-core/trace/guide.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { once } from '../page/once.ts';
import { hasChangingMembers } from '../survey/logs/members.ts';
import { TABS, type Player, type Tab } from './player.ts';

/** Null: nothing that this run keeps has a table. */
export function keptIn(trace: Trace): Kept | null {
  const keeps = trace.data.guide?.keeps ?? [];
  return keeps.find((kept) => isIn(trace, kept)) ?? null;
}

function isIn(trace: Trace, kept: Kept): boolean {
  if (kept.shape === 'ring') return keepersOf(trace, kept.master).length > 0;
  if (kept.shape === 'states') return keepersOf(trace, kept.slots[0].part).length > 0;
  if (kept.shape !== 'sockets') return keepersOf(trace, kept.part).length > 0;
  return hasField(trace.data.states, 'pipes');
}

/** The lanes of the nodes that keep it. A client's library is called like its store. */
export function keepersOf({ nodes }: Trace, part: string): readonly number[] {
  return nodes.flatMap(({ group, parts }, lane) =>
    group !== 'clients' && parts.includes(part) ? lane : [],
  );
}

/** Those that a run has. The first is the one that a visitor meets. */
export function tabsOf(trace: Trace): readonly [Tab, ...Tab[]] {
  const [store, waits, majorities, events, ...others] = TABS;
  const [first = events, ...rest] = [
    ...(keptIn(trace) === null ? [] : [store]),
    ...(hasWaits(trace) ? [waits] : []),
    ...(hasChangingMembers(trace) ? [majorities] : []),
    events,
    ...others,
  ];
  return [first, ...rest];
}

/** Whether anything in this run is said of waiting: for a resource, or for an answer. */
function hasWaits({ data: { types } }: Trace): boolean {
  return types.includes('wants') || types.includes('awaits');
}

/** The one that was asked for, if this run has it; a search for events opens theirs. */
export function tabOf({ tab, find }: Pick<Player, 'tab' | 'find'>, trace: Trace): Tab {
  const tabs = tabsOf(trace);
  if (tab !== null && tabs.includes(tab)) return tab;
  if (find !== '') return 'events';
  return tabs.find((one) => one !== 'waits' || endsWaiting(trace)) ?? 'events';
}

/** Whether something is still waited for when the run is over: then that is what it is met by. */
function endsWaiting(trace: Trace): boolean {
  return once(known, trace, () => {
    const waiting = new Set<string>();
    for (let event = 0; event < trace.length; event++) {
      const type = trace.kind(event) === 'fact' ? trace.type(event) : '';
      if (!BEGINS.has(type) && !ENDS.has(type)) continue;
      const { node, data } = trace.event(event);
      const { by = node, resource, request } = data as Partial<Record<string, string>>;
      const wait = `${by} ${resource ?? request}`;
      if (BEGINS.has(type)) waiting.add(wait);
      else waiting.delete(wait);
    }
    return waiting.size > 0;
  });
}

const known = new WeakMap<Trace, boolean>();
const BEGINS = new Set(['wants', 'awaits']);
const ENDS = new Set(['holds', 'releases', 'resumes']);

/** "Events", "KVS". */
export function tabTitle(tab: Tab, trace: Trace): string {
  return (tab === 'store' ? keptIn(trace)?.title : null) ?? TITLES[tab];
}

const TITLES: Readonly<Record<Tab, string>> = {
  store: 'Store',
  waits: 'Who waits',
  majorities: 'Majorities',
  events: 'Events',
  state: 'State',
  operations: 'Operations',
  verdicts: 'Verdicts',
};
