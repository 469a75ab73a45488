/**
 * Table tabs of a run. There is a tab for the nodes' stored data if the trace's guide declares it.
 */
import { hasField } from '../../sim-core/trace/columns.ts';
import type { StateTableSpec } from '../../sim-core/trace/guide.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { memoize } from '../ui/page/memoize.ts';
import { hasChangingMembers } from '../model/trace-index/logs/members.ts';
import { TABS, type Player, type Tab } from './player.ts';
import { getContent, hasLogicalTime } from '../../sim-core/trace/annotations.ts';

/** Returns the stored data that has a panel, or null. A ring's panel is in the topology. */
export function findStoredData(trace: Trace): StateTableSpec | null {
  const keeps = trace.data.guide?.keeps ?? [];
  return keeps.find((stored) => isPresent(trace, stored)) ?? null;
}

function isPresent(trace: Trace, stored: StateTableSpec): boolean {
  if (stored.shape === 'ring') return findStorageLanes(trace, stored.master).length > 0;
  if (stored.shape === 'states') return findStorageLanes(trace, stored.slots[0].part).length > 0;
  if (stored.shape !== 'sockets') return findStorageLanes(trace, stored.part).length > 0;
  return hasField(trace.data.states, 'pipes');
}

/**
 * Returns the lanes of the nodes that store the data. Clients are excluded, because a client
 * library's part has the same name as the store's.
 */
export function findStorageLanes({ nodes }: Trace, part: string): readonly number[] {
  return nodes.flatMap(({ group, parts }, lane) =>
    group !== 'clients' && parts.includes(part) ? lane : [],
  );
}

/** Returns a run's tabs. The first is normally the default. */
export function listTabs(trace: Trace): readonly [Tab, ...Tab[]] {
  const [store, waits, majorities, events, ...others] = TABS;
  const stored = findStoredData(trace);
  const [first = events, ...rest] = [
    ...(stored === null || stored.shape === 'ring' ? [] : [store]),
    ...(hasWaits(trace) ? [waits] : []),
    ...(hasChangingMembers(trace) ? [majorities] : []),
    events,
    ...others.filter((tab) => hasContent(trace, tab)),
  ];
  return [first, ...rest];
}

/** An annotated recording has only the tables that its kind of content can fill. */
function hasContent(trace: Trace, tab: Tab): boolean {
  const content = getContent(trace.data);
  if (tab === 'state') return hasNodeStates(trace);
  return content !== 'log' && (content !== 'spans' || tab === 'operations');
}

export function hasNodeStates({ data }: Trace): boolean {
  return !data.annotations || data.states.step.length > 0;
}

/** The topology animates messages in real time. */
export function hasTopology({ data }: Trace): boolean {
  return getContent(data) === 'messages' && !hasLogicalTime(data);
}

/** True if the run has facts about waiting for a resource or a reply. */
function hasWaits({ data: { types } }: Trace): boolean {
  return types.includes('wants') || types.includes('awaits');
}

/** Returns the requested tab if the run has it. An event search opens the events tab. */
export function getActiveTab({ tab, find }: Pick<Player, 'tab' | 'find'>, trace: Trace): Tab {
  const tabs = listTabs(trace);
  if (tab !== null && tabs.includes(tab)) return tab;
  if (find !== '') return 'events';
  return tabs.find((one) => one !== 'waits' || endsWaiting(trace)) ?? 'events';
}

/**
 * True if something is still waiting at the end of the run. The waits tab then opens by default.
 */
function endsWaiting(trace: Trace): boolean {
  return memoize(cache, trace, () => {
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

const cache = new WeakMap<Trace, boolean>();
const BEGINS = new Set(['wants', 'awaits']);
const ENDS = new Set(['holds', 'releases', 'resumes']);

/** Returns a tab's title, such as "Events" or "KVS". */
export function tabTitle(tab: Tab, trace: Trace): string {
  if (tab === 'operations' && getContent(trace.data) === 'spans') return 'Spans';
  return (tab === 'store' ? findStoredData(trace)?.title : null) ?? TITLES[tab];
}

const TITLES: Readonly<Record<Tab, string>> = {
  store: 'Store',
  waits: 'Waits',
  majorities: 'Majorities',
  events: 'Events',
  state: 'State',
  operations: 'Operations',
  verdicts: 'Verdicts',
};
