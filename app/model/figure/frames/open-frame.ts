/**
 * A frame as the diagram draws it: the run cut off after the frame's last event, with a figure and
 * an Elastic axis of its own. No mark can show the future, because the trace does not have it.
 */
import { cutTrace } from '../../../../sim-core/trace/cut.ts';
import type { Instant } from '../../../../sim-core/base/time.ts';
import type { DiagramOptions } from '../../../../sim-core/lesson/lesson.ts';
import { computeSpans } from '../../../../sim-core/trace/spans.ts';
import { openTrace } from '../../../../sim-core/trace/trace.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import type { Demand } from '../../axis/solve-elastic.ts';
import type { TimeView } from '../../axis/view.ts';
import { hasCommands } from '../../trace-index/logs/log-parts.ts';
import { getTraceIndex, indexPrefix, type TraceIndex } from '../../trace-index/trace-index.ts';
import { spreadInstants, timeArrows } from '../arrows.ts';
import { demandForArrows, demandForDrawings } from '../demands.ts';
import { demandForLaneText, demandForSteps } from '../demands.ts';
import { getFigure, listEvidence, setFigure, type FigureSource } from '../figure.ts';
import { demandForFinalValues, findFinalEvent, findReading } from '../final-values.ts';
import { WIDTH, type Figure } from '../plan.ts';
import { getStorySteps, type Step } from '../steps.ts';
import type { Frame } from './frames.ts';
import { selectMessages, type FrameSubject } from './select-messages.ts';
import { demandForRace, findRaceMargin } from '../race-margin.ts';
import { listLanes } from '../unused-lanes.ts';

export interface OpenFrame extends Omit<FigureSource, 'beats'> {
  readonly view: TimeView;
}

interface FramedRun extends FigureSource {
  readonly lesson?: { readonly picture?: DiagramOptions };
}

/** Pixels before the first event, and after the last for final values and messages in flight. */
const MARGIN_WIDTH = { before: 24, after: 70, afterSend: 170 } as const;
/** The margins take almost no time, so that they hold no other event. In microseconds. */
const MARGIN = { before: 0.75, after: 1 } as const;
/** A frame with more messages than this besides those in flight draws the latter as stubs. */
const MAX_BESIDE_FLIGHT = 3;
/** More messages in flight would cross each other, so all but the key ones are stubs. */
const MAX_FLIGHTS = 4;
const FAINT_WIDTH = 10;
const EXCHANGE_WIDTH = { perArrow: 60, max: 260 } as const;

const cache = new WeakMap<Frame, OpenFrame>();

/** @param from the time at which the window must start, for a frame that shares its axis */
export function openFrame(run: FramedRun, frame: Frame, from?: number): OpenFrame {
  const open = (): OpenFrame => {
    const { past, last } = frame;
    const ends = (run.trace.at(last) + MARGIN.after) as Instant; // A sum of whole microseconds.
    const trace = openTrace({ ...cutTrace(run.trace.data, last + 1), ends });
    const spans = computeSpans(trace);
    const isNew = (event: number): boolean => past < event && event <= last;
    // The frame of a race's second arrival reaches back to the first.
    const race = [findRaceMargin(run)].find((one) => one && isNew(one.second));
    const evidence = listEvidence(run).filter((event) => isNew(event) || event === race?.first);
    const subject = { ...frame, evidence, race, from, options: run.lesson?.picture ?? null };
    const traceIndex = indexPrefix(trace, spans, getTraceIndex(run.trace, run.spans));
    const reading = evidence.find((event) => event === findReading(run.trace, run.verdicts));
    const figure = planFrame(traceIndex, subject, getStorySteps(run), reading);
    // The frames have the overview's folded lanes and partitions, so that lanes stay in place.
    const overview = getFigure(run.trace);
    const ofMessages = listLanes(trace, [...figure.near, ...figure.faint]);
    const unused = overview?.unused?.filter((lane) => !ofMessages.includes(lane)) ?? [];
    setFigure(trace, () => ({ ...figure, unused, partitions: overview?.partitions }));
    const verdicts = run.verdicts.filter(({ claim, witness }) => {
      const told = run.beats.filter((beat) => beat.claim === claim).map(({ event }) => event);
      return witness.length > 0 && [...witness, ...told].every((event) => event <= last);
    });
    return { trace, spans, verdicts, view: figure.window };
  };
  return from === undefined ? memoize(cache, frame, open) : open();
}

