/**
 * The narrator of every lesson and protocol. It tells the story's own sentences while they apply,
 * and chooses among generated ones. A script does not wait for a reader, so most events go untold.
 */
import { canonical } from '../../../../base/json.ts';
import type { Micros } from '../../../../base/time.ts';
import type { Verdict } from '../../../../checkers/claims/claim.ts';
import type { LiveSettings } from '../../../../lesson/live.ts';
import { isInTransit, type EventKind, type TraceEvent } from '../../../../trace/event.ts';
import { isFaultEvent } from '../../../../trace/faults/event-kinds.ts';
import { getActor } from '../../../../trace/words/facts.ts';
import type { PreparedRun } from '../../../prepare.ts';
import { findCaller } from '../../../story/operations.ts';
import { MAX_OUTCOME_LENGTH, MAX_REASON_LENGTH, type CaptionText } from '../caption.ts';
import type { CommentedOptions, Commentator } from '../commentator.ts';
import type { Call, Draft, Scene } from '../narrator.ts';
import { startSentence } from '../node-words.ts';
import { Outcomes } from '../outcome/outcomes.ts';
import { nameCallOf } from '../tell-calls.ts';
import { explainEvent } from '../tell-nodes.ts';
import type { Instant, NarrateScript, ScriptNarrator, Telling, TimedOutcome } from '../telling.ts';
import { introduceLesson } from './intro.ts';
import { breakLines, fitLines, keepSentences, toPlainWords } from './lines.ts';
import { MachineNews } from './machine-news.ts';
import { nameSendSeries, toNews, WEIGHTS, type News } from './news.ts';
import { Script, type ScriptLine } from './script.ts';
import { explainFinding, fitFinding, summariseVerdicts, tellRepeat } from './verdicts.ts';

export const narrateLesson: NarrateScript = (prepared, settings) => (telling) =>
  new LessonNarrator(prepared, settings, telling);

/** Real seconds at normal speed: to read a caption, and the silence before a call's start. */
const SECONDS = { reading: 3, beforeStart: 1 } as const;
/** After this many captions since the latest fault or action, a series only fills long silences. */
const MAX_REPEATS = 3;
const MAX_LOSSES = 2;
const MAX_KEY_NEWS = 8;
const BOOKKEEPING: readonly EventKind[] = ['step', 'take', 'timerSet', 'timerCancelled'];

interface OtherNews {
  readonly draft: Draft;
  /** True if it says nothing that should replace the outcome. */
  readonly isRepeat: boolean;
}

class LessonNarrator implements ScriptNarrator {
  readonly readingTime: Micros;
  private readonly script: Script;
  private readonly machines: MachineNews;
  private readonly commentator: Commentator | undefined;
  private readonly outcomes: Outcomes;
  /** The commentator's topics since the latest fault or action. */
  private readonly topics = new Set<string>();
  private readonly callers = new WeakMap<TraceEvent, string>();
  /** The events that the story's patterns match. */
  private readonly decisive = new WeakSet<TraceEvent>();
  /** By series: the number of its captions since the latest fault or action, and the last one. */
  private readonly repeats = new Map<string, { readonly count: number; readonly text: string }>();
  /** By claim: the line that explained its violation. */
  private readonly causes = new Map<string, ScriptLine>();
  /** By claim: the number of its violations. */
  private readonly violations = new Map<string, number>();
  private readonly announced = new WeakSet<Call>();
  /** By node: its latest mark. */
  private readonly marks = new Map<string, string>();
  private keyNews = 0;
  private news: News[] = [];
  /** The events of this instant, if the lesson has a commentator. */
  private events: TraceEvent[] = [];
  private toldAt: Micros = -Infinity;

  constructor(
    private readonly prepared: PreparedRun,
    private readonly settings: LiveSettings,
    private readonly telling: Telling,
  ) {
    this.script = new Script(prepared);
    this.machines = new MachineNews(prepared, telling);
    const options: CommentedOptions = prepared.cluster.live ?? {};
    this.commentator = options.comment?.();
    this.readingTime = SECONDS.reading * settings.pace;
    const { script, commentator, machines } = this;
    this.outcomes = new Outcomes({ prepared, settings, commentator, script, machines }, telling);
  }

  get isFollowed(): boolean {
    return this.script.isFollowed;
  }

  get hasOutcome(): boolean {
    return this.outcomes.isStanding;
  }

  open(generic: CaptionText): CaptionText {
    return introduceLesson(this.prepared, generic);
  }

