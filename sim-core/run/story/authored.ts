/** Authored beats: the sentences of a variant's story, wherever they are known to be true. */
import { fillSentence } from '../../lesson/words/fill-sentence.ts';
import type { Beat } from '../../lesson/lesson.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { LocatedBeat, WatchedRun } from './beat.ts';
import { createUnchangedTest, hasOnlyIdleFaults, isSameEvent } from './unchanged.ts';

/** A beat of the variant's story whose event occurs in the run. */
export interface MatchedBeat {
  /** What a generated sentence keeps of the beat. */
  readonly place: Pick<LocatedBeat, 'event' | 'showsRace'>;
  /** Null if the author's text may be false of this run. */
  readonly told: LocatedBeat | null;
  /** The claim, for a beat about a violation. */
  readonly claim: string | null;
}

/** @param isTrusted tells whether the beat with this index is true of the run */
export function matchBeats(
  story: readonly Beat[],
  { trace, verdicts, watch }: WatchedRun,
  isTrusted: (beat: number) => boolean,
): MatchedBeat[] {
  const events = watch.found(verdicts);
  return story.flatMap((beat, index): MatchedBeat[] => {
    const event = events[index] ?? -1;
    if (event < 0) return [];
    const claim = 'violated' in beat.when ? beat.when.violated : null;
    const place = { event, ...(!beat.isContext && { showsRace: true as const }) };
    const [text, label] = [beat.text, beat.label ?? ''].map((words) => {
      return fillSentence(words, trace, event, beat.earlier);
    });
    if (!text || !isTrusted(index)) return [{ place, claim, told: null }];
    const told = {
      ...place,
      text,
      authored: index,
      ...(label && { label }),
      ...(claim !== null && { isAboutClaim: true }),
      ...(beat.messages && { messages: watch.foundMessages(index) }),
    };
    return [{ place, claim, told }];
  });
}

/**
 * Returns the test for the beats of an edited run. A sentence may refer to the ones before it, so
 * after the first beat that the edits have changed, no beat is trusted.
 */
export function trustUnchangedBeats(
  scenario: Scenario,
  story: readonly Beat[],
  run: WatchedRun,
  unedited: WatchedRun,
): (beat: number) => boolean {
  if (story.length === 0) return () => false;
  const events = run.watch.found(run.verdicts);
  const others = unedited.watch.found(unedited.verdicts);
  const describe = ({ verdicts }: WatchedRun) =>
    verdicts.map((one) => one.outcome + one.sentence).join();
  if (describe(run) === describe(unedited) && hasOnlyIdleFaults(run.trace, unedited.trace)) {
    const isSame = events.every((event, beat) => {
      const other = others[beat] ?? -1;
      if (event < 0 || other < 0) return event === other;
      return isSameEvent(run.trace.event(event), unedited.trace.event(other));
    });
    if (isSame) return () => true;
  }
  // Without any flag, any of the family's sentences may look beyond its event.
  if (!usesBeatField(scenario, 'looksBeyond')) return () => false;
  const isUnchanged = createUnchangedTest(run.trace, unedited.trace);
  const areUnchanged = (own: readonly number[], others: readonly number[]): boolean =>
    own.length === others.length && own.every((one, i) => isUnchanged(one, others[i] ?? -1));
  let limit = Infinity;
  let otherLimit = Infinity;
  const trusted = story.map(({ when, looksBeyond }, beat) => {
    const event = events[beat] ?? -1;
    const other = others[beat] ?? -1;
    if (!isUnchanged(event, other)) {
      if (event >= 0) limit = Math.min(limit, event);
      if (other >= 0) otherLimit = Math.min(otherLimit, other);
      return false;
    }
    if (looksBeyond) return false;
    if (!areUnchanged(run.watch.foundMessages(beat), unedited.watch.foundMessages(beat)))
      return false;
    if (!('violated' in when)) return true;
    const [now, was] = [run, unedited].map(({ verdicts }) => {
      return verdicts.find(({ claim }) => claim === when.violated);
    });
    // A liveness claim is judged by what does not happen later.
    if (!now || !was || now.kind === 'eventually' || now.sentence !== was.sentence) return false;
    return areUnchanged(now.witness, was.witness);
  });
  return (beat) =>
    trusted[beat] === true && (events[beat] ?? 0) < limit && (others[beat] ?? 0) < otherLimit;
}

/** True if any beat of the lesson's family has the field. */
export function usesBeatField({ lesson, family }: Scenario, field: keyof Beat): boolean {
  const isListed = family?.lessons.some(({ id }) => id === lesson.id);
  return (isListed && family ? family.lessons : [lesson]).some(({ variants }) => {
    return variants.some(({ story }) => story.some((beat) => beat[field]));
  });
}
