/**
 * The caption engine (docs/internals/captions.md). It records a live run, and words each instant
 * when that instant ends. Captions therefore do not depend on how the run was played.
 */
import { count } from '../../../base/text/format.ts';
import type { Micros } from '../../../base/time.ts';
import type { Verdict } from '../../../checkers/claims/claim.ts';
import type { Recorder } from '../../../kernel/events/recorder.ts';
import { buildGuide } from '../../../lesson/build-guide.ts';
import { listCommands } from '../../commands.ts';
import { isLiveId } from '../../../lesson/live.ts';
import { findTolerance } from '../../../lesson/tolerance.ts';
import type { Intervention, TimedAction } from '../../../spec/spec.ts';
import { EVENT_KINDS, type EventKind, type TraceEvent } from '../../../trace/event.ts';
import { isFaultEvent } from '../../../trace/faults/event-kinds.ts';
import type { Guide } from '../../../trace/guide.ts';
import type { TraceData } from '../../../trace/columns.ts';
import { openTrace, type Trace } from '../../../trace/trace.ts';
import { toShownEvent, toShownNode } from '../../../trace/recorder/record-run.ts';
import type { PreparedRun } from '../../prepare.ts';
import { runCluster, type RunResult } from '../../run.ts';
import type { Caption, CaptionText, Narration } from './caption.ts';
import { CaptionLog, toCaption } from './caption-log.ts';
import { blameAssumption, tellCleanEnd, tellVerdict } from './findings.ts';
import type { Call, Draft, NarratedOptions, Narrator } from './narrator.ts';
import { nameNode, startSentence } from './node-words.ts';
import { RunScene } from './scene.ts';
import { nameCall, tellBegin, tellCommand, tellResult, tellRetry } from './tell-calls.ts';
import { isEffectOf, tellAction, tellFault } from './tell-faults.ts';
import { explainEvent, findTrigger, tellFact, tellNote } from './tell-nodes.ts';
import type { Instant, ScriptNarrator, Telling, TimedOutcome } from './telling.ts';
import { findWaits, mentionWait, type Waits } from './waits.ts';

const ALWAYS_TOLD: readonly EventKind[] = [
  ...(['start', 'command', 'begin', 'end', 'fact', 'note'] as const),
  ...EVENT_KINDS.filter(isFaultEvent),
];
const MESSAGE_KINDS: readonly EventKind[] = ['send', 'deliver', 'lose', 'delay'];
const ACTION_WEIGHTS = { queued: 0, started: 1, fault: 2 } as const;

export class Captioner implements Telling {
  readonly scene: RunScene;
  readonly narrator: Narrator;
  readonly guide: Guide;
  readonly log: CaptionLog;
  readonly recorder: Recorder = {
    event: (event, entered) => {
      this.hasEnteredState ||= entered !== undefined && entered.length > 0;
      this.see(toShownEvent(event), entered);
    },
    settled: (_, node) => this.scene.parts.set(node.name, toShownNode(node).parts),
  };
  private readonly script: ScriptNarrator | undefined;
  private readonly intro: CaptionText;
  private readonly kinds: ReadonlySet<EventKind>;
  private readonly interventions: Intervention[] = [];
  private readonly actions = new Map<Micros, TimedAction[]>();
  /** The events of this instant that may have a caption, each with the action that caused it. */
  private readonly pending = new Map<TraceEvent, TimedAction | undefined>();
  /** The commands among the latest actions that were given together. */
  private burst: readonly TraceEvent[] = [];
  private actedAt: Micros | null = null;
  private waits: Waits = new Map();
  private readonly waited = new WeakSet<Call>();
  /** The claims whose violations have been told. */
  private readonly breached = new Set<string>();
  private hasEnteredState = false;
  private violation: Draft | null = null;
  private trace: Trace | null = null;
  /** The outcomes that are told at their times, unless something happens before. */
  private planned: readonly TimedOutcome[] = [];
  /** The entry of the outcome that stands. */
  private outcome: Caption | null = null;

