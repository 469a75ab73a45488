/**
 * The questions whose answers this browser has shown. A later answer to one of them gets a flag,
 * unless the same course showed the answer as part of another step.
 */
import { hashText, hex } from '../../../sim-core/base/hash.ts';
import type { Flagged } from '../../../sim-core/teaching/answer.ts';
import type { PartialSpec } from '../../../sim-core/spec/spec.ts';
import { StoredValue } from '../../ui/page/storage.ts';

/** A step of a course. `stop` is its link, or '' for a step that only shows a run. */
export interface CoursePlace {
  readonly course: string;
  readonly stop: string;
}

/**
 * Each entry is a topic, followed by the course and the step that showed it, if any.
 * @internal
 */
export const shownTopics = new StoredValue<readonly string[]>({
  key: 'lightcone.seen',
  empty: () => [],
  parse: (text) => text.split('\n'),
  serialise: (entries) => entries.join('\n'),
  merge: (_, mine, theirs) => [...new Set([...theirs, ...mine])],
});

/** Typing in an editor gives a new topic with each key, so only the latest of these are kept. */
const MAX_TEXT_TOPICS = 5000;
const TEXT_MARK = '#';

/** Any run of a lesson comes with its explanation, so the topic is the whole lesson. */
export function getRunTopic({ scenario, code }: PartialSpec): string {
  // The number before the dot only selects the rules.
  return code === undefined ? scenario : getTextTopic(code.replace(/^\d*/, ''));
}

export function getTextTopic(text: string): string {
  return `${TEXT_MARK}${hex(hashText(text))}`;
}

/** @param place the step that was entitled to show the answer */
export function noteShown(
  topics: string | readonly string[],
  place: CoursePlace | null = null,
): void {
  const shown = [topics].flat().map((topic) => (place ? `${topic} ${writePlace(place)}` : topic));
  shownTopics.update((entries) => {
    const added = shown.filter((entry) => !entries.includes(entry));
    if (added.length === 0) return entries;
    const all = [...entries, ...added];
    const texts = all.filter((one) => one.startsWith(TEXT_MARK));
    const dropped = texts.slice(0, -MAX_TEXT_TOPICS);
    return all.filter((one) => !dropped.includes(one));
  });
}

/** True if the answer was shown outside the course, or by this very step. */
export function wasShown(topic: string, place: CoursePlace | null = null): boolean {
  shownTopics.sync();
  return shownTopics.getState().some((entry) => {
    const [shownTopic, course] = entry.split(' ');
    if (shownTopic !== topic) return false;
    return !place || course !== place.course || entry === `${topic} ${writePlace(place)}`;
  });
}

export const SHOWN_BEFORE = 'This browser has shown the answer before, and your teacher sees that.';

export function flagIfShown(topic: string, place: CoursePlace | null = null): Flagged {
  return wasShown(topic, place) ? { flag: 'shown' } : {};
}

function writePlace({ course, stop }: CoursePlace): string {
  return `${course} ${hex(hashText(stop))}`;
}
