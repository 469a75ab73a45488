/** The figure of each open run. It is planned once, when it is first needed. */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { LocatedBeat } from '../../../sim-core/run/display/display-run.ts';
import type { Spans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { setStoryPlan } from '../axis/elastic-axis.ts';
import { isMarked, type DisplayVerdict } from '../text/tone.ts';
import { getTraceIndex } from '../trace-index/trace-index.ts';
import { findReading } from './final-values.ts';
import { findKeyMessages } from './key-messages.ts';
import { planFigure, type Figure } from './plan.ts';
import { listSteps } from './steps.ts';
import { selectOverview, toSends } from './fold/overview.ts';
import { getFolding } from './fold/rule.ts';
import { findRaceMargin } from './race-margin.ts';
import { listUnusedLanes } from './unused-lanes.ts';

/** The parts of a run that determine its figure. */
export interface FigureSource {
  readonly trace: Trace;
  readonly spans: Spans;
  readonly beats: readonly LocatedBeat[];
  /** Most severe first. */
  readonly verdicts: readonly DisplayVerdict[];
  readonly isLive?: boolean;
  readonly hiddenEvents?: readonly number[];
  /** True if the lesson's race did not occur, so that the story may end before the outcome. */
  readonly lacksRace?: boolean;
}

const figures = new WeakMap<Trace, () => Figure | null>();

/** Returns null if the run has no figure. */
export function getFigure(trace: Trace): Figure | null {
  return figures.get(trace)?.() ?? null;
}

/** Gives a run its figure and its Elastic axis. */
export function attachFigure(run: FigureSource, options: DiagramOptions | null): void {
  const { trace, spans, lacksRace } = run;
  setFigure(trace, () => {
    const steps = listSteps(run);
    const events = [...listEvidence(run), ...(run.hiddenEvents ?? [])];
    const reading = findReading(trace, run.verdicts);
    const race = findRaceMargin(run);
    const traceIndex = getTraceIndex(trace, spans);
    const figure = planFigure(traceIndex, { steps, events, reading, race, options, lacksRace });
    if (!figure) return null;
    const { window, near, faint } = figure;
    const drawn = [...steps.map(({ event }) => event), ...events, ...near, ...faint];
    const unused = listUnusedLanes(traceIndex, { window, events: drawn, options });
    const partitions = spans.partitions.filter(({ started }) => trace.at(started) <= window.until);
    return { ...figure, unused, partitions };
  });
}

/** A question's share of a full-size diagram. */
const QUESTION_ROOM = 0.7;

/**
 * Gives a truncated run the axis of the whole run, so that the rest continues the same figure.
 * Its figure has no steps, and its key messages depend only on what has happened, because the whole
 * run's would point at the answer.
 */
export function shareFigure(
  truncated: FigureSource,
  whole: Trace,
  options: DiagramOptions | null,
): void {
  const { trace, spans, beats } = truncated;
  setFigure(trace, () => {
    const figure = getFigure(whole);
    if (!figure) return null;
    const traceIndex = getTraceIndex(trace, spans);
    const named = beats
      .flatMap(({ messages = [] }) => messages)
      .filter((one) => one < trace.length);
    const events = [...beats.map(({ event }) => event), ...named, trace.length - 1];
    const known = events.flatMap((event) => findKeyMessages(traceIndex, event));
    const { messages, isRoutine } = getFolding(traceIndex, options);
    const inFlight = messages.filter((one) => one.span.until < 0 && !isRoutine(one));
    const key = new Set([...known.map(({ sent }) => sent), ...toSends(inFlight)]);
    // A question may come before the whole run's figure starts.
    const from = Math.min(
      figure.window.from,
      trace.ends,
      ...[...key].map((sent) => trace.at(sent)),
    );
    const window = { from, until: trace.ends };
    const { near, faint } = selectOverview(traceIndex, options, { window, key }, QUESTION_ROOM);
    const { final: _, race: __, unused: ___, ...axis } = figure;
    return { ...axis, steps: [], key, near, faint, partitions: spans.partitions };
  });
}

export function setFigure(trace: Trace, plan: () => Figure | null): void {
  let figure: Figure | null | undefined;
  const get = (): Figure | null => (figure === undefined ? (figure = plan()) : figure);
  figures.set(trace, get);
  setStoryPlan(trace, get);
}

/** Returns what a figure must show besides its steps: the witness, the edits and the race. */
export function listEvidence(run: FigureSource): readonly number[] {
  const evidence = [...findWitness(run), ...findEdits(run)];
  const race = findRaceMargin(run);
  const arrivals = race ? [race.first, race.second] : [];
  if (!run.isLive) return [...evidence, ...arrivals];
  // The story of a live run leaves out its early actions, and so does its figure.
  const told = run.beats.map(({ event }) => event).filter((event) => event >= 0);
  return evidence
    .filter((event) => Math.min(...told) <= event && event <= Math.max(...told))
    .concat(arrivals);
}

/** Maximum number of witness events, and of edits, that a figure must show. The last are kept. */
const MAX_EVENTS = 60;

function findWitness({ verdicts: [verdict] }: FigureSource): readonly number[] {
  const isShown = verdict !== undefined && verdict.tone !== 'holds' && isMarked(verdict);
  return isShown ? verdict.witness.slice(-MAX_EVENTS) : [];
}

/** Returns the events at which the user dropped, delayed or duplicated a message. */
function findEdits({ trace, spans }: FigureSource): readonly number[] {
  const edits: number[] = [];
  for (const { sent, from, until, why, delays } of spans.messages) {
    if (why === 'you') edits.push(until);
    if (from !== sent && trace.why(from) === 'you') edits.push(from);
    for (const delay of delays) if (trace.why(delay) === 'you') edits.push(delay);
  }
  return edits.slice(-MAX_EVENTS);
}
