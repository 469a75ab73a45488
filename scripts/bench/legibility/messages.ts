/**
 * The messages that a reader must be able to follow. They depend only on the run, and not on the
 * diagram's own choice, so a diagram gains nothing by hiding a message.
 */
import type { OpenRun } from '../../../app/model/run/open-run.ts';
import { isMarked } from '../../../app/model/text/tone.ts';
import { getTraceIndex, type TraceIndex } from '../../../app/model/trace-index/trace-index.ts';

/** Messages are indices into `spans.messages`. */
export interface RequiredMessages {
  /** Messages that a step, or an event in the first verdict's witness, sends, ends or reacts to. */
  readonly key: ReadonlySet<number>;
  /**
   * The key messages, and the messages of the lesson's `picture.messages` that are in flight during
   * the story and are not idle. If the run has no message of those types, all types count.
   */
  readonly important: ReadonlySet<number>;
}

export function findRequiredMessages(run: OpenRun): RequiredMessages {
  const index = getTraceIndex(run.trace, run.spans);
  const [verdict] = run.verdicts;
  const witness = verdict && verdict.tone !== 'holds' && isMarked(verdict) ? verdict.witness : [];
  const key = [...listStepEvents(run), ...witness]
    .map((event) => findCausingMessage(index, event))
    .filter((message) => message >= 0);
  return { key: new Set(key), important: new Set([...key, ...findStoryMessages(run, index)]) };
}

/** Returns the event of each story step that occurred. */
export function listStepEvents({ beats }: OpenRun): readonly number[] {
  return beats.map(({ event }) => event).filter((event) => event >= 0);
}

/** Follows an event's causes back to a message. Returns -1 if a timer or the start comes first. */
function findCausingMessage({ trace, spanByEvent }: TraceIndex, start: number): number {
  for (let event = start; event >= 0; event = trace.cause(event)) {
    const message = spanByEvent[event] ?? -1;
    if (message >= 0 || trace.kind(event) === 'timerFired') return message;
  }
  return -1;
}

function findStoryMessages(run: OpenRun, { trace, spans, idle }: TraceIndex): readonly number[] {
  const times = listStepEvents(run).map((event) => trace.at(event));
  const first = times.length > 1 ? Math.min(...times) : 0;
  const last = Math.max(0, ...times);
  const types = run.lesson.picture?.messages ?? [];
  const hasNamedType = spans.messages.some(({ sent }) => types.includes(trace.type(sent)));
  return spans.messages.flatMap(({ sent, until }, message) => {
    const isNamed = !hasNamedType || types.includes(trace.type(sent));
    const isDuringStory = trace.at(sent) <= last && (until < 0 || trace.at(until) >= first);
    return isNamed && isDuringStory && idle.messages[message] === 0 ? [message] : [];
  });
}