  constructor(
    private readonly prepared: PreparedRun,
    private readonly viewTrace: () => TraceData,
    narrateScript?: (telling: Telling) => ScriptNarrator,
  ) {
    const { cluster, scenario, spec } = prepared;
    const options: NarratedOptions = cluster.live ?? {};
    const names = cluster.nodes.map(({ name }) => name);
    this.guide = (scenario.family ? buildGuide(scenario) : cluster.guide) ?? {};
    const isProtocol = this.guide.words?.isLiteral === true;
    this.scene = new RunScene(names, (index) => this.openTrace().event(index), isProtocol);
    this.script = options.narrate ? undefined : narrateScript?.(this);
    this.narrator = options.narrate?.() ?? this.script ?? {};
    this.kinds = new Set([...ALWAYS_TOLD, ...(this.narrator.eventKinds ?? [])]);
    this.intro = this.script?.open(introduce(prepared)) ?? introduce(prepared);
    this.log = new CaptionLog(this.intro);
    for (const one of spec.interventions) this.expect(one);
  }

  /** True if the claim's violations after the first are needed too. */
  needsRepeats(claim: string): boolean {
    const isLesson = this.script !== undefined && !isLiveId(this.prepared.spec.scenario);
    return isLesson || this.narrator.repeatedClaims?.includes(claim) === true;
  }

  /** Announces an intervention before its time. */
  expect(one: Intervention): void {
    this.interventions.push(one);
    if ('at' in one) this.actions.set(one.at, [...(this.actions.get(one.at) ?? []), one]);
  }

  openTrace(): Trace {
    if (this.trace) return this.trace;
    const data = this.viewTrace();
    // Indexing the states would take as long as the run is.
    const states = { ...data.states, fields: [], slot: new Uint8Array() };
    return (this.trace = openTrace({ ...data, states, guide: this.guide }));
  }

  /** @param breaches the verdicts that have become violated in this instant */
  endInstant(instant: Instant, breaches: readonly Verdict[]): void {
    this.passTime(instant.now - 1);
    if (this.pending.size + breaches.length > 0 || this.hasEnteredState) this.tellInstant(breaches);
    this.planned = this.script?.planOutcome(instant) ?? [];
    this.passTime(instant.now);
  }

  /** Tells the outcomes that are due by a time, up to which nothing else has happened. */
  passTime(until: Micros): void {
    const { planned, script, log, intro } = this;
    if (!script || (planned[0]?.at ?? Infinity) > until) return;
    this.planned = planned.filter(({ at }) => at > until);
    for (const { at, stall, draft } of planned.filter((one) => one.at <= until)) {
      const worded = script.reword(draft);
      const isNew = script.beginOutcome();
      const entry = isNew || !this.outcome ? log.addOutcome(worded, at) : this.outcome;
      this.outcome = entry;
      const current = toCaption(worded, entry.id, entry.at);
      log.show({ at, intro, current, ...(stall && { stall }) });
    }
  }

  /** The time of the next outcome, if it comes before the next instant. */
  get outcomeAt(): Micros | null {
    return this.planned[0]?.at ?? null;
  }

  /** Returns the narration of the run if it is finished now. It tells every violation. */
  finish(result: RunResult, instant: Instant): Narration {
    const { script, log, guide } = this;
    const { intro, history, current: shown, stall: waiting } = log.read(instant.now);
    const drafts = this.tellViolations(result, instant);
    const clean = drafts.length === 0 && script?.tellCleanEnd(result.verdicts, instant);
    if (drafts.length === 0) drafts.push(clean ? clean.draft : tellCleanEnd(result, guide, shown));
    const last = drafts.map((draft, n) => {
      return toCaption(script?.reword(draft) ?? draft, log.nextId + n, instant.now);
    });
    const stall = clean ? clean.stall : waiting;
    return {
      intro,
      history: [...history, ...last],
      current: last.at(-1) ?? null,
      ...(stall && { stall }),
    };
  }

  private tellInstant(breaches: readonly Verdict[]): void {
    const { scene, pending } = this;
    this.hasEnteredState = false;
    scene.tracker.endInstant(scene.now, (node) => scene.getStatus(node) === 'paused');
    const told: Draft[] = [];
    for (const [event, action] of pending) told.push(...this.tell(event, action));
    for (const verdict of breaches) told.push(...this.tellBreach(verdict, told));
    for (const { claim } of breaches) this.breached.add(claim);
    const drafts = this.script?.tellInstant(told, breaches) ?? told;
    pending.clear();
    this.waits = findWaits(this);
    // A live system starts up before the user sees it.
    if (this.actedAt !== null || !isLiveId(this.prepared.spec.scenario)) {
      for (const draft of [...drafts, ...this.tellWaits(drafts)]) this.add(draft);
      this.violation = drafts.findLast(({ tone }) => tone === 'violated') ?? this.violation;
    }
    if (this.script?.hasOutcome) return;
    this.showCurrent(scene.now);
    // An action keeps its own instant, so that a paused run answers every click.
    if (this.actedAt === scene.now && this.log.weighAction(this.getActionWeight()))
      this.showCurrent(scene.now + 1);
  }

