/** A story while it is put together. The most important beats are added first. */
import type { Trace } from '../../trace/trace.ts';
import { addSentence, continuesHandler, disarmMarkup, findTrigger, toBeat } from './beat.ts';
import type { LocatedBeat } from './beat.ts';
import { describeEvent } from './event-sentences.ts';

/** A figure has a frame for this many steps. Further steps share frames. */
export const MAX_STEPS = 11;

const MESSAGE_KINDS: readonly string[] = ['send', 'deliver', 'step'];

export class StoryDraft {
  private readonly beats: LocatedBeat[] = [];
  private readonly closing: string[] = [];
  private showsRace = false;

  constructor(private readonly trace: Trace) {}

  get length(): number {
    return this.beats.length + Math.min(1, this.closing.length);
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

  /** Adds a sentence about the whole run, which has no event of its own, to the last step. */
  close(sentence: string): void {
    this.closing.push(sentence);
  }

  /** Continues the generated beat at an event with a sentence. Returns false if there is none. */
  extend(event: number, sentence: string, fields: Partial<LocatedBeat> = {}): boolean {
    const beat = this.beats.findLast((one) => one.event === event && one.authored === undefined);
    if (beat && !beat.isAboutClaim)
      this.replace(beat, { ...addSentence(beat, sentence), ...fields });
    return beat !== undefined && !beat.isAboutClaim;
  }

  /** Continues any beat, even an authored one. */
  append(beat: LocatedBeat, sentence: string, fields: Partial<LocatedBeat> = {}): void {
    this.replace(beat, { ...addSentence(beat, disarmMarkup(sentence)), ...fields });
  }

  /** Returns the beats in the order of their events. */
  list(): LocatedBeat[] {
    return this.beats.toSorted((a, b) => a.event - b.event);
  }

  get isClosed(): boolean {
    return this.closing.length > 0;
  }

  hasEvent(event: number): boolean {
    return this.beats.some((beat) => beat.event === event);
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
    const beats = this.list();
    if (this.showsRace && beats[0]) beats[0] = { ...beats[0], showsRace: true };
    const [last, text] = [beats.at(-1), this.closing.join(' ')];
    if (text === '' || this.trace.length === 0) return beats;
    if (last && last.authored === undefined && !last.isAboutClaim)
      return beats.with(-1, addSentence(last, text));
    return [...beats, { event: last?.event ?? this.trace.length - 1, text }];
  }

  private replace(beat: LocatedBeat, other: LocatedBeat): void {
    this.beats[this.beats.indexOf(beat)] = other;
  }
}
