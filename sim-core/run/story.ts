/**
 * Story matching. Locates the event of each story beat, using one pass over the run's events and
 * then its verdicts.
 */
import type { Verdict } from '../checkers/claim.ts';
import { watcherFor, type Pattern } from '../kernel/pattern.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { Beat } from './lesson.ts';

export interface StoryWatch {
  see(event: TraceEvent, entered?: readonly string[]): void;
  /**
   * Returns each beat's event index, or -1 if it did not occur. Call this once verdicts are known.
   */
  found(verdicts: readonly Verdict[]): readonly number[];
}

export function watchStory(story: readonly Beat[]): StoryWatch {
  const moments = story.map(({ when }) => ('violated' in when ? null : momentOf(when)));
  const bars = story.map(({ unless }) => (unless ? momentOf(unless) : null));
  return {
    see(event, entered) {
      for (const moment of moments) moment?.see(event, entered);
      for (const bar of bars) bar?.see(event, entered);
    },
    found: (verdicts) =>
      story.map(({ when }, beat) => {
        const event =
          'violated' in when ? violationOf(when.violated, verdicts) : (moments[beat]?.event ?? -1);
        const barred = bars[beat]?.event ?? -1;
        return barred >= 0 && barred < event ? -1 : event;
      }),
  };
}

interface Moment {
  /** Index of the matching event, or -1 until it occurs. */
  event: number;
  see(event: TraceEvent, entered?: readonly string[]): void;
}

function momentOf(pattern: Pattern): Moment {
  const watch = watcherFor(pattern);
  return {
    event: -1,
    see(event, entered) {
      if (watch(event, entered)) this.event = event.index;
    },
  };
}

function violationOf(name: string, verdicts: readonly Verdict[]): number {
  const verdict = verdicts.find(({ claim }) => claim === name);
  return verdict?.outcome === 'violated' ? (verdict.witness.at(-1) ?? -1) : -1;
}
