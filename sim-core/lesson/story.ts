/**
 * Story matching. Locates the event of each story beat, using one pass over the run's events and
 * then its verdicts.
 */
import { getFields } from '../base/text/fields.ts';
import type { Verdict } from '../checkers/claims/claim.ts';
import {
  createMatcher,
  matchesFields,
  type Pattern,
  type PatternMatcher,
} from '../kernel/events/pattern.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { Beat, FieldComparison } from './lesson.ts';

export interface StoryWatcher {
  see(event: TraceEvent, entered?: readonly string[]): void;
  /**
   * Returns each beat's event index, or -1 if it did not occur. Call this once verdicts are known.
   */
  found(verdicts: readonly Verdict[]): readonly number[];
  /** Returns the events of the messages that a beat names, omitting those that did not occur. */
  foundMessages(beat: number): readonly number[];
}

export function watchStory(story: readonly Beat[]): StoryWatcher {
  const moments = story.map(({ when, where }) => {
    return 'violated' in when ? null : watchPattern(when, where);
  });
  const blockers = story.map(({ unless }) => (unless ? watchPattern(unless) : null));
  const messages = story.map((beat) => (beat.messages ?? []).map((one) => watchPattern(one)));
  const allMessages = messages.flat();
  return {
    see(event, entered) {
      for (const message of allMessages) message.see(event, entered);
      for (const moment of moments) moment?.see(event, entered);
      for (const blocker of blockers) blocker?.see(event, entered);
    },
    foundMessages: (beat) =>
      (messages[beat] ?? []).map(({ event }) => event).filter((event) => event >= 0),
    found: (verdicts) =>
      story.map(({ when }, beat) => {
        const event =
          'violated' in when
            ? findViolationIndex(when.violated, verdicts)
            : (moments[beat]?.event ?? -1);
        const blockedAt = blockers[beat]?.event ?? -1;
        return blockedAt >= 0 && blockedAt < event ? -1 : event;
      }),
  };
}

interface PatternMatch {
  /** Index of the matching event, or -1 until it occurs. */
  event: number;
  see(event: TraceEvent, entered?: readonly string[]): void;
}

function watchPattern(pattern: Pattern, where?: FieldComparison): PatternMatch {
  const watch = where ? createComparingMatcher(pattern, where) : createMatcher(pattern);
  return {
    event: -1,
    see(event, entered) {
      if (watch(event, entered)) this.event = event.index;
    },
  };
}

/** Creates a matcher that does not count the events that fail the comparison. */
function createComparingMatcher(
  pattern: Pattern,
  { field, is, latest }: FieldComparison,
): PatternMatcher {
  const watch = createMatcher(pattern);
  const read = ({ node, data }: TraceEvent) => (field === 'node' ? node : getFields(data)[field]);
  let earlier: TraceEvent | null = null;
  const passes = (event: TraceEvent): boolean => {
    if (!earlier) return false;
    return is === 'equal'
      ? read(event) === read(earlier)
      : Number(read(event)) < Number(read(earlier));
  };
  return (event, entered) => {
    const isExcluded = matchesFields(pattern, event, entered) && !passes(event);
    if (matchesFields(latest, event, entered)) earlier = event;
    return !isExcluded && watch(event, entered);
  };
}

function findViolationIndex(name: string, verdicts: readonly Verdict[]): number {
  const verdict = verdicts.find(({ claim }) => claim === name);
  return verdict?.outcome === 'violated' ? (verdict.witness.at(-1) ?? -1) : -1;
}
