/** A story while it is put together. The most important beats are added first. */
import type { Trace } from '../../trace/trace.ts';
import { addClause, continuesHandler, disarmMarkup, findTrigger, toBeat } from './beat.ts';
import { WHOLE_RUN, type LocatedBeat } from './beat.ts';
import { describeEvent } from './event-sentences.ts';

/** A figure has a frame for this many steps. Further steps share frames. */
export const MAX_STEPS = 11;

const MESSAGE_KINDS: readonly string[] = ['send', 'deliver', 'step'];

type Closing = Pick<LocatedBeat, 'text' | 'claim'>;

export class StoryDraft {
  private readonly beats: LocatedBeat[] = [];
  private readonly closing: Closing[] = [];
  private readonly remarks: string[] = [];
  private showsRace = false;

  constructor(private readonly trace: Trace) {}

  get length(): number {
    return this.beats.length + this.closing.length;
  }

  /** Adds a beat that the story must have. */
  add(beat: LocatedBeat): void {
    this.beats.push(beat);
  }

  /** Adds a beat if the story has fewer than `limit`, and none about the same handler. */
  offer(beat: LocatedBeat, limit = MAX_STEPS): void {
    const rival = this.findInHandler(beat.event);
    if (!rival && this.length < limit) this.add(beat);
    else this.omit(beat);
  }

  /** Leaves out a beat. The story still shows whether the lesson's race occurred. */
  omit({ showsRace }: Pick<LocatedBeat, 'showsRace'>): void {
    if (showsRace) this.showsRace = true;
  }

  /** Offers a generated sentence for an event, if it has one that the story does not have yet. */
  offerEvent(place: Pick<LocatedBeat, 'event' | 'showsRace'>, limit = MAX_STEPS): void {
    const wording = describeEvent(this.trace, place.event);
    if (!wording) return;
    const beat = { ...toBeat(place.event, wording), ...place };
    this.offer(beat, this.hasText(beat.text) ? 0 : limit);
  }

  /** Returns the result of the same handler in place of a message or a state, if there is one. */
  preferResult(event: number): number {
    const { trace } = this;
    let end = event;
    while (trace.kind(end) !== 'end' && continuesHandler(trace, end + 1)) end++;
    return trace.kind(end) === 'end' && MESSAGE_KINDS.includes(trace.kind(event)) ? end : event;
  }

  /** Adds a last step for a verdict that has no event of its own. */
  close(beat: Closing): void {
    this.closing.push(beat);
  }

  /** Adds a remark about the whole run, which follows the steps. */
  conclude(sentence: string): void {
    this.remarks.push(sentence);
  }

  /** Continues the sentence of a beat, even of an authored one. */
  append(beat: LocatedBeat, clause: string): void {
    this.beats[this.beats.indexOf(beat)] = addClause(beat, disarmMarkup(clause));
  }

  /** Returns the beats in the order of their events. At one event, a verdict comes last. */
  list(): LocatedBeat[] {
    const rank = (beat: LocatedBeat): number => Number(isVerdict(beat));
    return this.beats.toSorted((a, b) => a.event - b.event || rank(a) - rank(b));
  }

  /** A verdict's step does not tell its event. */
  hasEvent(event: number): boolean {
    return this.beats.some((beat) => beat.event === event && !isVerdict(beat));
  }

  hasText(text: string): boolean {
    return this.beats.some((beat) => beat.text === text);
  }

  /** An author's sentence covers everything that its node does at that time. */
  findInHandler(event: number): LocatedBeat | undefined {
    const { trace } = this;
    const trigger = findTrigger(trace, event);
    const isCovered = ({ event: own, authored }: LocatedBeat): boolean =>
      authored !== undefined &&
      trace.kind(event) === 'fact' &&
      trace.lane(own) === trace.lane(event) &&
      trace.at(own) === trace.at(event) &&
      trace.at(own) > 0;
    return this.beats.find((beat) => findTrigger(trace, beat.event) === trigger || isCovered(beat));
  }

  finish(): LocatedBeat[] {
    const beats = keepOneCaption(this.list());
    if (this.showsRace && beats[0]) beats[0] = { ...beats[0], showsRace: true };
    if (this.trace.length === 0) return beats;
    const event = beats.at(-1)?.event ?? this.trace.length - 1;
    const ending = this.closing.map((beat) => ({ ...beat, event }));
    if (this.remarks.length > 0) ending.push({ event: WHOLE_RUN, text: this.remarks.join(' ') });
    return [...beats, ...ending.map((beat) => ({ ...beat, isAboutClaim: true }))];
  }
}

function isVerdict({ isAboutClaim, authored }: LocatedBeat): boolean {
  return isAboutClaim === true && authored === undefined;
}

/** An event with a verdict has room for one caption: an edit's, or else the first verdict's. */
function keepOneCaption(beats: readonly LocatedBeat[]): LocatedBeat[] {
  return beats.map((beat) => {
    const rivals = beats.filter(({ event, label }) => event === beat.event && label !== undefined);
    const verdict = rivals.find(isVerdict);
    const kept = rivals.find(({ isEdit }) => isEdit) ?? verdict;
    const { label: _, ...uncaptioned } = beat;
    return verdict && beat !== kept ? uncaptioned : beat;
  });
}