  private add(draft: Draft): void {
    const { kind, call } = draft;
    const wasQueued = call?.command && call.begin.at > (this.actedAt ?? Infinity);
    if (kind === 'result' && wasQueued) this.log.makeWayFor(call);
    const { script, scene } = this;
    if (script && !draft.update) this.log.expire(scene.now - script.readingTime, draft);
    this.log.add(script?.reword(draft) ?? draft, scene.now);
  }

  private see(event: TraceEvent, entered?: readonly string[]): void {
    const { scene } = this;
    this.passTime(event.at - 1);
    this.trace = null;
    scene.see(event);
    const due = this.actions.get(event.at);
    const action = due?.find((one) => isEffectOf(one, event));
    if (action) due?.splice(due.indexOf(action), 1);
    const isNeeded = this.script?.see(event, entered) || this.isNeeded(event);
    if (action || isNeeded) this.pending.set(event, action);
  }

  private isNeeded(event: TraceEvent): boolean {
    if (this.kinds.has(event.kind)) return true;
    if (!MESSAGE_KINDS.includes(event.kind)) return false;
    const isOfCall = this.scene.tracker.findOpen(event) !== undefined;
    return isOfCall || (this.narrator.messageTypes ?? []).includes(event.type);
  }

  private tell(event: TraceEvent, action: TimedAction | undefined): readonly Draft[] {
    const { narrator, scene } = this;
    const generic = action ? this.startAction(event, action) : this.tellEvent(event);
    const told = narrator.tell ? narrator.tell(event, scene, generic) : generic;
    if (told === null) return [];
    const drafts = [told].flat().map((draft) => {
      if (draft !== generic || draft.reason !== '') return this.mentionHurry(draft, event);
      return { ...draft, reason: explainEvent(event, this) };
    });
    const call = event.kind === 'end' && scene.findCall(event);
    return call ? drafts.map((draft) => ({ call, ...draft })) : drafts;
  }

  /** Without this, a slow message would seem to have caused a timeout that the user forced. */
  private mentionHurry(draft: Draft, event: TraceEvent): Draft {
    const isRetry = draft.kind === 'result' && draft.call?.node === event.node;
    const trigger = (isRetry || event.kind === 'end') && findTrigger(event, this.scene);
    if (!trigger || this.pending.get(trigger)?.do !== 'hurry') return draft;
    return { ...draft, reason: `You fired its timer. ${startSentence(draft.reason)}` };
  }

  private startAction(event: TraceEvent, action: TimedAction): Draft {
    this.log.startEpisode(false);
    // Each action takes a microsecond.
    if (this.actedAt === null || event.at > this.actedAt + 1) {
      this.burst = [];
      this.log.startBurst();
    }
    this.actedAt = event.at;
    if (action.do !== 'command') return tellAction(action, event, this);
    this.burst = [...this.burst, event];
    return tellCommand(event, this.burst, this);
  }

  private getActionWeight(): number {
    const command = this.burst.at(-1);
    if (command?.at !== this.actedAt) return ACTION_WEIGHTS.fault;
    const isQueued = this.scene.tracker.listQueued().some(({ event }) => event === command);
    return isQueued ? ACTION_WEIGHTS.queued : ACTION_WEIGHTS.started;
  }

  private tellEvent(event: TraceEvent): Draft | null {
    const { kind, at } = event;
    if (kind === 'fact') return tellFact(event, this.guide);
    if (kind === 'note') return tellNote(event);
    if (isFaultEvent(kind)) {
      const draft = tellFault(event, this);
      if (draft && kind !== 'linkDown' && !this.script) this.log.startEpisode(true);
      return draft;
    }
    const call = this.scene.findCall(event);
    if (!call) return null;
    if (kind === 'begin') return at === this.burst.at(-1)?.at ? null : tellBegin(call, this);
    return kind === 'end' ? tellResult(event, call, this) : tellRetry(event, call, this);
  }

