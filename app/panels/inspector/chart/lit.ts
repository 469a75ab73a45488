/**
 * Highlights in a part's state machine at an event: the active states, the previous states and the
 * transitions taken.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { StepTaken } from '../../../../sim-core/run/charts.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { handlingOf } from '../../../survey/changes.ts';
import type { ChartScene, PlacedArrow, PlacedBox, Rectangle } from './graph.ts';
import { HEAD, LETTER, LINE, linesOf } from './graph.ts';
import { READABLE, type ViewportSize, type Viewport } from './viewport.ts';

export interface Lit {
  /** Paths of the active states and of the previously active states. */
  readonly live: ReadonlySet<string>;
  readonly left: ReadonlySet<string>;
  /** Indices of the transitions taken. */
  readonly ran: ReadonlySet<number>;
  /** The event at which they were taken. The animation restarts when it changes. */
  readonly event: number;
}

/** @param steps the transitions that the node took, if they have been loaded */
export function litAt(trace: Trace, event: number, part: string, steps: readonly StepTaken[]): Lit {
  const lane = trace.lane(event);
  const { first, last } = handlingOf(trace, event);
  const valueAt = (at: number) =>
    at < 0 ? null : trace.stateAt(lane, at)?.parts.find(({ name }) => name === part)?.value;
  const mine = steps.filter(({ step }) => trace.event(step).part === part);
  const turns = mine.flatMap(({ microsteps }) => microsteps.flatMap((one) => one.transitions));
  return {
    live: new Set(pathsOf(valueAt(last) ?? null)),
    left: new Set(pathsOf(valueAt(first - 1) ?? null)),
    ran: new Set(turns),
    event: last,
  };
}

/**
 * For `{ serving: { busy: 'reading' } }`, returns serving, serving.busy and serving.busy.reading.
 */
export function pathsOf(value: Json): readonly string[] {
  if (value === null) return [];
  if (typeof value !== 'object') return [String(value)];
  return Object.entries(value).flatMap(([state, within]) => [
    state,
    ...pathsOf(within as Json).map((path) => `${state}.${path}`),
  ]);
}

export function hasRun({ arrow }: PlacedArrow, { ran }: Lit): boolean {
  return arrow?.labels.some(({ turns }) => turns.some((turn) => ran.has(turn))) ?? false;
}

/**
 * Returns the point to centre on. Shows both the innermost active state and the transitions taken
 * if they fit. Otherwise shows the state, or the transitions if they were all internal.
 */
export function middleOfEvents(
  scene: ChartScene,
  lit: Lit,
  window: ViewportSize,
): Viewport['middle'] {
  const { boxes, arrows, width, height } = scene;
  const state = boxes.findLast(({ box }) => lit.live.has(box.path));
  if (!state) return { x: width / 2, y: height / 2 };
  const labels = arrows.flatMap((arrow) => (arrow.label && hasRun(arrow, lit) ? arrow.label : []));
  const rows = boxes.flatMap((placed) => rowsThatRan(placed, lit));
  const all = around([state, ...labels, ...rows]);
  const hasRoom = all.width * READABLE < window.width && all.height * READABLE < window.height;
  const stayed = labels.length === 0 && rows.length > 0;
  const { x, y, width: across, height: down } = hasRoom ? all : stayed ? around(rows) : state;
  return { x: x + across / 2, y: y + down / 2 };
}

function rowsThatRan({ box: { rows }, x, y }: PlacedBox, { ran }: Lit): readonly Rectangle[] {
  return linesOf(rows).flatMap(({ words, label }, line) =>
    rows[label]?.turns.some((turn) => ran.has(turn))
      ? [{ x, y: y + HEAD + line * LINE, width: words.length * LETTER, height: LINE }]
      : [],
  );
}

function around(rectangles: readonly Rectangle[]): Rectangle {
  const x = Math.min(...rectangles.map((one) => one.x));
  const y = Math.min(...rectangles.map((one) => one.y));
  const right = Math.max(...rectangles.map((one) => one.x + one.width));
  const bottom = Math.max(...rectangles.map((one) => one.y + one.height));
  return { x, y, width: right - x, height: bottom - y };
}
