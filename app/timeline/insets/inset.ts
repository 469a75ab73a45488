/**
 * Insets: small drawings below the lanes. This file selects a run's inset and gives its height, so
 * that the page can reserve the space before the code that draws the inset has loaded.
 */
import type { TraceData } from '../../../sim-core/trace/columns.ts';
import { readDrawing } from '../../../sim-core/trace/drawings.ts';
import { listSteps, type Step } from '../../model/figure/steps.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { hasSpec, type OpenRecording, type OpenRun } from '../../model/run/open-run.ts';
import { countLogs } from '../../model/trace-index/logs/log-parts.ts';

export type Inset = LogsInset | DeadlockInset | GraphInset;

/** The replicated logs at several story steps. */
export interface LogsInset {
  readonly kind: 'logs';
  readonly steps: readonly InsetStep[];
  readonly servers: number;
}

interface InsetStep {
  readonly step: Step;
  readonly caption: string;
  /** Present if the logs are those of the run's other ending, which branches off after `step`. */
  readonly elsewhere?: { readonly trace: TraceData; readonly event: number };
}

/** The wait-for cycle of a deadlock. */
export interface DeadlockInset {
  readonly kind: 'deadlock';
  /** The last event of the verdict's witness. */
  readonly event: number;
}

/** The graph that the protocol draws. */
export interface GraphInset {
  readonly kind: 'graph';
  /** The events that draw a vertex or an edge. */
  readonly events: readonly number[];
}

/** In CSS pixels. */
export const GRAPH_HEIGHT = 168;

/** Sizes of a log grid in CSS pixels. `key` is one line of the key below the grids. */
export const GRID = { margin: 8, minWidth: 130, head: 27, row: 19, caption: 40, key: 20 } as const;

/** Below this width, captions and keys take more lines. In CSS pixels. */
const NARROW = { inset: 640, grid: 200 } as const;

const cache = new WeakMap<OpenRecording, Inset | null>();

/** An inset gives away the outcome, so show it only where verdicts are shown. */
export function getInset(run: OpenRecording): Inset | null {
  return memoize(cache, run, () => findLogSteps(run) ?? findGraph(run) ?? findDeadlock(run));
}

export function getInsetHeight(inset: Inset, width: number): number {
  if (inset.kind === 'graph') return GRAPH_HEIGHT;
  if (inset.kind === 'deadlock') return isNarrow(width) ? 164 : 116;
  const { lines, height } = tileGrids(inset, width);
  return lines * height + GRID.key * (isNarrow(width) ? 2 : 1);
}

export function isNarrow(width: number): boolean {
  return width < NARROW.inset;
}

export interface GridTiling {
  readonly perLine: number;
  readonly lines: number;
  /** Size of one grid with its caption. */
  readonly width: number;
  readonly height: number;
}

export function tileGrids({ steps, servers }: LogsInset, insetWidth: number): GridTiling {
  const room = insetWidth - 2 * GRID.margin;
  const lines = Math.ceil(steps.length / Math.max(1, Math.floor(room / GRID.minWidth)));
  const perLine = Math.ceil(steps.length / lines);
  const width = Math.min(260, Math.floor(room / perLine));
  const caption = GRID.caption + (width < NARROW.grid ? 32 : 0);
  return { perLine, lines, width, height: GRID.head + servers * GRID.row + caption };
}

function findLogSteps(run: OpenRecording): LogsInset | null {
  if (!hasSpec(run)) return null;
  const chosen = run.lesson.picture?.logs ?? [];
  const steps = listSteps(run).flatMap((step) => {
    // A caption is true only where the lesson's own sentence is.
    const written = run.variant.story[step.authored ?? -1]?.text;
    const caption = chosen.find((one) => one.step.text === written)?.caption;
    return caption === undefined ? [] : { step, caption };
  });
  if (steps.length === 0) return null;
  return { kind: 'logs', steps: addOtherEnding(run, steps), servers: countLogs(run.trace) };
}

/** Adds the logs that only the variant's alternative has, in the order of the lesson's list. */
function addOtherEnding(run: OpenRun, own: readonly InsetStep[]): readonly InsetStep[] {
  const { lesson, variant, alternative } = run;
  const story = lesson.variants.find(({ id }) => id === variant.alternative)?.story;
  if (!alternative || !story) return own;
  const steps: InsetStep[] = [];
  let branch: Step | undefined;
  for (const { step: beat, caption } of lesson.picture?.logs ?? []) {
    const event = alternative.events[story.findIndex(({ text }) => text === beat.text)] ?? -1;
    const mine = own.find(({ step }) => variant.story[step.authored ?? -1]?.text === beat.text);
    if (mine && event >= 0) branch = mine.step;
    const elsewhere = { trace: alternative.trace, event };
    if (mine) steps.push(mine);
    else if (branch && event >= 0) steps.push({ step: branch, caption, elsewhere });
  }
  return steps;
}

function findGraph({ trace }: OpenRecording): GraphInset | null {
  const events: number[] = [];
  for (let event = 0; event < trace.length; event += 1) {
    if (trace.kind(event) !== 'fact' || trace.type(event) !== 'drawn') continue;
    const shape = readDrawing(trace.event(event))?.shape;
    if (shape === 'vertex' || shape === 'edge') events.push(event);
  }
  return events.length > 0 ? { kind: 'graph', events } : null;
}

/** The names under which protocols claim that the wait-for graph has no cycle. */
const DEADLOCK_CLAIMS: readonly string[] = ['deadlock', 'waits-for-itself'];

function findDeadlock({ verdicts, trace }: OpenRecording): DeadlockInset | null {
  const event = verdicts
    .find(({ claim, outcome }) => outcome === 'violated' && DEADLOCK_CLAIMS.includes(claim))
    ?.witness.at(-1);
  return event !== undefined && trace.kind(event) === 'fact' ? { kind: 'deadlock', event } : null;
}
