/** A story while it is put together. The most important beats are added first. */
import type { Trace } from '../../trace/trace.ts';
import { addSentence, findTrigger, toBeat, type LocatedBeat } from './beat.ts';
import { describeEvent } from './event-sentences.ts';

/** A figure has a frame for this many steps. Further steps share frames. */
export const MAX_STEPS = 11;

export class StoryDraft {
  private readonly beats: LocatedBeat[] = [];

  constructor(private readonly trace: Trace) {}

  get length(): number {
    return this.beats.length;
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

  /** Offers a generated sentence for an event, if it has one. */
  offerEvent(place: Pick<LocatedBeat, 'event' | 'showsRace'>, limit = MAX_STEPS): void {
    const wording = describeEvent(this.trace, place.event);
    if (wording) this.offer({ ...toBeat(place.event, wording), ...place }, limit);
  }

  /** Continues the generated beat at an event with a sentence. Returns false if there is none. */
  extend(event: number, sentence: string, fields: Partial<LocatedBeat> = {}): boolean {
    const beat = this.beats.findLast((one) => one.event === event && one.authored === undefined);
    if (beat && !beat.isAboutClaim)
      this.replace(beat, { ...addSentence(beat, sentence), ...fields });
    return beat !== undefined && !beat.isAboutClaim;
  }

  findInHandler(event: number): LocatedBeat | undefined {
    const trigger = findTrigger(this.trace, event);
    return this.beats.find((beat) => findTrigger(this.trace, beat.event) === trigger);
  }

  finish(): LocatedBeat[] {
    return this.beats.toSorted((a, b) => a.event - b.event);
  }

  private replace(beat: LocatedBeat, other: LocatedBeat): void {
    this.beats[this.beats.indexOf(beat)] = other;
  }
}
