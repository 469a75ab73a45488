/**
 * Context for faults. A story that tells a crash, a pause or a partition also tells its end, if a
 * later step would otherwise contradict it. A story that tells the end also tells the start.
 */
import { formatTime } from '../../base/time.ts';
import type { Trace } from '../../trace/trace.ts';
import { toBeat, toClause, type LocatedBeat } from './beat.ts';
import { MAX_STEPS, type StoryDraft } from './draft.ts';
import { describeEvent } from './event-sentences.ts';

const SPANS = [
  { start: 'crash', end: 'restart' },
  { start: 'pause', end: 'resume' },
  { start: 'partition', end: 'heal' },
] as const;

export function addFaultContext(trace: Trace, draft: StoryDraft): void {
  for (const { event } of draft.list()) {
    const span = SPANS.find(({ end }) => end === trace.kind(event));
    const start = span ? findOnLane(trace, event, span.start, -1) : -1;
    const isTold = draft.list().some((beat) => {
      const isSameTime = start >= 0 && trace.at(beat.event) === trace.at(start);
      return isSameTime && trace.lane(beat.event) === trace.lane(start);
    });
    if (start >= 0 && !isTold) draft.offerEvent({ event: start });
  }
  // A verdict or an absence may be at the event of a fault, but only the first beat there tells it.
  const told = draft.list().filter(({ event }, place, all) => all[place - 1]?.event !== event);
  for (const beat of told) tellEnd(trace, draft, beat);
  for (const { event } of draft.list()) {
    const crash = trace.kind(event) === 'restart' ? findOnLane(trace, event, 'crash', 1) : -1;
    const isBeforeLastStep = crash >= 0 && crash < (draft.list().at(-1)?.event ?? -1);
    if (isBeforeLastStep && !draft.hasEvent(crash)) tellFinalCrash(trace, draft, crash);
  }
}

/** A node whose restart is told would otherwise seem to stay up. */
function tellFinalCrash(trace: Trace, draft: StoryDraft, crash: number): void {
  const wording = describeEvent(trace, crash);
  if (!wording || findOnLane(trace, crash, 'restart', 1) >= 0) return;
  draft.offer(toBeat(crash, { ...wording, sentence: `${wording.sentence}, and stays down` }));
}

/** If the story is full, the step of the fault's start tells its end too. */
function tellEnd(trace: Trace, draft: StoryDraft, beat: LocatedBeat): void {
  const span = SPANS.find(({ start }) => start === trace.kind(beat.event));
  const end = span ? findOnLane(trace, beat.event, span.end, 1) : -1;
  if (end < 0 || draft.hasEvent(end)) return;
  const lane = trace.lane(end);
  const isNeeded = draft.list().some(({ event }) => {
    return (
      event > end && (lane < 0 || trace.lane(event) === lane || trace.peerLane(event) === lane)
    );
  });
  const wording = isNeeded ? describeEvent(trace, end) : null;
  if (!wording) return;
  if (draft.length < MAX_STEPS) draft.add(toBeat(end, wording));
  else draft.append(beat, `; ${toClause(wording.sentence)} at ${formatTime(trace.at(end))}`);
}

function findOnLane(trace: Trace, from: number, kind: string, direction: 1 | -1): number {
  for (let event = from + direction; event >= 0 && event < trace.length; event += direction) {
    if (trace.kind(event) === kind && trace.lane(event) === trace.lane(from)) return event;
  }
  return -1;
}
