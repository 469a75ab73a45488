/** Descriptions of a wait-for graph. */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import type { ResourceRequest } from '../../../../sim-core/checkers/waiting/wait-for.ts';
import type { WaitsView } from './waits-at.ts';

/** Returns the diagram's title, which summarizes the current moment. */
export function summarizeWaits({ stuck, graph }: WaitsView): string {
  const waiting = new Set(
    [...graph.pendingRequests, ...listPendingCalls(graph)].map(({ by }) => by),
  );
  const [one = '', ...others] = stuck;
  if (stuck.length === 1) return `${one} waits for itself`;
  if (others.length === 1) return `${one} and ${others[0]} wait for each other`;
  if (others.length > 1) return `${formatList(stuck)} wait in a cycle`;
  if (waiting.size === 0) return 'Nothing is blocked';
  return waiting.size === 1 ? `${[...waiting][0]} waits` : `${formatList([...waiting])} wait`;
}

/** Describes each wait, with the fact that started it. Waits in the cycle come first. */
export function describeWaits(waits: WaitsView): readonly { event: number; text: string }[] {
  const { stuck, graph } = waits;
  const requests = graph.pendingRequests.map((request) => {
    return { by: request.by, event: request.event, text: describeRequest(waits, request) };
  });
  const calls = listPendingCalls(graph).map(({ by, of, event }) => {
    return { by, event, text: `${by} waits for a reply from ${of}.` };
  });
  const getRank = ({ by }: { readonly by: string }): number => {
    const place = stuck.indexOf(by);
    return place < 0 ? stuck.length : place;
  };
  return [...requests, ...calls].toSorted((a, b) => getRank(a) - getRank(b) || a.event - b.event);
}

function listPendingCalls(graph: WaitsView['graph']) {
  return graph.currentCalls.filter(({ isDone }) => !isDone);
}

/** Returns "A holds lock1 and waits for lock2, which B holds." */
function describeRequest({ graph }: WaitsView, { by, resource, again }: ResourceRequest): string {
  const holds = graph.currentHolds.filter((hold) => hold.by === by);
  const others = holds.filter((hold) => hold.resource !== resource).map((hold) => hold.resource);
  const has = others.length > 0 ? `holds ${formatList(others)} and ` : '';
  const wants = `${by} ${has}waits for ${resource}${again ? ' again' : ''}`;
  const edges = graph.edgesFrom(by).filter(({ wait }) => 'resource' in wait);
  const resourceEdges = edges.filter(
    ({ wait }) => 'resource' in wait && wait.resource === resource,
  );
  const holders = resourceEdges.filter(({ held }) => held && 'asked' in held).map(({ to }) => to);
  const ahead = resourceEdges.filter(({ held }) => held && !('asked' in held)).map(({ to }) => to);
  if (holders.length > 0) {
    const holderText = holders.includes(by)
      ? 'it already holds'
      : `${formatList(holders)} ${verb(holders)}`;
    return `${wants}, which ${holderText}.`;
  }
  return ahead.length > 0 ? `${wants}, behind ${formatList(ahead)}.` : `${wants}.`;
}

function verb(holders: readonly string[]): string {
  return holders.length === 1 ? 'holds' : 'hold';
}
