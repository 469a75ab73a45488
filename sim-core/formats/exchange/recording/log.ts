/**
 * Event log: a file's events in any order, each linked to its cause by id. Implied events are
 * appended at the end.
 */
import { count } from '../../../base/text/format.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { ok, type Result } from '../../../base/result.ts';
import type { EventKind } from '../../../trace/event.ts';
import type { Fields } from '../../../base/text/fields.ts';
import { refuseEvent, type FindLine } from '../event-position.ts';
import { isMessageEvent } from './defaults.ts';
import type { Notices } from '../notices.ts';

export interface Log {
  /** Number of events that came from the file. They come first. */
  readonly written: number;
  readonly events: Fields[];
  /** Index of each event's cause, or -1. */
  readonly causes: number[];
  /** Indexed by event: the event that it must follow, if that differs from its cause. */
  readonly after: Map<number, number>;
  /** Time of each event in microseconds, on its node's clock. */
  readonly times: number[];
  /** Rounding remainder of each event's time. An absent entry means 0. */
  readonly remainders: readonly number[];
  readonly ids: ReadonlyMap<string, number>;
}

/** Orders two events by their exact times, and by their position in the file if those are equal. */
export function compareEvents({ times, remainders }: Log, a: number, b: number): number {
  return times[a]! - times[b]! || (remainders[a] ?? 0) - (remainders[b] ?? 0) || a - b;
}

export function openLog(
  events: readonly Fields[],
  { times, remainders }: Pick<Log, 'times' | 'remainders'>,
  lineOf: FindLine,
  notices: Notices,
): Result<Log> {
  const ids = indexIds(events, lineOf);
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
  const invalid = events.findIndex((_, event) => checkMessage(log, event) !== null);
  if (invalid >= 0) return refuseEvent(invalid, lineOf, checkMessage(log, invalid)!);
  reportMissingCauses(log, notices);
  return ok(log);
}

function indexIds(
  events: readonly Fields[],
  lineOf: FindLine,
): Result<ReadonlyMap<string, number>> {
  const ids = new Map<string, number>();
  for (const [event, { id }] of events.entries()) {
    if (id === undefined) continue;
    const name = String(id);
    const other = ids.get(name);
    if (other !== undefined) {
      return refuseEvent(event, lineOf, `event ${other} already has the “id” ${quoted(name)}.`);
    }
    ids.set(name, event);
  }
  return ok(ids);
}

function checkMessage({ events, causes }: Log, event: number): string | null {
  const fields = events[event] ?? {};
  const { kind, node, type, cause } = fields;
  if (!isMessageEvent(kind as EventKind)) return null;
  const sent = events[causes[event] ?? -1];
  if (sent?.['kind'] === 'send') {
    const { peer } = sent;
    if (peer === node) return null;
    const hint = 'A message to several nodes needs one “send” for each.';
    return `${quoted(cause)} was sent to ${quoted(peer)}, not to ${quoted(node)}. ${hint}`;
  }
  if (type !== undefined) return null;
  return cause === undefined
    ? `“${kind}” needs a “cause” (the “id” of its “send”), or a “type” if the send was not logged.`
    : `no “send” has the “id” ${quoted(cause)}, so this “${kind}” needs a “type”.`;
}

/** Reports causes that are missing, which happens when a log starts in the middle of a run. */
function reportMissingCauses({ events, causes }: Log, notices: Notices): void {
  const lost = events.filter(({ cause }, event) => cause !== undefined && causes[event] === -1);
  if (lost.length === 0) return;
  const first = quoted(lost[0]?.['cause']);
  notices.add(
    `The cause of ${count(lost.length, 'event')} is not in the recording (first: ${first}).`,
  );
}
