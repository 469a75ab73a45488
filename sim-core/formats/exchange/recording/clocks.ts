/**
 * Clock skew correction. In logs from several machines, a message may appear to arrive before it
 * was sent. The clocks of some nodes are then set forward, each by one offset for the whole log.
 * The offsets are the smallest that put every event after its cause.
 *
 *     A  ──●───────────●──     A  ──●───────────●──
 *         ╱             ╲           │            ╲        B was 3 ms behind A.
 *     B  ●───────●───────●     B  ──●───────●──────●
 *
 * The offsets form a system of difference constraints, which is solved with Bellman-Ford: B's clock
 * is set forward until the fastest message from A takes no time. If the adjustments never converge,
 * the clocks drift and no constant offsets exist. The times then stay unchanged.
 */
import { formatTime, type Micros } from '../../../base/time.ts';
import { formatLocation } from '../../../trace/locations.ts';
import type { Log } from './log.ts';
import type { Notices } from '../notices.ts';

export function correctClockSkew({ events, causes, times }: Log, notices: Notices): void {
  const nodes = events.map(({ node }) => String(node ?? ''));
  const isEarly = (event: number) => {
    const cause = causes[event] ?? -1;
    return cause >= 0 && nodes[cause] !== nodes[event] && times[event]! < times[cause]!;
  };
  if (!events.some((_, event) => isEarly(event))) return;
  const offsets = solveOffsets(findMinLatencies({ causes, times }, nodes));
  if (offsets === null) return;
  nodes.forEach((node, event) => {
    times[event] = times[event]! + (offsets.get(node) ?? 0);
  });
  const worst = [...offsets].filter(([, by]) => by > 0).sort(([, a], [, b]) => b - a);
  const reported = worst
    .slice(0, MAX_REPORTED)
    .map(([node, by]) => `${node}’s by ${formatTime(by)}`);
  const more = worst.length > reported.length ? `, and ${worst.length - reported.length} more` : '';
  notices.add(
    'Messages arrive before they were sent, so clocks were set forward: ' +
      `${reported.join(', ')}${more}.`,
  );
}

const MAX_REPORTED = 3;

interface Link {
  readonly from: string;
  readonly to: string;
  /** Minimum time from a cause on `from` to its effect on `to`. A negative value means skew. */
  minLatency: Micros;
}

function findMinLatencies(
  { causes, times }: Pick<Log, 'causes' | 'times'>,
  nodes: readonly string[],
) {
  const links = new Map<string, Link>();
  causes.forEach((cause, event) => {
    const from = nodes[cause] ?? '';
    const to = nodes[event] ?? '';
    if (from === to || from === '' || to === '') return;
    const latency = times[event]! - times[cause]!;
    const key = formatLocation(from, to);
    const link = links.get(key);
    if (!link) links.set(key, { from, to, minLatency: latency });
    else if (latency < link.minLatency) link.minLatency = latency;
  });
  return [...links.values()];
}

/** Returns each node's clock offset, or null if there is no solution. */
function solveOffsets(links: readonly Link[]): ReadonlyMap<string, Micros> | null {
  const offsets = new Map<string, Micros>();
  const getOffset = (node: string) => offsets.get(node) ?? 0;
  const nodes = new Set(links.flatMap(({ from, to }) => [from, to]));
  for (let round = 0; round <= nodes.size; round++) {
    let isSettled = true;
    for (const { from, to, minLatency } of links) {
      const required = getOffset(from) - minLatency;
      if (getOffset(to) >= required) continue;
      offsets.set(to, required);
      isSettled = false;
    }
    if (isSettled) return offsets;
  }
  return null;
}
