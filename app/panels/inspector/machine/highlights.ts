/**
 * Highlights in a part's state machine at an event: the active states, the previous states and the
 * transitions taken.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { ExplainedStep } from '../../../../sim-core/run/inspect-machines.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { findInputRange } from '../../../model/trace-index/changes.ts';
import type { MachineScene, PlacedArrow, PlacedBox, Rectangle } from './graph.ts';
import { HEAD, CHAR_WIDTH, LINE, wrapLabels } from './graph.ts';
import { READABLE_SCALE, type ViewportSize, type Viewport } from './viewport.ts';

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

/** @param steps the transitions that the node took, if they have been loaded */
export function getHighlights(
  trace: Trace,
  event: number,
  part: string,
  steps: readonly ExplainedStep[],
): Highlights {
  const lane = trace.lane(event);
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
 * Returns the point to centre on. Shows both the innermost active state and the transitions taken
 * if they fit. Otherwise shows the state, or the transitions if they were all internal.
 */
export function findFocus(
  scene: MachineScene,
  lit: Highlights,
  window: ViewportSize,
): Viewport['middle'] {
  const { boxes, arrows, width, height } = scene;
  const state = boxes.findLast(({ box }) => lit.live.has(box.path));
  if (!state) return { x: width / 2, y: height / 2 };
  const labels = arrows.flatMap((arrow) => (arrow.label && hasRun(arrow, lit) ? arrow.label : []));
  const rows = boxes.flatMap((placed) => findTakenRows(placed, lit));
  const bounds = boundingBox([state, ...labels, ...rows]);
  const hasRoom =
    bounds.width * READABLE_SCALE < window.width && bounds.height * READABLE_SCALE < window.height;
  const stayed = labels.length === 0 && rows.length > 0;
  const {
    x,
    y,
    width: across,
    height: down,
  } = hasRoom ? bounds : stayed ? boundingBox(rows) : state;
  return { x: x + across / 2, y: y + down / 2 };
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