function planFrame(
  traceIndex: TraceIndex,
  subject: FrameSubject & Pick<Figure, 'race'>,
  all: readonly Step[],
  reading?: number,
): Figure {
  const { trace } = traceIndex;
  const { past, last, evidence, race, options } = subject;
  const { from, key, front, faint } = selectMessages(traceIndex, subject);
  const spreadTimes = spreadInstants(trace, [...front, ...faint]);
  const getTime = (event: number): number => spreadTimes.get(event) ?? trace.at(event);
  const start = Math.min(from, getTime(trace.lastBefore(from - 1) + 1));
  const story = { from: start, until: getTime(last) };
  const window = { from: Math.max(0, from - MARGIN.before), until: trace.ends };
  const earlier = all
    .filter(({ event, number }) => event <= past && number < (subject.steps[0]?.number ?? Infinity))
    .map(({ label: _, ...step }) => step);
  const steps = [...earlier, ...subject.steps];
  const toSends = (messages: typeof front): Set<number> =>
    new Set(messages.map(({ sent }) => sent));
  const arrows = timeArrows(traceIndex, front, getTime);
  const marked = [...steps.map(({ event }) => event), ...evidence].map(getTime);
  const final = findFinalEvent(trace, story.until, reading);
  const flying = front.filter(({ until }) => until < 0);
  const isSending = flying.length > 0 && front.length - flying.length <= MAX_BESIDE_FLIGHT;
  const after = isSending ? MARGIN_WIDTH.afterSend : MARGIN_WIDTH.after;
  const long = flying.filter((one) => flying.length <= MAX_FLIGHTS || key.includes(one));
  // The final values need the margin, and their stubs name the receivers.
  const inFlight = toSends(isSending && final === undefined ? long : []);
  const demands: Demand[] = [
    ...demandForArrows(
      trace,
      arrows.filter(({ from }) => from < story.until),
      toSends(key),
      story,
    ),
    ...demandForSteps(traceIndex, marked, story),
    ...demandForLaneText(traceIndex, options, story),
    ...demandForDrawings(trace, story),
    ...demandForFinalValues(traceIndex, options, final, getTime),
    ...timeArrows(traceIndex, faint, getTime).map((arrow): Demand => {
      return { from: arrow.from, until: arrow.until, width: FAINT_WIDTH, rank: 'message' };
    }),
    ...demandForRace(race, getTime),
    ...demandForExchange(arrows, story),
    { from: window.from, until: story.from, width: MARGIN_WIDTH.before, rank: 'margin' },
    { from: story.until, until: window.until, width: after, rank: 'margin' },
  ];
  return {
    steps,
    key: toSends(key),
    near: toSends(front),
    faint: toSends(faint),
    isCrowded: false,
    // The lanes stay in place from frame to frame.
    links: [],
    frame: { inFlight, past, evidence },
    demands,
    window,
    width: hasCommands(trace) ? WIDTH.withLogs : WIDTH.plain,
    spreadTimes,
    final,
    race,
  };
}

/** The messages get most of the spare width, which would otherwise go to the wait before them. */
function demandForExchange(arrows: readonly TimeView[], story: TimeView): Demand[] {
  if (arrows.length === 0) return [];
  const from = Math.max(story.from, Math.min(...arrows.map((arrow) => arrow.from)));
  const until = Math.min(story.until, Math.max(...arrows.map((arrow) => arrow.until)));
  const width = Math.min(EXCHANGE_WIDTH.max, EXCHANGE_WIDTH.perArrow * arrows.length);
  return [{ from, until, width, rank: 'message' }];
}
