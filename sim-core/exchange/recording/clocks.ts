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
import { timeWords, type Micros } from '../../base/time.ts';
import { formatPlace } from '../../trace/places.ts';
import type { Log } from './log.ts';
import type { Notices } from './notices.ts';

export function settleClocks({ events, causes, times }: Log, notices: Notices): void {
  const nodes = events.map(({ node }) => String(node ?? ''));
  const isEarly = (event: number) => {
    const cause = causes[event] ?? -1;
    return cause >= 0 && nodes[cause] !== nodes[event] && times[event]! < times[cause]!;
  };
  if (!events.some((_, event) => isEarly(event))) return;
  const behind = howFarBehind(quickestLinks({ causes, times }, nodes));
  if (behind === null) return;
  nodes.forEach((node, event) => {
    times[event] = times[event]! + (behind.get(node) ?? 0);
  });
  const worst = [...behind].filter(([, by]) => by > 0).sort(([, a], [, b]) => b - a);
  const told = worst.slice(0, MOST_TOLD).map(([node, by]) => `${node}’s by ${timeWords(by)}`);
  const more = worst.length > told.length ? `, and ${worst.length - told.length} more` : '';
  notices.add(
    `Messages arrive before they were sent, so clocks were set forward: ${told.join(', ')}${more}.`,
  );
}

const MOST_TOLD = 3;

interface Link {
  readonly from: string;
  readonly to: string;
  /** Minimum time from a cause on `from` to its effect on `to`. A negative value means skew. */
  minLatency: Micros;
}

function quickestLinks({ causes, times }: Pick<Log, 'causes' | 'times'>, nodes: readonly string[]) {
  const links = new Map<string, Link>();
  causes.forEach((cause, event) => {
    const [from, to] = [nodes[cause] ?? '', nodes[event] ?? ''];
    if (from === to || from === '' || to === '') return;
    const took = times[event]! - times[cause]!;
    const key = formatPlace(from, to);
    const link = links.get(key);
    if (!link) links.set(key, { from, to, minLatency: took });
    else if (took < link.minLatency) link.minLatency = took;
  });
  return [...links.values()];
}

/** Returns each node's clock offset, or null if there is no solution. */
function howFarBehind(links: readonly Link[]): ReadonlyMap<string, Micros> | null {
  const behind = new Map<string, Micros>();
  const of = (node: string) => behind.get(node) ?? 0;
  const nodes = new Set(links.flatMap(({ from, to }) => [from, to]));
  for (let round = 0; round <= nodes.size; round++) {
    let isSettled = true;
    for (const { from, to, minLatency } of links) {
      const least = of(from) - minLatency;
      if (of(to) >= least) continue;
      behind.set(to, least);
      isSettled = false;
    }
    if (isSettled) return behind;
  }
  return null;
}
