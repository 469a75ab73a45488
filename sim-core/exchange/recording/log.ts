/**
 * A log: the events of a file in any order, each with the event that caused it, found by its id.
 * What the file leaves to be understood is added at its end.
 */
import { count } from '../../base/numbers-in-words.ts';
import { quoted } from '../../base/quoted.ts';
import { ok, wrong, type Result } from '../../base/result.ts';
import type { EventKind } from '../../trace/event.ts';
import type { Fields } from '../../base/fields.ts';
import { isCarried } from './defaults.ts';
import type { Notices } from './notices.ts';
import type { PlaceOf } from './read-events.ts';

export interface Log {
  /** Those of the file first: so many. */
  readonly written: number;
  readonly events: Fields[];
  /** By event: the one that caused it, or -1. */
  readonly causes: number[];
  /** By event: the one that it has to come after, if it is not its cause. */
  readonly after: Map<number, number>;
  /** By event: microseconds, by the clock of its node. */
  readonly times: number[];
  /** By event: what rounding to microseconds took from its time. Absent means 0. */
  readonly remainders: readonly number[];
  readonly ids: ReadonlyMap<string, number>;
}

/** Orders two events by their exact times, and by their place in the file if those are equal. */
export function compareEvents({ times, remainders }: Log, a: number, b: number): number {
  return times[a]! - times[b]! || (remainders[a] ?? 0) - (remainders[b] ?? 0) || a - b;
}

export function openLog(
  events: readonly Fields[],
  { times, remainders }: Pick<Log, 'times' | 'remainders'>,
  placeOf: PlaceOf,
  notices: Notices,
): Result<Log> {
  const ids = idsOf(events, placeOf);
  if (!ids.ok) return ids;
  const causes = events.map(({ cause }) => {
    return cause === undefined ? -1 : (ids.value.get(String(cause)) ?? -1);
  });
  const log: Log = {
    written: events.length,
    events: [...events],
    causes,
    after: new Map(),
    times,
    remainders,
    ids: ids.value,
  };
  const wronged = events.findIndex((_, event) => problemWithMessage(log, event) !== null);
  if (wronged >= 0) return wrong(`${placeOf(wronged)}: ${problemWithMessage(log, wronged)}`);
  tellLostCauses(log, notices);
  return ok(log);
}

function idsOf(events: readonly Fields[], placeOf: PlaceOf): Result<ReadonlyMap<string, number>> {
  const ids = new Map<string, number>();
  for (const [event, { id }] of events.entries()) {
    if (id === undefined) continue;
    const name = String(id);
    const other = ids.get(name);
    if (other !== undefined) {
      return wrong(`${placeOf(event)}: event ${other} has the “id” ${quoted(name)} already.`);
    }
    ids.set(name, event);
  }
  return ok(ids);
}

function problemWithMessage({ events, causes }: Log, event: number): string | null {
  const fields = events[event] ?? {};
  const { kind, node, type, cause } = fields;
  if (!isCarried(kind as EventKind)) return null;
  const sent = events[causes[event] ?? -1];
  if (sent?.['kind'] === 'send') {
    const { peer } = sent;
    if (peer === node) return null;
    const hint = 'A message to several nodes is a “send” for each.';
    return `${quoted(cause)} was sent to ${quoted(peer)}, and not to ${quoted(node)}. ${hint}`;
  }
  if (type !== undefined) return null;
  return cause === undefined
    ? `“${kind}” should have a “cause”: the “id” of its “send”. Where there is none, a “type”.`
    : `no “send” has the “id” ${quoted(cause)}; then “${kind}” should have a “type”.`;
}

/** A log may begin in the middle: what came before it is not known. */
function tellLostCauses({ events, causes }: Log, notices: Notices): void {
  const lost = events.filter(({ cause }, event) => cause !== undefined && causes[event] === -1);
  if (lost.length === 0) return;
  const first = quoted(lost[0]?.['cause']);
  notices.add(`Of ${count(lost.length, 'event')} the cause is not in the recording: ${first}.`);
}
