/** Nodes of a recording, taken from the file's `nodes` list or else from its events. */
import { suggest } from '../../base/nearest.ts';
import { quoted } from '../../base/quoted.ts';
import { ok, wrong, type Result } from '../../base/result.ts';
import type { Json } from '../../base/json.ts';
import type { NodeInfo } from '../../trace/columns.ts';
import type { Fields } from '../../base/fields.ts';
import { problemWith, wrongKind, type OnUnknownField } from './check.ts';
import { normalize } from './normalize.ts';
import type { Notices } from './notices.ts';
import type { PlaceOf } from './read-events.ts';
import { MOST_NODES } from './recording.ts';
import { LANE } from './shapes.ts';

export function lanesOf(
  listed: readonly Json[] | undefined,
  events: readonly Fields[],
  placeOf: PlaceOf,
  notices: Notices,
): Result<readonly NodeInfo[]> {
  const lanes = new Map<string, Lane>();
  for (const [place, node] of (listed ?? []).entries()) {
    const where = `Node ${place}`;
    const lane = laneOf(node, (field) => notices.ignore(where, field));
    if (typeof lane === 'string') return wrong(`${where}: ${lane}`);
    if (lanes.has(lane.name)) return wrong(`${where}: ${quoted(lane.name)} is listed twice.`);
    lanes.set(lane.name, lane);
  }
  const unlisted = nameLanes(lanes, events, listed === undefined);
  if (unlisted) return wrong(`${placeOf(unlisted.event)}: ${notListed(unlisted.name, lanes)}`);
  if (lanes.size > MOST_NODES) {
    return wrong(`This recording has ${lanes.size} nodes. The limit is ${MOST_NODES}.`);
  }
  return ok([...lanes.values()].map(({ partsSeen, ...lane }) => withParts(lane, partsSeen)));
}

interface Lane extends NodeInfo {
  /** Parts named by the node's events, or null if the file lists its parts. */
  readonly partsSeen: Set<string> | null;
}

/** Returns a lane, or an error message. */
function laneOf(node: Json, onUnknownField: OnUnknownField): Lane | string {
  const fields = normalize(LANE, typeof node === 'object' ? node : { name: node });
  const problem = problemWith(LANE, fields, onUnknownField);
  if (problem !== null) return problem;
  // The fields have been validated.
  const { name, group = '', parts, threads } = fields as unknown as Partial<NodeInfo>;
  if (threads && threads.length !== (parts ?? []).length) {
    return wrongKind('threads', 'a list with one thread for each of the “parts”', threads as Json);
  }
  const own = { name: name ?? '', group, parts: parts ?? [] };
  return {
    ...own,
    threads: threads ?? own.parts.map(() => ''),
    partsSeen: parts ? null : new Set(),
  };
}

interface Named {
  readonly event: number;
  readonly name: string;
}

/**
 * Adds the nodes that events name. If `mayAdd` is false, returns the first unlisted node instead.
 */
function nameLanes(
  lanes: Map<string, Lane>,
  events: readonly Fields[],
  mayAdd: boolean,
): Named | null {
  for (const [event, { node, peer, part }] of events.entries()) {
    for (const name of [node, peer]) {
      if (typeof name !== 'string' || lanes.has(name)) continue;
      if (!mayAdd) return { event, name };
      lanes.set(name, { name, group: '', parts: [], threads: [], partsSeen: new Set() });
    }
    // Instances are named `part#key`.
    const [known = ''] = typeof part === 'string' ? part.split('#') : [];
    if (known !== '') lanes.get(node as string)?.partsSeen?.add(known);
  }
  return null;
}

function withParts(lane: NodeInfo, seen: ReadonlySet<string> | null): NodeInfo {
  return seen ? { ...lane, parts: [...seen], threads: [...seen].map(() => '') } : lane;
}

function notListed(name: string, lanes: ReadonlyMap<string, unknown>): string {
  return `${quoted(name)} is not listed in “nodes”. ${suggest(name, [...lanes.keys()])}`.trimEnd();
}