  see(event: TraceEvent, entered?: readonly string[]): boolean {
    const { kind, why } = event;
    const isTurn = isFaultEvent(kind) && kind !== 'linkDown' && kind !== 'weather';
    this.outcomes.ledger.see(event);
    if (isTurn && !this.script.isFollowed) this.repeats.clear();
    if (isTurn) this.topics.clear();
    if (this.script.see(event, entered)) this.decisive.add(event);
    if (this.commentator && !BOOKKEEPING.includes(kind)) return this.events.push(event) > 0;
    if (this.decisive.has(event) || why === 'you' || this.machines.isStep(event)) return true;
    if (this.telling.guide.transport?.includes(event.type)) return false;
    const tellsSends = this.telling.guide.words?.isLiteral === true || this.toldAt < 0;
    if (kind === 'send')
      return (
        tellsSends &&
        event.peer !== event.node &&
        !this.repeats.has(nameSendSeries(event, this.telling))
      );
    return isInTransit(kind);
  }

  nameCall(call: Call): string {
    const { guide } = this.telling;
    const { begin, node } = call;
    if ((guide.unfolds || guide.steps?.callers) && !this.callers.has(begin)) {
      const trace = this.telling.openTrace();
      const event = trace.event(begin.index);
      const thread = findCaller(trace, event);
      const actor = getActor(event);
      this.callers.set(begin, thread && thread !== actor ? `${node}’s thread ${thread}` : actor);
    }
    return nameCallOf(this.callers.get(begin) ?? node, call, guide);
  }

  tell(event: TraceEvent, _: Scene, generic: Draft | null): Draft | null {
    if (generic?.kind === 'action') {
      this.repeats.clear();
      return this.machines.tellCommand(event) ?? generic;
    }
    if (!this.isRepeatedMark(event))
      this.news.push(this.machines.read(event) ?? toNews(event, generic, this.telling));
    return null;
  }

  tellInstant(told: readonly Draft[], breaches: readonly Verdict[]): Draft[] {
    const lines = this.script.takeLines(breaches);
    const actions = told.filter(({ kind }) => kind === 'action');
    const comments = this.listComments(lines);
    const unworded = breaches.filter(({ claim }) => !comments.some((one) => one.claim === claim));
    const findings = [
      ...this.tellFindings(told, unworded, lines),
      ...comments.filter(({ kind }) => kind === 'finding'),
    ];
    const causes = [...this.causes.values()];
    const beats = lines
      .filter((line) => !causes.includes(line) && !comments.some((one) => isToldBy(line, one)))
      .map((line) => this.tellLine(line));
    const key = this.tellKeyNews(lines)
      .filter(({ call }) => !call || !comments.some((one) => one.call === call))
      .map((draft) => this.foldRoutine(draft));
    // A command without a call has only its effects to show.
    const isAnswered =
      actions.every(({ call, mark, update }) => update && !call && !mark) &&
      this.telling.scene.queued.length === 0;
    const hasRoom = key.length + lines.length === 0 && (actions.length === 0 || isAnswered);
    const own = comments.filter(({ kind }) => kind !== 'finding');
    const others =
      hasRoom && !this.commentator ? this.tellOtherNews() : own.map((one) => this.sortComment(one));
    const all = [...actions, ...key, ...others.map(({ draft }) => draft), ...beats, ...findings];
    const news = all.filter(
      (one) => !others.some(({ draft, isRepeat }) => isRepeat && draft === one),
    );
    this.outcomes.seeNews(news.map((draft) => this.reword(draft)));
    if (news.length === 0 && all.length > 0) this.outcomes.seeRepeat();
    // The outcome already covers what repeats.
    const drafts = this.hasOutcome ? [] : all;
    this.news = [];
    this.events = [];
    this.machines.endInstant();
    if (drafts.length > 0) this.toldAt = this.telling.scene.now;
    return drafts;
  }

  planOutcome(instant: Instant): TimedOutcome[] {
    return this.outcomes.plan(instant);
  }

  beginOutcome(): boolean {
    const isNew = !this.outcomes.isStanding;
    this.outcomes.isStanding = true;
    return isNew;
  }

  reword<Words extends CaptionText>(words: Words): Words {
    if ('isUncut' in words) return words;
    const limit = 'isOutcome' in words ? MAX_OUTCOME_LENGTH : MAX_REASON_LENGTH;
    if (this.telling.guide.words?.isLiteral) return { ...words, ...fitLines(words, limit) };
    const plain = { text: toPlainWords(words.text), reason: toPlainWords(words.reason) };
    return { ...words, ...fitLines(plain, limit) };
  }

