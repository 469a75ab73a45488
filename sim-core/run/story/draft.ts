/** A story while it is put together. The most important beats are added first. */
import type { Trace } from '../../trace/trace.ts';
import { addSentence, continuesHandler, findTrigger, toBeat, type LocatedBeat } from './beat.ts';
import { describeEvent } from './event-sentences.ts';

/** A figure has a frame for this many steps. Further steps share frames. */
export const MAX_STEPS = 11;

const MESSAGE_KINDS: readonly string[] = ['send', 'deliver', 'step'];

export class StoryDraft {
  private readonly beats: LocatedBeat[] = [];
  private readonly closing: string[] = [];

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
    else if (rival && beat.showsRace) this.replace(rival, { ...rival, showsRace: true });
  }

  /** Offers a generated sentence for an event, if it has one that the story does not have yet. */
  offerEvent(place: Pick<LocatedBeat, 'event' | 'showsRace'>, limit = MAX_STEPS): void {
    const wording = describeEvent(this.trace, place.event);
    if (!wording) return;
    const beat = { ...toBeat(place.event, wording), ...place };
    this.offer(beat, this.hasText(beat.text) ? 0 : limit);
  }

  /** Like `offerEvent`, but prefers a result of the same handler to a message or a state. */
  offerHandler(place: Pick<LocatedBeat, 'event' | 'showsRace'>): void {
    const { trace } = this;
    let end = place.event;
    while (trace.kind(end) !== 'end' && continuesHandler(trace, end + 1)) end++;
    const isBetter = trace.kind(end) === 'end' && MESSAGE_KINDS.includes(trace.kind(place.event));
    this.offerEvent(isBetter ? { ...place, event: end } : place);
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

  hasEvent(event: number): boolean {
    return this.beats.some((beat) => beat.event === event);
  }

  hasText(text: string): boolean {
    return this.beats.some((beat) => beat.text === text);
  }

  findInHandler(event: number): LocatedBeat | undefined {
    const trigger = findTrigger(this.trace, event);
    return this.beats.find((beat) => findTrigger(this.trace, beat.event) === trigger);
  }

  finish(): LocatedBeat[] {
    const beats = this.beats.toSorted((a, b) => a.event - b.event);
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
