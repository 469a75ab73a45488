/** The nodes of a recording: those that its file lists, or those that its events name. */
import { nearest } from '../../base/nearest.ts';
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
    if (lanes.has(lane.name)) return wrong(`${where}: ${quoted(lane.name)} is there twice.`);
    lanes.set(lane.name, lane);
  }
  const unlisted = nameLanes(lanes, events, listed === undefined);
  if (unlisted) return wrong(`${placeOf(unlisted.event)}: ${notListed(unlisted.name, lanes)}`);
  if (lanes.size > MOST_NODES) {
    return wrong(`There are ${lanes.size} nodes; a recording has at most ${MOST_NODES}.`);
  }
  return ok([...lanes.values()].map(({ partsSeen, ...lane }) => withParts(lane, partsSeen)));
}

interface Lane extends NodeInfo {
  /** What its events name; null where the file lists its parts. */
  readonly partsSeen: Set<string> | null;
}

/** A lane, or what is wrong with it. */
function laneOf(node: Json, onUnknownField: OnUnknownField): Lane | string {
  const fields = normalize(LANE, typeof node === 'object' ? node : { name: node });
  const problem = problemWith(LANE, fields, onUnknownField);
  if (problem !== null) return problem;
  // Each is of its kind now.
  const { name, group = '', parts, threads } = fields as unknown as Partial<NodeInfo>;
  if (threads && threads.length !== (parts ?? []).length) {
    return wrongKind('threads', 'a thread for each of the “parts”', threads as Json);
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

/** Adds the nodes that events name, or returns the first that is not listed. */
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
    // Instances are called `part#key`.
    const [known = ''] = typeof part === 'string' ? part.split('#') : [];
    if (known !== '') lanes.get(node as string)?.partsSeen?.add(known);
  }
  return null;
}

function withParts(lane: NodeInfo, seen: ReadonlySet<string> | null): NodeInfo {
  return seen ? { ...lane, parts: [...seen], threads: [...seen].map(() => '') } : lane;
}

function notListed(name: string, lanes: ReadonlyMap<string, unknown>): string {
  const near = nearest(name, [...lanes.keys()]);
  const hint = near === null ? '' : `; did you mean “${near}”?`;
  return `the “nodes” of the recording have no ${quoted(name)}${hint || '.'}`;
}
