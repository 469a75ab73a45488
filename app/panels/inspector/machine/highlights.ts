/**
 * Highlights in a part's state machine at an event: the active states, the previous states and the
 * transitions taken.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { ExplainedStep } from '../../../../sim-core/run/display/inspect-machines.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { isInTransit } from '../../../../sim-core/trace/event.ts';
import { findInputRange } from '../../../model/trace-index/changes.ts';
import type { MachineScene, PlacedArrow, PlacedBox, Rectangle } from './graph.ts';
import { HEAD, CHAR_WIDTH, LINE, wrapLabels } from './graph.ts';

export interface Highlights {
  /** Paths of the active states and of the previously active states. */
  readonly live: ReadonlySet<string>;
  readonly left: ReadonlySet<string>;
  /** Indices of the transitions taken. */
  readonly ran: ReadonlySet<number>;
  /**
   * The event at which the transitions were taken. The animation restarts when this value changes.
   */
  readonly event: number;
}

/** Returns the node's last event up to `until`, or -1 if the node has not started. */
export function findLatestEvent(trace: Trace, lane: number, until: number): number {
  let event = Math.min(until, trace.length - 1);
  while (event >= 0 && (trace.lane(event) !== lane || isInTransit(trace.kind(event)))) event--;
  return event;
}

/** @param steps the transitions that the node took, if they have been loaded */
export function getHighlights(
  trace: Trace,
  event: number,
  part: string,
  steps: readonly ExplainedStep[],
): Highlights {
  const lane = event < 0 ? -1 : trace.lane(event);
  const { first, last } = findInputRange(trace, event);
  const valueAt = (at: number) =>
    at < 0 ? null : trace.stateAt(lane, at)?.parts.find(({ name }) => name === part)?.value;
  const partSteps = steps.filter(({ step }) => trace.event(step).part === part);
  const turns = partSteps.flatMap(({ microsteps }) => microsteps.flatMap((one) => one.transitions));
  return {
    live: new Set(listPaths(valueAt(last) ?? null)),
    left: new Set(listPaths(valueAt(first - 1) ?? null)),
    ran: new Set(turns),
    event: last,
  };
}

/**
 * For `{ serving: { busy: 'reading' } }`, returns serving, serving.busy and serving.busy.reading.
 */
export function listPaths(value: Json): readonly string[] {
  if (value === null) return [];
  if (typeof value !== 'object') return [String(value)];
  return Object.entries(value).flatMap(([state, within]) => [
    state,
    ...listPaths(within as Json).map((path) => `${state}.${path}`),
  ]);
}

export function hasRun({ arrow }: PlacedArrow, { ran }: Highlights): boolean {
  return arrow?.labels.some(({ turns }) => turns.some((turn) => ran.has(turn))) ?? false;
}

/**
 * Returns the areas to show, the best first: the innermost active states with the transitions
 * taken, those states alone, and the one that was entered last. Of a state that is too large, the
 * name is shown.
 */
export function listFocusAreas({ boxes, arrows }: MachineScene, lit: Highlights): Rectangle[] {
  const leaves = boxes.filter(({ box }) => lit.live.has(box.path) && box.boxes.length === 0);
  const latest = leaves.findLast(({ box }) => !lit.left.has(box.path)) ?? leaves.at(-1);
  if (!latest) return [];
  const labels = arrows.flatMap((arrow) => (arrow.label && hasRun(arrow, lit) ? arrow.label : []));
  const rows = boxes.flatMap((placed) => findTakenRows(placed, lit));
  const name = { ...latest, width: 0, height: HEAD };
  const states = [[...leaves, ...labels, ...rows], leaves, [latest]];
  return [...states, [name, ...findTakenRows(latest, lit)], [name]].map(boundingBox);
}

function findTakenRows(
  { box: { rows }, x, y }: PlacedBox,
  { ran }: Highlights,
): readonly Rectangle[] {
  return wrapLabels(rows).flatMap(({ words, label }, line) =>
    rows[label]?.turns.some((turn) => ran.has(turn))
      ? [{ x, y: y + HEAD + line * LINE, width: words.length * CHAR_WIDTH, height: LINE }]
      : [],
  );
}

function boundingBox(rectangles: readonly Rectangle[]): Rectangle {
  const x = Math.min(...rectangles.map((one) => one.x));
  const y = Math.min(...rectangles.map((one) => one.y));
  const right = Math.max(...rectangles.map((one) => one.x + one.width));
  const bottom = Math.max(...rectangles.map((one) => one.y + one.height));
  return { x, y, width: right - x, height: bottom - y };
}
