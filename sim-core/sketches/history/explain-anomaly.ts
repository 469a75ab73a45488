/** The sentences and the figure's chain for an anomaly of a history, in the sketch's own labels. */
import { getItem } from '../../base/checked.ts';

import type { Anomaly, StaleRead, Step } from './anomalies.ts';
import { shortenName } from './call-names.ts';
import type { HistoryEvidence } from '../notation/history.ts';
import type { Precedences } from './precedence.ts';
import { formatValue } from './terms.ts';

export interface Explanation {
  readonly reason: string;
  readonly evidence: HistoryEvidence;
}

export interface Wording {
  readonly known: Precedences;
  /** The name of each call. */
  readonly names: readonly string[];
}

export function explainAnomaly(anomaly: Anomaly, wording: Wording): Explanation {
  if (anomaly.kind === 'stale read') return explainStaleRead(anomaly, wording);
  if (anomaly.kind === 'cycle') return explainCycle(anomaly.cycle, wording);
  if (anomaly.kind === 'conflict') return explainConflict(anomaly.cycle, anomaly.client, wording);
  const { read } = anomaly;
  const { key } = getItem(wording.known.history.calls, read);
  const place = key === '' ? '' : ` to ${key}`;
  const reason = `${wording.names[read]} returns a value that no call writes${place}.`;
  return { reason, evidence: { on: 'violation', chain: [read], stuck: read } };
}

function explainStaleRead({ read, source, overwrite }: StaleRead, wording: Wording): Explanation {
  const { known, names } = wording;
  const before = source === null ? [overwrite] : known.findPath(source, overwrite);
  const after = known.findPath(overwrite, read);
  const path = before && after && [...before, ...after.slice(1)];
  const problem =
    source === null
      ? `cannot return the initial value, because ${names[overwrite]} must precede it`
      : `cannot return ${getValue(read, wording)}, because ${names[overwrite]} must come ` +
        `between ${names[source]} and that read`;
  const reason = `${names[read]} ${problem}${path ? `: ${describePath(path, wording)}` : ''}.`;
  const chain = path ?? [source, overwrite, read].filter((call) => call !== null);
  return { reason, evidence: { on: 'violation', chain, stuck: read } };
}

function explainCycle(cycle: readonly number[], wording: Wording): Explanation {
  const { known, names } = wording;
  // Time and program order have no cycle, so some read follows only the write that it returns.
  const place = cycle.findIndex((call, at) => !known.isInOrder(cycle.at(at - 1) ?? call, call));
  const chain = [...cycle.slice(place), ...cycle.slice(0, place)];
  const read = getItem(chain, 0);
  const write = getItem(chain, chain.length - 1);
  const problem = `returns the value of ${names[write]}, but must precede that write`;
  const reason = `${names[read]} ${problem}: ${describePath(chain, wording)}.`;
  return { reason, evidence: { on: 'violation', chain, stuck: read } };
}

function explainConflict(
  cycle: readonly Step[],
  client: string | null,
  wording: Wording,
): Explanation {
  const subject = client === null ? 'No order' : `No order in which ${client} sees the writes`;
  const conclusion = `${subject} satisfies ${cycle.length === 2 ? 'both' : 'all of these'}.`;
  const reason = [...cycle.map((step) => describeStep(step, wording)), conclusion].join(' ');
  const chain = [getItem(cycle, 0).first, ...cycle.map(({ second }) => second)];
  const stuck = Math.max(...cycle.map(({ read }) => read ?? 0));
  return { reason, evidence: { on: 'violation', chain, stuck } };
}

function describeStep({ first, second, read }: Step, wording: Wording): string {
  const { known, names } = wording;
  const claim = `${names[first]} must precede ${names[second]}`;
  if (read === null) {
    const path = known.findPath(first, second);
    if (path === null) return `${claim}.`;
    const facts = describePath(path, wording);
    return path.length === 2 ? `${facts}.` : `${claim}, because ${facts}.`;
  }
  if (read !== first) return `${claim}, because ${describeSighting(first, read, wording)}.`;
  const source = known.sources.get(read) ?? null;
  const path = source === null ? null : known.findPath(source, second);
  if (path === null) {
    return `${names[first]} returns the initial value, so it must precede ${names[second]}.`;
  }
  return `${claim}, which overwrites ${getValue(read, wording)}: ${describePath(path, wording)}.`;
}

/** Says that a read returns another value although this write precedes it. */
function describeSighting(write: number, read: number, wording: Wording): string {
  const { known, names } = wording;
  const process = getProcess(read, wording);
  const earlier = getValue(write, wording);
  const later = getValue(read, wording);
  const path = known.findPath(write, read);
  if (path === null) return `${process} sees ${names[write]} and then reads ${later}`;
  const previous = getItem(path, path.length - 2);
  if (getProcess(previous, wording) === process) {
    if (previous === write) return `${process} writes ${earlier} and then reads ${later}`;
    const hasRead = known.sources.get(previous) === write;
    if (hasRead) return `${process} reads ${earlier} and then ${later}`;
  }
  return `${names[read]} returns ${later} although ${describePath(path, wording)}`;
}

export function describePath(path: readonly number[], wording: Wording): string {
  const facts = listFacts(path, wording);
  return facts.length < 2 ? facts.join() : `${facts.slice(0, -1).join(', ')}, and ${facts.at(-1)}`;
}

function listFacts(path: readonly number[], wording: Wording): string[] {
  const { known, names } = wording;
  return path.slice(1).map((second, place) => {
    const first = getItem(path, place);
    if (!known.isInOrder(first, second)) return `${names[second]} reads from ${names[first]}`;
    if (known.consistency === 'linearizable') {
      return `${names[first]} ends before ${names[second]} starts`;
    }
    const process = getProcess(first, wording);
    const shorten = (call: number): string => shortenName(getItem(names, call), process);
    return `${process} calls ${shorten(first)} before ${shorten(second)}`;
  });
}

export function getValue(call: number, { known }: Wording): string {
  return formatValue(known.values[call] ?? '');
}

function getProcess(call: number, { known: { history } }: Wording): string {
  return getItem(history.processes, getItem(history.calls, call).process);
}
