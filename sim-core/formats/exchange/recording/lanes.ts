/** Nodes of a recording, taken from the file's `nodes` list or else from its events. */
import { suggest } from '../../../base/text/nearest.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { ok, err, type Result } from '../../../base/result.ts';
import type { Json } from '../../../base/json.ts';
import type { NodeInfo } from '../../../trace/columns.ts';
import type { Fields } from '../../../base/text/fields.ts';
import { refuseEvent, type FindLine } from '../event-position.ts';
import { checkShape, describeWrongKind, type OnUnknownField } from './check.ts';
import { normalize } from './normalize.ts';
import type { Notices } from '../notices.ts';
import { MAX_NODES } from './recording.ts';
import { LANE } from './shapes.ts';

export function readLanes(
  listed: readonly Json[] | undefined,
  events: readonly Fields[],
  lineOf: FindLine,
  notices: Notices,
): Result<readonly NodeInfo[]> {
  const lanes = new Map<string, Lane>();
  for (const [index, node] of (listed ?? []).entries()) {
    const where = `Node ${index}`;
    const lane = readLane(node, (field) => notices.ignore(where, field));
    if (typeof lane === 'string') return err(`${where}: ${lane}`);
    if (lanes.has(lane.name)) return err(`${where}: ${quoted(lane.name)} is listed twice.`);
    lanes.set(lane.name, lane);
  }
  const unlisted = addNamedLanes(lanes, events, listed === undefined);
  if (unlisted)
    return refuseEvent(unlisted.event, lineOf, describeUnlistedNode(unlisted.name, lanes));
  if (lanes.size > MAX_NODES) {
    return err(`This recording has ${lanes.size} nodes. The limit is ${MAX_NODES}.`);
  }
  return ok([...lanes.values()].map(({ partsSeen, ...lane }) => withParts(lane, partsSeen)));
}

interface Lane extends NodeInfo {
  /** Parts named by the node's events, or null if the file lists its parts. */
  readonly partsSeen: Set<string> | null;
}

/** Returns a lane, or an error message. */
function readLane(node: Json, onUnknownField: OnUnknownField): Lane | string {
  const fields = normalize(LANE, typeof node === 'object' ? node : { name: node });
  const problem = checkShape(LANE, fields, onUnknownField);
  if (problem !== null) return problem;
  // The fields have been validated.
  const { name, group = '', parts, threads } = fields as unknown as Partial<NodeInfo>;
  if (threads && threads.length !== (parts ?? []).length) {
    return describeWrongKind(
      'threads',
      'a list with one thread for each of the “parts”',
      threads as Json,
    );
  }
  const lane = { name: name ?? '', group, parts: parts ?? [] };
  return {
    ...lane,
    threads: threads ?? lane.parts.map(() => ''),
    partsSeen: parts ? null : new Set(),
  };
}

interface NodeReference {
  readonly event: number;
  readonly name: string;
}

/**
 * Adds the nodes that events name. If `mayAdd` is false, returns the first unlisted node instead.
 */
function addNamedLanes(
  lanes: Map<string, Lane>,
  events: readonly Fields[],
  mayAdd: boolean,
): NodeReference | null {
  for (const [event, { node, peer, part }] of events.entries()) {
    for (const name of [node, peer]) {
      if (typeof name !== 'string' || lanes.has(name)) continue;
      if (!mayAdd) return { event, name };
      lanes.set(name, { name, group: '', parts: [], threads: [], partsSeen: new Set() });
    }
    // Instances are named `part#key`.
    const [partName = ''] = typeof part === 'string' ? part.split('#') : [];
    if (partName !== '') lanes.get(node as string)?.partsSeen?.add(partName);
  }
  return null;
}

function withParts(lane: NodeInfo, seen: ReadonlySet<string> | null): NodeInfo {
  return seen ? { ...lane, parts: [...seen], threads: [...seen].map(() => '') } : lane;
}

function describeUnlistedNode(name: string, lanes: ReadonlyMap<string, unknown>): string {
  return `${quoted(name)} is not listed in “nodes”. ${suggest(name, [...lanes.keys()])}`.trimEnd();
}