  explainEnd(draft: Draft, verdict: Verdict, instant: Instant): Draft {
    const own = this.commentator?.tellEnd?.(verdict, this.telling.scene);
    // A broken assumption stays the reason.
    if (own) return { ...draft, ...own, ...(draft.isUncut && { reason: draft.reason }) };
    const line = this.causes.get(verdict.claim) ?? this.script.findLastLine(verdict);
    const fits = line && keepSentences(line.text) !== '';
    const reason = explainFinding(draft, verdict, fits ? line : undefined, this.telling);
    const told = { ...draft, reason };
    return draft.isUncut ? told : this.outcomes.explainEnd(told, verdict, instant);
  }

  tellCleanEnd(verdicts: readonly Verdict[], instant: Instant): TimedOutcome {
    const end = summariseVerdicts(verdicts, this.prepared, this.script, this.telling);
    // Without verdicts, the outcome would give away what a course hides.
    if (verdicts.length === 0) return { at: instant.now, draft: end };
    const isUndecided = verdicts.some(({ outcome }) => outcome === 'unknown');
    return this.outcomes.tellEnd(end, end.kind === 'finding' || isUndecided, instant);
  }

  private sortComment(draft: Draft): OtherNews {
    const { topic = draft.text } = draft;
    const isRepeat = this.topics.has(topic) && !draft.call?.command;
    this.topics.add(topic);
    return { draft, isRepeat };
  }

  /** The story's lines outrank all comments but findings. An unchecked claim has no finding. */
  private listComments(lines: readonly ScriptLine[]): Draft[] {
    const { claims } = this.prepared.cluster;
    const comments = this.commentator?.tell(this.events, this.telling.scene) ?? [];
    return comments.flatMap((draft): Draft[] => {
      if (claims.some(({ name }) => name === draft.claim))
        return [lines.length > 0 ? { ...draft, isBeat: true } : draft];
      if (lines.length > 0) return [];
      if (draft.kind !== 'finding') return [draft];
      const { tone: _, claim: __, mark, ...plain } = draft;
      return [{ ...plain, kind: 'result', ...(mark && { mark: { ...mark, label: '' } }) }];
    });
  }

  /** A node may record its decision again, as for each copy of a request. That decides nothing. */
  private isRepeatedMark(event: TraceEvent): boolean {
    if (event.kind !== 'fact' || event.type !== 'marked') return false;
    const mark = canonical(event.data);
    const isRepeat = this.marks.get(event.node) === mark;
    this.marks.set(event.node, mark);
    return isRepeat && !this.decisive.has(event);
  }

  /** A finding without a line of its own takes the one that tells its instant. */
  private tellFindings(
    told: readonly Draft[],
    breaches: readonly Verdict[],
    lines: readonly ScriptLine[],
  ): Draft[] {
    const findOwn = ({ claim }: Verdict) => lines.findLast((line) => line.claim === claim);
    const isExplained = (verdict: Verdict) => Number(findOwn(verdict) !== undefined);
    // The last finding is the one on the screen.
    const sorted = breaches.toSorted((a, b) => isExplained(a) - isExplained(b));
    // A longer line would replace the headline, without saying what is violated.
    const brief = lines.findLast(({ text }) => keepSentences(text) === text);
    const drafts = sorted.flatMap((verdict): Draft[] => {
      const draft = told.find(
        ({ claim, events }) => claim === verdict.claim && events === verdict.witness,
      );
      if (!draft) return [];
      const count = (this.violations.get(verdict.claim) ?? 0) + 1;
      this.violations.set(verdict.claim, count);
      if (count > 1) return [tellRepeat(draft, verdict, count, this.telling)];
      const line = findOwn(verdict) ?? (verdict === sorted.at(-1) ? brief : undefined);
      if (line) this.causes.set(verdict.claim, line);
      const finding = fitFinding(draft, explainFinding(draft, verdict, line, this.telling));
      return [line ? { ...finding, isBeat: true } : finding];
    });
    return drafts.sort((a, b) => Number(a.isBeat ?? 0) - Number(b.isBeat ?? 0));
  }

  private tellLine({ event, text: sentence, label, title }: ScriptLine): Draft {
    const hasTitle = title !== '' && keepSentences(sentence) === sentence;
    const { text, reason } = hasTitle
      ? { text: `${title}.`, reason: sentence }
      : breakLines(sentence);
    const own = this.news.find((one) => one.event.index === event)?.event;
    const cause = reason === '' && own?.kind === 'fact' ? explainEvent(own, this.telling) : '';
    return {
      kind: 'result',
      text,
      reason: reason || cause,
      mark: { event, label },
      isWhole: true,
      isBeat: true,
    };
  }

