/**
 * The outcome caption of a lesson or a protocol. It is due when the run comes to rest, when nothing
 * new has happened for a while, and at the lesson's end. It then stands until there is news, and is
 * worded again at every instant.
 */
import { formatRoundedTime, type Micros } from '../../../../base/time.ts';
import type { Verdict } from '../../../../checkers/claims/claim.ts';
import type { LiveSettings } from '../../../../lesson/live.ts';
import { getTone } from '../../../../lesson/words/verdict-tone.ts';
import type { PreparedRun } from '../../../prepare.ts';
import type { WatchedRun } from '../../../story/beat.ts';
import { readContinuation } from '../caption.ts';
import type { Commentator } from '../commentator.ts';
import type { Draft } from '../narrator.ts';
import { startSentence } from '../node-words.ts';
import type { Instant, Telling, TimedOutcome } from '../telling.ts';
import { readBaseline, type Baseline } from './baseline.ts';
import { Ledger, setLast } from './ledger.ts';
import { describeCauses, summarise, type Summary, type ToldFinding } from './summarise.ts';

/** Real seconds at normal speed. */
const SECONDS = {
  /** The last caption of a run at rest gets onto the screen, which keeps it until it is read. */
  rest: 0.1,
  silence: 3,
} as const;

/** An action's caption has its own microsecond, and the next. */
const ACTION_TIME = 2;
const STALLED = { kind: 'finding', tone: 'observed' } as const;

interface OutcomeSources {
  readonly prepared: PreparedRun;
  readonly settings: LiveSettings;
  readonly commentator: Commentator | undefined;
  readonly machines: { describeStates(): readonly string[] };
  readonly script: {
    /** True while the story has more to tell. */
    readonly isUnfolding: boolean;
    readonly lastStep: string | undefined;
    readonly unedited: WatchedRun | null;
    findLastLine(verdict: Verdict): { readonly text: string } | undefined;
  };
}

export class Outcomes {
  readonly ledger: Ledger;
  isStanding = false;
  /** By claim: the latest finding. The latest of all comes last. */
  private readonly findings = new Map<string, ToldFinding & Pick<Draft, 'tone'>>();
  private baseline: Baseline | undefined;
  private latest: Draft | null = null;
  private newsAt: Micros = 0;
  private commandAt: Micros | null = null;
  /** The last time at which the outcome was due, but had nothing to say. */
  private askedAt: Micros = 0;

  constructor(
    private readonly sources: OutcomeSources,
    private readonly telling: Telling,
  ) {
    this.ledger = new Ledger(telling, sources.prepared.cluster.nodes);
  }

  /** Notes the captions of an instant that are no repeats. */
  seeNews(drafts: readonly Draft[]): void {
    const { now } = this.telling.scene;
    for (const draft of drafts) {
      const { kind, tone, claim, events = [], mark } = draft;
      const text = startSentence(draft.text);
      const reason = startSentence(draft.reason);
      this.isStanding = false;
      this.newsAt = now;
      this.latest = { ...draft, text, reason };
      if (kind === 'action' && mark) this.ledger.seeEdit(now);
      else if (kind === 'action') this.commandAt = now;
      if (kind !== 'finding' || !tone || claim === undefined) continue;
      const isViolation = tone === 'violated';
      const shown = mark ? [...events, mark.event] : events;
      // A long sentence goes on in the second line.
      const rest = readContinuation(draft);
      const words = { text: `${text} ${rest}`.trim(), reason: reason.slice(rest.length).trim() };
      setLast(this.findings, claim, { ...words, at: now, tone, isViolation, events: shown });
    }
  }

  /** Lists the wordings of the outcome from now until the next instant, in order. */
  plan(instant: Instant): TimedOutcome[] {
    const { now, next, isAtRest } = instant;
    const { pace, scriptEnds = 0 } = this.sources.settings;
    const planned = this.isStanding ? [this.toTimed(this.summarise(instant, now), now)] : [];
    for (const at of this.listDueTimes(instant).filter((time) => time < next)) {
      const hasSettled = isAtRest || this.isOver(at);
      if (planned.length > 0 || (!hasSettled && this.sources.script.isUnfolding)) continue;
      const summary = this.summarise(instant, at);
      if (summary.isPlain ? hasSettled && this.needsResult(summary) : !this.isTold(summary))
        planned.push(this.toTimed(summary, at));
      else if (at === now) this.askedAt = now;
    }
    const [first] = planned;
    if (!first || isAtRest) return planned;
    // Time alone makes a wait long, and ends the lesson.
    const later = [...new Set([now + SECONDS.silence * pace, scriptEnds])]
      .filter((at) => first.at < at && at < next)
      .sort((a, b) => a - b);
    return [first, ...later.map((at) => this.toTimed(this.summarise(instant, at), at))];
  }

  /** Notes that a repeat has replaced the latest news on the screen. */
  seeRepeat(): void {
    this.latest = null;
  }

  /**
   * Adds the outcome to the last caption of a run without a violation, unless all went well.
   * @param keepsReason true if that caption names an observation or an undecided claim
   */
  tellEnd(end: Draft, keepsReason: boolean, instant: Instant): TimedOutcome {
    const { now: at } = instant;
    const summary = this.summarise({ ...instant, judge: () => [] }, at);
    const { stall, events = [] } = summary;
    if (keepsReason && !stall) return { at, draft: end };
    if (summary.isPlain) {
      const result = this.ledger.editedAt === null ? '' : summary.text;
      return { at, draft: { ...end, reason: `${end.reason} ${result}`.trim(), isOutcome: true } };
    }
    const told = { ...end, text: `Finished, with no violation. ${summary.text}`, events };
    const draft: Draft = keepsReason
      ? told
      : { ...told, reason: summary.reason, isOutcome: true, ...(stall && STALLED) };
    return { at, draft, ...(stall && { stall }) };
  }

