/**
 * A lesson's story in a live run. The author's sentences describe the unedited run, so they are
 * told only until the first event that differs from that run.
 */
import { stripMarkup } from '../../../../base/text/strip-markup.ts';
import type { Verdict } from '../../../../checkers/claims/claim.ts';
import { fillSentence } from '../../../../lesson/words/fill-sentence.ts';
import type { Beat } from '../../../../lesson/lesson.ts';
import { watchStory, type StoryWatcher } from '../../../../lesson/story.ts';
import { withoutEdits } from '../../../../spec/spec.ts';
import { isLeftOpen, type TraceEvent } from '../../../../trace/event.ts';
import { getStory, runUnedited } from '../../../display/display-run.ts';
import type { PreparedRun } from '../../../prepare.ts';
import { usesBeatField } from '../../../story/authored.ts';
import type { WatchedRun } from '../../../story/beat.ts';
import { isSameEvent } from '../../../story/unchanged.ts';
import { canFailEarly } from '../../../pending.ts';

export interface ScriptLine {
  readonly event: number;
  readonly text: string;
  readonly label: string;
  /** The caption of the lesson's picture of the logs at this step, or ''. */
  readonly title: string;
  /** The claim whose violation the line tells. */
  readonly claim: string | null;
  /** True if the line must wait until its claim is known to be violated. */
  readonly needsVerdict: boolean;
  /** True if the line may speak of later events, so that only Finish can tell it. */
  readonly needsEnd: boolean;
}

export class Script {
  readonly unedited: WatchedRun | null;
  private readonly lines: readonly ScriptLine[];
  private readonly watch: StoryWatcher;
  private readonly told = new Set<ScriptLine>();
  private readonly violated = new Set<string>();
  /** The number of events at the start of the run that are as in the unedited run. */
  private shared = 0;
  private hasDiverged = false;

  constructor(prepared: PreparedRun) {
    const story = getStory(prepared.scenario, prepared.spec.variant);
    const spec = withoutEdits(prepared.spec);
    this.watch = watchStory(story);
    this.unedited = story.length > 0 ? runUnedited({ ...prepared, spec }) : null;
    this.lines = this.unedited ? listLines(prepared, story, this.unedited) : [];
  }

  /** True while the author's sentences tell the run. */
  get isFollowed(): boolean {
    return !this.hasDiverged && this.lines.some(({ needsEnd }) => !needsEnd);
  }

  /** True while the author has more sentences for the run. */
  get isUnfolding(): boolean {
    return (
      !this.hasDiverged && this.lines.some((line) => !line.needsEnd && line.event >= this.shared)
    );
  }

  /** The author's last sentence, once it has been told of a run that still follows the story. */
  get lastStep(): string | undefined {
    const last = this.lines.at(-1);
    return last && !this.hasDiverged && this.told.has(last) ? last.text : undefined;
  }

  /** Returns true if a beat matches the event. It then matters even in a run that has diverged. */
  see(event: TraceEvent, entered?: readonly string[]): boolean {
    if (!this.unedited) return false;
    const { trace } = this.unedited;
    const { index } = event;
    this.hasDiverged ||= index >= trace.length || !isSameEvent(event, trace.event(index));
    if (!this.hasDiverged) this.shared = index + 1;
    this.watch.see(event, entered);
    const hasLine = !this.hasDiverged && this.lines.some((line) => line.event === index);
    return hasLine || this.watch.found([]).includes(index);
  }

  /** Returns the lines that are due, each only once. */
  takeLines(breaches: readonly Verdict[]): ScriptLine[] {
    if (this.hasDiverged) return [];
    for (const { claim } of breaches) this.violated.add(claim);
    const due = this.lines.filter((line) => {
      if (line.needsEnd || line.event >= this.shared || this.told.has(line)) return false;
      return !line.needsVerdict || this.violated.has(line.claim ?? '');
    });
    for (const line of due) this.told.add(line);
    return due;
  }

  /** Returns the line about a verdict, if the finished run is the whole unedited run. */
  findLastLine({ claim, sentence }: Verdict): ScriptLine | undefined {
    if (!this.unedited || this.hasDiverged) return undefined;
    const { trace, verdicts } = this.unedited;
    const isWhole = this.shared === trace.length || isLeftOpen(trace.event(this.shared));
    if (!isWhole || !verdicts.some((one) => one.sentence === sentence)) return undefined;
    return this.lines.findLast((line) => line.claim === claim);
  }
}

function listLines(
  { scenario, cluster }: PreparedRun,
  story: readonly Beat[],
  { trace, verdicts, watch }: WatchedRun,
): ScriptLine[] {
  const events = watch.found(verdicts);
  // A family that never uses a field has not said which of its sentences would need it.
  const hasFlags = usesBeatField(scenario, 'looksBeyond');
  const hasRewordings = usesBeatField(scenario, 'soFar');
  const lines = story.flatMap((beat, index): ScriptLine[] => {
    const { when, soFar, looksBeyond = !hasFlags } = beat;
    const event = events[index] ?? -1;
    const fill = (words = '') => stripMarkup(fillSentence(words, trace, event, beat.earlier) ?? '');
    const text = event < 0 ? '' : fill(soFar ?? beat.text);
    if (text === '') return [];
    const claim = cluster.claims.find(({ name }) => 'violated' in when && when.violated === name);
    const needsVerdict =
      claim !== undefined && (looksBeyond || claim.kind === 'eventually' || canFailEarly(claim));
    const needsEnd = looksBeyond && !hasRewordings;
    const label = soFar ? '' : fill(beat.label);
    const title = scenario.lesson.picture?.logs?.find(({ step }) => step === beat)?.caption ?? '';
    return [{ event, text, label, title, claim: claim?.name ?? null, needsVerdict, needsEnd }];
  });
  return lines.sort((a, b) => a.event - b.event);
}