  /** Tells faults, edits and the results of commands, unless a line of the story does. */
  private tellKeyNews(lines: readonly ScriptLine[]): Draft[] {
    const { scene } = this.telling;
    const covered = lines.flatMap(({ event }) => scene.findEvent(event) ?? []);
    const drafts = this.news.flatMap(({ event, weight, word }): Draft[] => {
      const isCovered = covered.some(
        ({ kind, node }) => kind === event.kind && node === event.node,
      );
      const draft = weight === WEIGHTS.key && !isCovered && word();
      return draft ? [{ ...withoutTopic(draft), kind: 'result' }] : [];
    });
    const [first, ...others] = new Map(drafts.map((draft) => [draft.text, draft])).values();
    if (!first) return [];
    // Only one caption of an instant reaches the screen, so simultaneous faults share it.
    // The second line usually gives the cause, which these are not.
    const reason = `Also: ${others.map(({ text }) => startSentence(text)).join(' ')}`;
    const canShare =
      others.length > 0 && keepSentences(reason) === reason && !drafts.some((one) => one.call);
    return canShare ? [{ ...others.at(-1), ...first, reason, isWhole: true }] : [first, ...others];
  }

  /** A long series of scripted faults shares one entry, which keeps the story in the history. */
  private foldRoutine(draft: Draft): Draft {
    if (!this.isFollowed || ++this.keyNews <= MAX_KEY_NEWS) return draft;
    const { mark: _, ...unnumbered } = draft;
    return { ...unnumbered, topic: 'routine', isTally: true };
  }

  /** Tells the most important news that is no repeat. */
  private tellOtherNews(): OtherNews[] {
    const weigh = ({ event, weight }: News) => {
      const isRaised =
        this.decisive.has(event) && !['timerFired', 'deliver', 'step'].includes(event.kind);
      return isRaised ? Math.max(weight, WEIGHTS.step) : weight;
    };
    // An outer call ends after its inner calls.
    const place = ({ event }: News) => (event.kind === 'end' ? -event.index : event.index);
    const order = (a: News, b: News) => weigh(b) - weigh(a) || place(a) - place(b);
    const actors = this.news.flatMap(({ event }) => (this.decisive.has(event) ? event.node : []));
    for (const news of this.news.toSorted(order)) {
      const { event, series, weight } = news;
      const { count = 0, text = '' } = this.repeats.get(series) ?? {};
      const isDecisive =
        weight === WEIGHTS.none ? this.decisive.has(event) : actors.includes(event.node);
      const isAwaited = this.isAwaited(event);
      const worded = (isDecisive || isAwaited || this.isDue(news, count)) && news.word();
      if (!worded || (worded.text === text && !isAwaited)) continue;
      if (worded.call) this.announced.add(worded.call);
      this.repeats.set(series, { count: count + 1, text: worded.text });
      const isResult = weight === WEIGHTS.outcome && !this.script.isFollowed;
      const kind = isResult || isDecisive ? 'result' : 'progress';
      const isSetback = isInTransit(event.kind) || (event.kind === 'end' && event.why !== 'ok');
      const isRepeat =
        count > 0 ||
        (weight <= WEIGHTS.detail && !isDecisive) ||
        (isSetback && this.outcomes.isOver(event.at) && this.hasOutcome);
      return [{ draft: { ...withoutTopic(worded), kind, isWhole: true }, isRepeat }];
    }
    return [];
  }

  /** True for the end of a call whose start or retry was told. */
  private isAwaited(event: TraceEvent): boolean {
    const call = event.kind === 'end' && this.telling.scene.findCall(event);
    return call ? this.announced.has(call) : false;
  }

  private isDue({ event, weight }: News, repeats: number): boolean {
    const silence = event.at - this.toldAt;
    const isSilent = silence >= this.readingTime;
    const { isFollowed } = this.script;
    if (isInTransit(event.kind) && weight > WEIGHTS.detail) return repeats < MAX_LOSSES;
    if (weight > WEIGHTS.detail && isFollowed) return repeats === 0;
    if (weight > WEIGHTS.detail) return repeats < MAX_REPEATS || isSilent;
    if (weight === WEIGHTS.none || repeats > 0) return false;
    if (event.kind === 'begin') {
      const saysLittle =
        isFollowed && this.toldAt >= 0 && !this.telling.scene.findCall(event)?.sent;
      return !saysLittle && silence >= SECONDS.beforeStart * this.settings.pace;
    }
    // A protocol may report nothing but its messages.
    if (this.telling.guide.words?.isLiteral) return !isFollowed || isSilent;
    return isSilent && !isFollowed && (event.kind !== 'send' || this.toldAt < 0);
  }
}

function isToldBy({ event }: ScriptLine, { mark }: Draft): boolean {
  return mark?.event === event;
}

/** This narrator limits repeats itself, and each caption that it tells gets an entry. */
function withoutTopic({ topic: _, ...draft }: Draft): Draft {
  return draft;
}
