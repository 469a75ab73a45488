/** Beats: the steps of a run's story, and the drafts from which they are chosen. */
import { capitalise } from '../../base/text/format.ts';
import type { Verdict } from '../../checkers/claims/claim.ts';
import type { StoryWatcher } from '../../lesson/story.ts';
import type { Trace } from '../../trace/trace.ts';

export interface LocatedBeat {
  /** One sentence, if it is generated. */
  readonly text: string;
  /** `WHOLE_RUN` for the story's conclusion, which is not a step. */
  readonly event: number;
  /** Caption in the diagram. */
  readonly label?: string;
  /** Set if a generated caption is cut off, or only repeats the label of an arrow. */
  readonly isLabelWeak?: true;
  /** True if the beat states a verdict. */
  readonly isAboutClaim?: boolean;
  /** True if the beat tells one of the user's edits. */
  readonly isEdit?: true;
  /** The claim whose verdict a generated beat states. */
  readonly claim?: string;
  /** Events of the messages that the beat names. */
  readonly messages?: readonly number[];
  /** The index in the variant's story, if the text is the author's. Other texts are generated. */
  readonly authored?: number;
  /** True if the variant's story takes this event as a sign of the lesson's race. */
  readonly showsRace?: true;
}

/** A run with the events that its variant's story matched. */
export interface WatchedRun {
  readonly trace: Trace;
  readonly verdicts: readonly Verdict[];
  readonly watch: StoryWatcher;
}

/** A sentence without its full stop, and a caption. */
export interface Wording {
  readonly sentence: string;
  readonly label: string;
  /** True if the caption says no more than the label of the event's arrow. */
  readonly repeatsArrow?: boolean;
}

export const WHOLE_RUN = -1;

const MAX_LABEL_LENGTH = 40;
const ELLIPSIS = ' …';

export function toBeat(event: number, wording: Wording): LocatedBeat {
  const label = toLabel(wording.label);
  const isWeak = wording.repeatsArrow || label.endsWith(ELLIPSIS);
  return { event, text: `${wording.sentence}.`, label, ...(isWeak && { isLabelWeak: true }) };
}

export function fitsLabel(words: string): boolean {
  return words.length <= MAX_LABEL_LENGTH;
}

/** Shortens a caption, first by leaving out details. It never cuts a word or a number. */
export function toLabel(words: string): string {
  const brief = [/ \(.*\)/, /,? (?:with|for) [^”]*$/].reduce((left, detail) => {
    return fitsLabel(left) ? left : left.replace(detail, '');
  }, words);
  if (fitsLabel(brief)) return brief;
  const space = brief.lastIndexOf(' ', MAX_LABEL_LENGTH - 2);
  return `${brief.slice(0, space > 0 ? space : MAX_LABEL_LENGTH - 2)}${ELLIPSIS}`;
}

/** A lane names the actor, so the caption has only the action. */
export function toWording(actor: string, action: string): Wording {
  return { sentence: `${actor} ${action}`, label: capitalise(action) };
}

/** Continues a beat's sentence. The clause starts with its punctuation, and has no full stop. */
export function addClause(beat: LocatedBeat, clause: string): LocatedBeat {
  return { ...beat, text: `${beat.text.replace(/\.$/, '')}${clause}.` };
}

/** A node's name keeps its capital, so only these words are known to lose theirs. */
const ORDINARY_WORDS: ReadonlySet<string> = new Set([
  ...'The An At All Both Each Every No Nobody Nothing It Its There One Two When After'.split(' '),
  ...'Then Not Job Jobs Task Tasks Messages Entry Version Fewer Only Some'.split(' '),
]);

/** Returns a sentence as the continuation of another. */
export function toClause(sentence: string): string {
  return sentence
    .replace(/^\w+(?= )/, (word) => (ORDINARY_WORDS.has(word) ? word.toLowerCase() : word))
    .replace(/^A partition/, 'a partition')
    .replace(/\.$/, '');
}

const TRIGGERS: ReadonlySet<string> = new Set(
  'deliver timerFired synced start crash restart lose delay'.split(' '),
);

/** Returns the input or fault whose handling includes this event. */
export function findTrigger(trace: Trace, event: number): number {
  // Both ends see a connection break because of one loss or crash.
  const isBreak = trace.kind(event) === 'linkDown' && trace.cause(event) >= 0;
  let first = isBreak ? trace.cause(event) : event;
  while (first > 0 && continuesHandler(trace, first)) first--;
  return first;
}

export function continuesHandler(trace: Trace, event: number): boolean {
  return (
    event < trace.length &&
    !TRIGGERS.has(trace.kind(event)) &&
    trace.lane(event) >= 0 &&
    trace.lane(event) === trace.lane(event - 1) &&
    trace.at(event) === trace.at(event - 1)
  );
}

/** A lesson's sentences are read as markup, but the values in a generated one are not. */
export function disarmMarkup(text: string): string {
  return text.replaceAll('*', '∗').replaceAll('`', '’');
}
