/**
 * Contradictions between a laid-out figure and its run. The checks read the trace and the texts on
 * the screen, and not the choices by which the figure was made.
 */
import type { Box } from '../../../../app/model/canvas/geometry.ts';
import { getLabelsOfMessage } from '../../../../app/model/figure/message-labels.ts';
import { getDiagramSettings } from '../../../../app/model/run/diagram-settings.ts';
import type { OpenRun } from '../../../../app/model/run/open-run.ts';
import { explainNoRace } from '../../../../app/model/run/race.ts';
import { getLaneValues } from '../../../../app/model/trace-index/lane-values.ts';
import { getTraceIndex } from '../../../../app/model/trace-index/trace-index.ts';
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import { findHandledDelivery, isInWindow } from '../causes.ts';
import type { Diagram } from '../painting.ts';
import { listWitness } from '../required-events.ts';

/** Returns the counts on the arrows, and in the line about folding, that are not the run's. */
export function listWrongCounts({ trace, spans }: OpenRun, { scene }: Diagram): string[] {
  const { from, until } = scene.plot.visible;
  const drawn = new Set(scene.arrows.map(({ message }) => spans.messages[message]));
  const inView = spans.messages.filter((span) => {
    return (
      trace.at(span.sent) <= until && trace.at(span.until < 0 ? span.sent : span.until) >= from
    );
  });
  const countLost = (some: readonly MessageSpan[]): number =>
    some.filter(({ fate }) => fate === 'lost').length;
  const wrong: string[] = [];
  const check = (text: string, pattern: RegExp, ...counts: readonly number[]): void => {
    const shown = pattern.exec(text.replace(/(?<=\d),(?=\d)/g, ''))?.slice(1);
    if (shown && shown.join() !== counts.join()) wrong.push(`“${text}”: the run has ${counts}`);
  };
  // The line also counts the calls between threads that have lanes.
  if (scene.plot.rows.every(({ strand }) => strand === null)) {
    const folded = inView.filter((span) => !drawn.has(span));
    const line = /messages? folded/.test(scene.leftOut) ? scene.leftOut : '0 messages folded';
    check(line, /(\d+) messages? folded/, folded.length);
    check(line, /folded \((\d+) lost\)/, countLost(folded));
  }
  for (const { sent, message, label, repeats } of scene.arrows) {
    if (!label || !repeats || message < 0) continue;
    const id = trace.requestNumber(sent);
    const getText = (one: number) => getLabelsOfMessage(trace, one).texts.at(-1);
    const isAlike = (span: MessageSpan): boolean =>
      span.copy === 0 &&
      trace.lane(span.sent) === trace.lane(sent) &&
      getText(span.sent) === getText(sent);
    const sends = inView.filter((span) => {
      return isAlike(span) && trace.peerLane(span.sent) === trace.peerLane(sent);
    });
    // A request's count is of its own tries, if it has any.
    const tries = sends.filter((span) => id > 0 && trace.requestNumber(span.sent) === id);
    const counted = tries.length > 1 ? tries : sends;
    const text = label.text.replace('twice', '2 times');
    for (const pattern of [/(\d+) times$/, /×(\d+)$/, /(\d+) in all$/]) {
      check(text, pattern, counted.length);
    }
    check(text, /(\d+) of (\d+) lost$/, countLost(counted), counted.length);
    const all = spans.messages.filter((span) => {
      return isAlike(span) && trace.requestNumber(span.sent) === id && trace.at(span.sent) <= until;
    });
    check(text, /try (\d+) of (\d+)$/, all.findIndex((one) => one.sent === sent) + 1, all.length);
  }
  return wrong;
}

/** Two tips that are closer would overlap. */
const TIP_WIDTH = 8;

/** Returns the drawn values, roles and results whose message has no arrow, bar or arrow's tip. */
export function listUncausedChanges(run: OpenRun, diagram: Diagram): string[] {
  const { trace, spans } = run;
  const { held, bands, bars, arrows, waits, arrivals, plot } = diagram.scene;
  const traceIndex = getTraceIndex(trace, spans);
  const listDrawn = (intervals: readonly { step: number }[], boxes: readonly Box[]): number[] =>
    intervals
      .map(({ step }) => step)
      .filter((step) => {
        const y = plot.rowOf(step)?.y ?? -1;
        return boxes.some(({ left, top, bottom }) => {
          return Math.abs(left - plot.xOf(step)) < 0.01 && top < y && y < bottom;
        });
      });
  const changes = [
    ...listDrawn(getLaneValues(traceIndex, getDiagramSettings(run)).stays, held),
    ...listDrawn(traceIndex.states, bands),
    ...bars.flatMap(({ begun, ended }) => [begun, ended]),
  ];
  const isAt = (mark: number, cause: number, reach: number): boolean =>
    mark >= 0 &&
    trace.lane(mark) === trace.lane(cause) &&
    Math.abs(plot.xOf(mark) - plot.xOf(cause)) <= reach;
  const isMarked = (cause: number): boolean =>
    [...arrows, ...waits].some(({ until }) => isAt(until, cause, 0)) ||
    arrivals.some(({ event }) => isAt(event, cause, TIP_WIDTH));
  return changes
    .filter((event) => event >= 0 && isInWindow(diagram, event))
    .map((event) => findHandledDelivery(trace, event))
    .filter((cause) => cause >= 0 && isInWindow(diagram, cause) && !isMarked(cause))
    .map((cause) => `${trace.event(cause).node} changes on ${trace.type(cause)}, event ${cause}`);
}

/** Returns the lanes and events that the story or a violation names, and the figure lacks. */
export function listMissingSubjects(run: OpenRun, diagram: Diagram): string[] {
  const { trace, beats, verdicts } = run;
  const { plot, steps } = diagram.scene;
  const told = beats.filter(({ event }) => event >= 0);
  const violation = verdicts.find(({ tone }) => tone === 'violated');
  const texts = [
    ...told.flatMap(({ text, label = '' }) => [text, label]),
    // An edited story is about its edits.
    run.spec.interventions.length === 0 ? run.lesson.question : '',
    explainNoRace(run) ?? '',
    violation?.sentence ?? '',
  ];
  // At the start of a sentence, “A” may be the article.
  const words = texts
    .join('. ')
    .replace(/(?<=^|[.:?] )A (?=\p{Ll})/gu, '')
    .split(/[^\w-]+/);
  const folded = trace.nodes.filter(({ name }, lane) => {
    return words.includes(name) && !plot.rows.some((row) => row.lane === lane && !row.folded);
  });
  const events = [
    ...told.flatMap(({ event, messages = [] }) => [event, ...messages]),
    ...listWitness(trace, verdicts).map(({ event }) => event),
  ];
  return [
    ...folded.map(({ name }) => `lane ${name}`),
    ...events.filter((event) => !isInWindow(diagram, event)).map((event) => `event ${event}`),
    ...(steps.length < told.length ? [`${told.length - steps.length} discs`] : []),
  ];
}
