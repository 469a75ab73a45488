/** Authored beats: the sentences of a variant's story, wherever they are known to be true. */
import { getItem } from '../../base/checked.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import { fillSentence, findLatest } from '../../lesson/words/fill-sentence.ts';
import type { Beat } from '../../lesson/lesson.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { Trace } from '../../trace/trace.ts';
import { findTrigger, toLabel, type LocatedBeat, type WatchedRun } from './beat.ts';
import { describeEvent } from './event-sentences.ts';
import {
  countSharedEvents,
  createUnchangedTest,
  findLastArrival,
  hasOnlyIdleFaults,
  isSameEvent,
} from './unchanged.ts';
import { isAboutTheEnd } from './verdict-moment.ts';

/** A beat of the variant's story whose event occurs in the run. */
export interface MatchedBeat {
  /** What a generated sentence keeps of the beat. */
  readonly place: Pick<LocatedBeat, 'event' | 'showsRace'>;
  /** Null if the author's text may be false of this run. */
  readonly told: LocatedBeat | null;
  /** The claim, for a beat about a violation. */
  readonly claim: string | null;
}

/** Which of a beat's sentences is known to be true of a run. */
type Trust = 'text' | 'soFar' | 'none';

/** @param getTrust takes the index of a beat */
export function matchBeats(
  story: readonly Beat[],
  { trace, verdicts, watch }: WatchedRun,
  getTrust: (beat: number) => Trust,
): MatchedBeat[] {
  const events = watch.found(verdicts);
  return story.flatMap((beat, index): MatchedBeat[] => {
    const event = events[index] ?? -1;
    if (event < 0) return [];
    const trust = getTrust(index);
    const isSoFar = trust === 'soFar';
    // What has happened so far does not state a verdict, and the label may give that away.
    const claim = 'violated' in beat.when && !isSoFar ? beat.when.violated : null;
    const place = { event, ...(!beat.isContext && { showsRace: true as const }) };
    const fill = (words = '') => fillSentence(words, trace, event, beat.earlier);
    const text = fill(isSoFar ? beat.soFar : beat.text);
    const label = isSoFar ? describeEvent(trace, event)?.label : fill(beat.label);
    if (!text || trust === 'none') return [{ place, claim, told: null }];
    const messages = [...watch.foundMessages(index), ...findEarlierDeliveries(beat, trace, event)];
    const told = {
      ...place,
      text,
      authored: index,
      ...(label && { label: isSoFar ? toLabel(label) : label }),
      ...(claim !== null && { isAboutClaim: true }),
      ...(messages.length > 0 && { messages }),
    };
    return [{ place, claim, told }];
  });
}

/** Omits the delivery that causes the event, which a figure draws anyway. */
function findEarlierDeliveries({ earlier = {} }: Beat, trace: Trace, event: number): number[] {
  return Object.values(earlier)
    .filter(({ kind }) => kind === 'deliver')
    .flatMap((pattern) => findLatest(pattern, trace, event)?.index ?? [])
    .filter((delivery) => delivery !== findTrigger(trace, event));
}

interface EditedRun {
  readonly scenario: Scenario;
  readonly claims: readonly Claim[];
  readonly run: WatchedRun;
}

/**
 * Returns the test for the beats of an edited run. A sentence may refer to the ones before it, so
 * after the first beat that the edits have changed, no beat is trusted.
 */
export function trustUnchangedBeats(
  edited: EditedRun,
  story: readonly Beat[],
  unedited: WatchedRun,
): (beat: number) => Trust {
  const { scenario, run } = edited;
  if (story.length === 0) return () => 'none';
  if (isSameStory(run, unedited)) return () => 'text';
  // Without any flag, any of the family's sentences may look beyond its event.
  if (!usesBeatField(scenario, 'looksBeyond')) return () => 'none';
  const events = run.watch.found(run.verdicts);
  const others = unedited.watch.found(unedited.verdicts);
  const isUnchanged = createUnchangedTest(run.trace, unedited.trace);
  const areUnchanged = (own: readonly number[], others: readonly number[]): boolean =>
    own.length === others.length && own.every((one, i) => isUnchanged(one, others[i] ?? -1));
  const shared = countSharedEvents(run.trace, unedited.trace);
  const hasRewordings = usesBeatField(scenario, 'soFar');
  let limit = Infinity;
  let otherLimit = Infinity;
  const trusts = story.map((told, beat): Trust => {
    const { when } = told;
    const event = events[beat] ?? -1;
    const other = others[beat] ?? -1;
    if (!isUnchanged(event, other)) {
      // The edits may change only what follows from the event.
      if (event === other && event < shared) return 'none';
      if (event >= 0) limit = Math.min(limit, event);
      if (other >= 0) otherLimit = Math.min(otherLimit, other);
      return 'none';
    }
    if (!areUnchanged(run.watch.foundMessages(beat), unedited.watch.foundMessages(beat)))
      return 'none';
    const trust = told.looksBeyond
      ? trustBeyond(told, unedited.trace, event, hasRewordings ? shared : 0)
      : 'text';
    if (!('violated' in when) || trust !== 'text') return trust;
    const [now, was] = [run, unedited].map(({ verdicts }) => {
      return verdicts.find(({ claim }) => claim === when.violated);
    });
    // A liveness claim is judged by what does not happen later.
    if (!now || !was || now.kind === 'eventually' || now.sentence !== was.sentence) return 'none';
    if (told.looksBeyond && isAboutTheEnd(run.trace, edited.claims, now)) return 'none';
    return areUnchanged(now.witness, was.witness) ? 'text' : 'none';
  });
  return (beat) => {
    const isEarly = (events[beat] ?? 0) < limit && (others[beat] ?? 0) < otherLimit;
    return isEarly ? getItem(trusts, beat) : 'none';
  };
}

/** True if the edits affect nothing, and every beat has its event. */
function isSameStory(run: WatchedRun, unedited: WatchedRun): boolean {
  const describe = ({ verdicts }: WatchedRun) =>
    verdicts.map((one) => one.outcome + one.sentence).join();
  if (describe(run) !== describe(unedited) || !hasOnlyIdleFaults(run.trace, unedited.trace))
    return false;
  const others = unedited.watch.found(unedited.verdicts);
  return run.watch.found(run.verdicts).every((event, beat) => {
    const other = others[beat] ?? -1;
    if (event < 0 || other < 0) return event === other;
    return isSameEvent(run.trace.event(event), unedited.trace.event(other));
  });
}

/**
 * Judges a beat that looks beyond its causal past. Its `soFar` is true until the edits take effect.
 * A text that needs no `soFar` speaks at most of the messages that are in flight.
 * @param shared the number of events before the edits take effect
 */
function trustBeyond({ soFar }: Beat, unedited: Trace, event: number, shared: number): Trust {
  if (event >= shared) return 'none';
  if (soFar !== undefined) return 'soFar';
  return findLastArrival(unedited, event) < shared ? 'text' : 'none';
}

/** True if any beat of the lesson's family has the field. */
export function usesBeatField({ lesson, family }: Scenario, field: keyof Beat): boolean {
  const isListed = family?.lessons.some(({ id }) => id === lesson.id);
  return (isListed && family ? family.lessons : [lesson]).some(({ variants }) => {
    return variants.some(({ story }) => story.some((beat) => beat[field]));
  });
}
