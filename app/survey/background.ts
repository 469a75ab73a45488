/**
 * Background traffic: messages that the lesson is not about. The diagram dims them along with
 * heartbeats. Computed once per run.
 */
import type { LessonPicture } from '../../sim-core/run/lesson.ts';
import { once } from '../page/once.ts';
import { subsetOf, type Intervals } from '../axis/intervals.ts';
import type { Survey } from './survey.ts';

export interface Background {
  /** For each message span, 1 if it is background traffic. */
  readonly messages: Uint8Array;
  /** For each event, 1 if it starts or ends such a span. */
  readonly events: Uint8Array;
  /** The message spans that are neither background traffic nor idle. */
  readonly significant: Intervals;
}

const known = new WeakMap<Survey, WeakMap<readonly string[], Background | null>>();

/** Returns null if no message is background traffic. */
export function backgroundOf(survey: Survey, picture: LessonPicture | null): Background | null {
  const messages = picture?.messages;
  if (!messages) return null;
  const ofRun = once(known, survey, () => new WeakMap<readonly string[], Background | null>());
  return once(ofRun, messages, () => found(survey, new Set(messages)));
}

function found({ trace, spans, idle, messages: all }: Survey, named: ReadonlySet<string>) {
  const { type, types, length } = trace.data;
  const isNamed = types.map((name) => named.has(name));
  const journeys = Uint8Array.from(spans.messages, ({ sent }) => {
    return isNamed[type[sent] ?? 0] ? 0 : 1;
  });
  // The lesson's list does not apply to a variant that sends none of the listed messages.
  if (!journeys.includes(0)) return null;
  const events = new Uint8Array(length);
  spans.messages.forEach(({ sent, until }, journey) => {
    if (journeys[journey] === 0) return;
    events[sent] = 1;
    if (until >= 0) events[until] = 1;
  });
  const isTelling = (journey: number): boolean =>
    journeys[journey] === 0 && idle.messages[journey] === 0;
  return { messages: journeys, events, significant: subsetOf(all, isTelling) };
}