  /** Adds to the last caption of a run with a violation who is stuck, and which faults matter. */
  explainEnd(end: Draft, { claim, kind, headline }: Verdict, instant: Instant): Draft {
    const { ledger, telling } = this;
    if (ledger.editedAt === null && kind !== 'eventually') return end;
    const isTold = this.findings.has(claim);
    const summary = !isTold && this.summarise({ ...instant, judge: () => [] }, instant.now);
    if (summary && summary.stall) {
      const { text, reason, events = [] } = summary;
      return { ...end, reason: `${text} ${reason}`, events, isOutcome: true };
    }
    const causes = describeCauses(ledger, telling, !isTold);
    // The values that a protocol's claim has read say less than the fault.
    const sentences =
      headline === undefined || isTold ? [end.reason, causes] : [causes, end.reason];
    return { ...end, reason: sentences.join(' ').trim(), isOutcome: true };
  }

  /** A protocol that never rests has no script to wait for. */
  isOver(at: Micros): boolean {
    return at >= (this.sources.settings.scriptEnds ?? 0);
  }

  private listDueTimes({ now, isAtRest }: Instant): Micros[] {
    const { pace, scriptEnds = -1, isBusyAtEnd } = this.sources.settings;
    const silent = Math.max(now, this.newsAt + SECONDS.silence * pace, this.askedAt + pace);
    const due = isAtRest ? now + ACTION_TIME + Math.ceil(SECONDS.rest * pace) : silent;
    // A lesson that comes to rest ends with its last event, which has its own caption.
    const isAhead = scriptEnds > now || (scriptEnds === now && isBusyAtEnd);
    const isFree = this.latest?.kind !== 'action' || scriptEnds >= this.newsAt + ACTION_TIME;
    return [due, ...(isAhead && isFree ? [scriptEnds] : [])].sort((a, b) => a - b);
  }

  /** The effect of a command, and the last sentence of a story, are outcomes themselves. */
  private needsResult({ text }: Summary): boolean {
    const { latest, ledger } = this;
    if (!latest) return this.newsAt > 0;
    if (latest.call?.command) return false;
    if (latest.kind === 'action') return latest.mark !== undefined;
    if (ledger.editedAt !== null && ledger.editedAt >= (this.commandAt ?? 0)) return true;
    return this.commandAt === null && !latest.isBeat && text !== latest.text;
  }

  /** True if the latest caption is the finding that the outcome would only repeat. */
  private isTold({ text, reason, stall }: Summary): boolean {
    return (
      !stall && `${this.latest?.text} ${this.latest?.reason}`.trim() === `${text} ${reason}`.trim()
    );
  }

  private summarise({ isAtRest, judge }: Instant, now: Micros): Summary {
    const { prepared, settings, commentator, script, machines } = this.sources;
    const own = commentator?.summarise(this.telling.scene);
    const isPlain = !own?.stall && this.findings.size === 0;
    if (own) return { ...own, text: startSentence(own.text), isPlain };
    const { lesson } = prepared.scenario;
    const { expect = {} } = lesson.variants.find(({ id }) => id === prepared.spec.variant) ?? {};
    const isOver = this.isOver(now);
    const { isLiteral } = this.telling.guide.words ?? {};
    const verdicts = (isAtRest || isOver ? judge() : []).map((verdict) => {
      return { ...verdict, tone: getTone(verdict, lesson, { expect }, isLiteral) };
    });
    const state = {
      now,
      isAtRest,
      isOver,
      patience: SECONDS.silence * settings.pace,
      verdicts: verdicts.filter(({ claim }) => !this.findings.has(claim)),
      told: [...this.findings.values()].map((one) => (one.at < this.newsAt ? addTime(one) : one)),
      baseline: (this.baseline ??= readBaseline(script.unedited, lesson)),
      lastStep: script.lastStep,
      describeMachines: () => machines.describeStates(),
      // The author's sentence may say what never happens.
      findStoryLine: (one: Verdict) => (isAtRest ? script.findLastLine(one)?.text : undefined),
    };
    return summarise(state, this.ledger, this.telling);
  }

  private toTimed(summary: Summary, at: Micros): TimedOutcome {
    const { text, reason, events, stall, isPlain } = summary;
    const findings = isPlain ? [] : [...this.findings];
    const [claim, finding] =
      findings.findLast(([, one]) => one.isViolation) ?? findings.at(-1) ?? [];
    const tone = finding?.isViolation ? 'violated' : stall ? 'observed' : finding?.tone;
    const draft: Draft = {
      kind: tone ? 'finding' : 'result',
      text,
      reason,
      isOutcome: true,
      ...(events && { events }),
      ...(tone && { tone }),
      ...(claim !== undefined && { claim }),
    };
    return { at, draft, ...(stall && { stall }) };
  }
}

/** A story's sentence is in the present tense, and later news may have outdated it. */
function addTime(finding: ToldFinding): ToldFinding {
  const time = formatRoundedTime(finding.at);
  const reason = finding.reason === '' ? `That was at ${time}.` : `At ${time}: ${finding.reason}`;
  return { ...finding, reason };
}