  private tellBreach(verdict: Verdict, told: readonly Draft[]): Draft[] {
    const { narrator, scene, prepared } = this;
    const generic = tellVerdict(verdict, prepared, this.guide);
    if (!generic || (!this.script && told.some(({ claim }) => claim === verdict.claim))) return [];
    const draft = narrator.tellFinding ? narrator.tellFinding(verdict, scene, generic) : generic;
    if (draft !== generic || this.breached.has(verdict.claim)) return draft ? [draft] : [];
    const interventions = this.interventions.filter((one) => !('at' in one) || one.at <= scene.now);
    const isGuaranteed = findTolerance(prepared.scenario, prepared.spec.variant) !== null;
    if (draft.tone !== 'violated' || !isGuaranteed || interventions.length === 0) return [draft];
    const spec = { ...prepared.spec, interventions, ends: scene.now, open: true } as const;
    return [blameAssumption(draft, prepared, runCluster(prepared.cluster, spec))];
  }

  /** A wait gets no caption of its own if another caption of its instant will mention it. */
  private tellWaits(told: readonly Draft[]): Draft[] {
    if (this.script?.isFollowed || this.script?.hasOutcome) return [];
    return [...this.waits].flatMap(([call, reason]): Draft[] => {
      const isOwn = told.at(-1)?.call === call;
      const start = isOwn && told.at(-1)?.kind === 'action' ? told.at(-1)?.topic : undefined;
      const text = `${nameCall(call, this)} waits.`;
      // A script may repeat one call without end.
      const topic = start ?? (this.script && !call.command ? text : `wait ${call.begin.index}`);
      const isNew = told.length === 0 && !this.waited.has(call);
      this.waited.add(call);
      if (!isOwn && !isNew) return [];
      const update = () => {
        const present = this.waits.get(call);
        return present === undefined ? null : { reason: present };
      };
      return [{ kind: 'progress', text, reason, topic, call, update }];
    });
  }

  private showCurrent(from: Micros): void {
    const { narrator, scene, log } = this;
    const intro = narrator.introduce?.(scene) ?? this.intro;
    const chosen = log.choose(scene);
    const { size } = this.waits;
    const waiting = size > 0 && `${count(size, 'call')} ${size > 1 ? 'wait' : 'waits'}`;
    const stall = narrator.findStall?.(scene) ?? waiting;
    const change = { at: from, intro, isAhead: from > scene.now, ...(stall && { stall }) };
    if (!chosen) return log.show({ ...change, current: null });
    const { id, at } = chosen.entry;
    const mark = chosen.isRepeat ? undefined : chosen.entry.mark;
    const mentioning = mentionWait(chosen.draft, this.waits, this);
    const { text, reason, isWait } = narrator.reword?.(mentioning, scene) ?? mentioning;
    const { isWait: _, mark: __, ...draft } = mentioning;
    const worded = { ...draft, text, reason, ...(isWait && { isWait }), ...(mark && { mark }) };
    log.show({ ...change, current: toCaption(worded, id, at) });
  }

  /**
   * Tells the violations of a finished run that no caption has told, and the main one last. It
   * changes nothing, because the run can be opened again.
   */
  private tellViolations(result: RunResult, instant: Instant): Draft[] {
    const { prepared, guide, violation } = this;
    const found = result.verdicts
      .flatMap((verdict) => tellVerdict(verdict, prepared, guide) ?? [])
      .filter(({ tone }) => tone === 'violated');
    const [first] = found;
    if (!first) return [];
    const told = found.find(({ claim }) => claim === violation?.claim);
    const isKept = violation && told && !this.script;
    const { mark: _, ...draft } = isKept
      ? violation
      : this.explainEnd(told ?? first, result, instant);
    const untold = found
      .filter((one) => one !== (told ?? first) && !this.breached.has(one.claim ?? ''))
      .map(({ mark: __, ...one }) => one);
    return [...untold, { ...draft, text: `Finished. ${draft.text}` }];
  }

  /** The narrator may know the bug behind a lack of progress. */
  private explainEnd(generic: Draft, result: RunResult, instant: Instant): Draft {
    const verdict = result.verdicts.find(({ claim }) => claim === generic.claim);
    const draft = verdict && this.narrator.tellFinding?.(verdict, this.scene, generic);
    if (draft && draft !== generic) return draft;
    const blamed = blameAssumption(generic, this.prepared, result);
    return (verdict && this.script?.explainEnd(blamed, verdict, instant)) ?? blamed;
  }
}

function introduce({ scenario, cluster }: PreparedRun): CaptionText {
  const faults = 'Click a node to crash it, or a message to drop it.';
  const [command] = listCommands(cluster.nodes);
  return {
    text: `“${scenario.lesson.title}” runs live on ${count(cluster.nodes.length, 'node')}.`,
    reason: command ? `Give ${nameNode(command.node)} a command. ${faults}` : faults,
  };
}
