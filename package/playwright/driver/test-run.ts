/**
 * The run behind the fixture `scenario`. It is computed in Node, and the page only shows it. While
 * it goes on, a live player continues it. Once it has ended, it is an ordinary run.
 */
import type { SourceMessages } from '../../../sim-core/authoring/source/message-sites.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { borrowRealm } from '../../../sim-core/conventions/realm.ts';
import { formatTime, type Micros } from '../../../sim-core/base/time.ts';
import type { ClaimKind, Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import { describeNotApplied } from '../../../sim-core/lesson/words/describe-fault.ts';
import { findClaimId } from '../../../sim-core/lesson/protocol-names.ts';
import { flagVerdict } from '../../../sim-core/lesson/words/verdict-flags.ts';
import { readNetwork, type LiveAction } from '../../../sim-core/run/live/actions.ts';
import { holdsOnlySoFar } from '../../../sim-core/run/live/decided.ts';
import { planEnd } from '../../../sim-core/run/live/plan-end.ts';
import { LivePlayer } from '../../../sim-core/run/live/player.ts';
import { readLastMoment, readStatus } from '../../../sim-core/run/live/status.ts';
import type { LiveStatus } from '../../../sim-core/run/live/view.ts';
import type { PreparedRun } from '../../../sim-core/run/prepare.ts';
import { runCluster, type RunResult } from '../../../sim-core/run/run.ts';
import { writeRunLink, type LinkView } from '../../../sim-core/spec/link.ts';
import { MAX_END, type RunSpec } from '../../../sim-core/spec/spec.ts';
import { cutTrace } from '../../../sim-core/trace/cut.ts';
import type { EventKind, TraceEvent } from '../../../sim-core/trace/event.ts';
import type { Moment } from '../../../sim-core/trace/moment.ts';
import { openTrace, type Trace } from '../../../sim-core/trace/trace.ts';
import { InputError, unwrap } from '../../input-error.ts';
import { checkNode, describeUnknown, getNode } from './names.ts';
import { readData } from './read-data.ts';
import { RunLog } from './run-log.ts';
import type { NodeState, Operation, ScenarioVerdict } from './scenario-types.ts';

/** The run at one time. */
interface Snapshot {
  readonly trace: Trace;
  readonly moment: Moment;
  readonly status: LiveStatus;
}

export class TestRun {
  /** True if the test has been told of an intervention that matched nothing. */
  hasReportedUnmatched = false;
  /** Tells `advanceUntil` that its condition reads the messages in flight. */
  hasListedMessages = false;
  /** The times at which the run has ended. It goes on if the test acts again. */
  readonly endTimes: Micros[] = [];
  private readonly previews = new WeakMap<RunSpec, TestRun>();
  private player: LivePlayer | null = null;
  /** The spec while there is no player. */
  private resting: RunSpec;
  private recorded: RunResult | null = null;
  /** A log lasts as long as its source, a player or a recorded run, only grows. */
  private readonly logs = new WeakMap<LivePlayer | RunResult, RunLog>();
  /** An action applies or is refused, so only the opened spec's interventions can be unmatched. */
  private areAllApplied: boolean;

  constructor(
    readonly prepared: PreparedRun,
    readonly view: LinkView,
    private readonly allowsUnmatched: boolean,
    readonly getDeclaredMessages: () => SourceMessages,
  ) {
    this.resting = prepared.spec;
    this.areAllApplied = prepared.spec.interventions.length === 0;
  }

  /** @param ends undefined for the time at which the cluster has started */
  startAt(ends: Micros | undefined): void {
    const { spec, scenario } = this.prepared;
    const start = ends === undefined ? spec : { ...spec, ends, open: true as const };
    this.player = unwrap(borrowRealm(() => LivePlayer.start([scenario], start)));
    this.areAllApplied = spec.interventions.length === 0;
    if (ends !== undefined) this.checkReached(ends);
  }

  act(actions: readonly (LiveAction | string)[]): void {
    const player = this.resume();
    for (const name of actions.flatMap(listNamedNodes)) checkNode(name, player.view.status);
    unwrap(borrowRealm(() => player.act(...actions)));
    this.player = player;
  }

  advanceTo(time: Micros): void {
    const now = this.getNow();
    if (time < now)
      throw new InputError(`The run is already at ${formatTime(now)}, after ${formatTime(time)}.`);
    const player = this.resume();
    unwrap(borrowRealm(() => player.advance(time - now)));
    this.player = player;
    this.checkReached(time);
  }

  /** Advances to the next event, but no further than a time. */
  advanceToEvent(latest: Micros): void {
    this.player = this.resume();
    this.advanceTo(Math.min(this.player.view.nextAt ?? latest, latest));
  }

  undoOnError<Value>(work: () => Value): Value {
    const { player } = this;
    const before = player && { spec: player.spec, view: player.view, trace: player.trace };
    const ends = this.endTimes.length;
    try {
      return work();
    } catch (error) {
      this.player = player && Object.assign(player, before);
      this.endTimes.length = ends;
      if (player) this.logs.delete(player);
      throw error;
    }
  }

  /** Returns the run as `finish()` would leave it. This run does not change. */
  previewEnd(): TestRun {
    const spec = this.getSpec();
    if (!spec.open) return this;
    const ended = this.previews.get(spec) ?? this.copy(planEnd(this.prepared, spec, this.getNow()));
    this.previews.set(spec, ended);
    return ended;
  }

  copy(spec: RunSpec, prepared: PreparedRun = this.prepared): TestRun {
    return new TestRun({ ...prepared, spec }, this.view, true, this.getDeclaredMessages);
  }

  finish(after: Micros | undefined): void {
    if (after === undefined && !this.getSpec().open) return this.checkApplied();
    this.resting = after === undefined ? this.previewEnd().getSpec() : this.endAfter(after);
    this.player = null;
    this.checkApplied();
  }

  /** Throws if an intervention has matched nothing so far. */
  checkApplied(): void {
    if (this.allowsUnmatched) return;
    const unmatched = this.areAllApplied ? [] : this.record().notApplied;
    this.areAllApplied = unmatched.length === 0;
    if (this.areAllApplied) return;
    this.hasReportedUnmatched = true;
    throw new InputError(unmatched.map(describeNotApplied).join(' '));
  }

  getSpec(): RunSpec {
    return this.player?.spec ?? this.resting;
  }

  getNow(): Micros {
    return (this.player?.view ?? this.record()).ends;
  }

  getFingerprint(): string {
    return (this.player?.view ?? this.record()).fingerprint;
  }

  getLink(): string {
    return writeRunLink({ spec: this.getSpec(), fingerprint: this.getFingerprint() }, this.view);
  }

  hasVerdict(claim: string): boolean {
    return this.judge().some((one) => one.claim === claim);
  }

  listVerdicts(): ScenarioVerdict[] {
    this.checkApplied();
    const { scenario, spec } = this.prepared;
    return this.judge().map((verdict) => {
      const { claim, outcome, sentence, witness } = verdict;
      const flags = flagVerdict(verdict, scenario.lesson, spec.variant);
      const isEarly = holdsOnlySoFar(verdict, this.getSpec());
      return { claim, outcome, sentence, witness, ...flags, ...(isEarly && { soFar: true }) };
    });
  }

  findVerdict(written: string): ScenarioVerdict {
    const verdicts = this.listVerdicts();
    const id = findClaimId(this.prepared.scenario, written);
    const claims = verdicts.map(({ claim }) => claim);
    const found = verdicts[claims.includes(written) ? claims.indexOf(written) : claims.indexOf(id)];
    if (found) return found;
    throw new InputError(describeUnknown('claim', written, claims));
  }

  getKind(claim: string): ClaimKind {
    return this.getVerdict(claim).kind;
  }

  /** Returns the engine's verdict, which has more fields than a test sees. */
  getVerdict(claim: string): Verdict {
    const found = this.judge().find((one) => one.claim === claim);
    assert(found !== undefined, 'the claim has a verdict');
    return found;
  }

  listEvents(kind: EventKind): TraceEvent[] {
    const trace = this.open();
    const indexes = Array.from({ length: trace.length }, (_, index) => index);
    return indexes.filter((index) => trace.kind(index) === kind).map((index) => trace.event(index));
  }

  readNode(written: string, at: Micros = this.getNow()): NodeState {
    const { moment, status } = this.look(at);
    const { name, is } = getNode(written, status);
    const snapshots = moment.nodes.find((node) => node.name === name)?.state?.parts ?? [];
    const parts = snapshots.map(({ name: part, value, context }) => {
      return [part, { state: value, context, data: readData(context) }] as const;
    });
    const first = parts[0]?.[1] ?? { state: null, context: {}, data: {} };
    return { name, is, ...first, parts: Object.fromEntries(parts) };
  }

  listOperations(written?: string): Operation[] {
    const { operations } = this.readLog();
    if (written === undefined) return [...operations];
    const { name } = getNode(written, this.player?.view.status ?? this.look().status);
    return operations.filter(({ node }) => node === name);
  }

  readLog(): RunLog {
    const source = this.player ?? this.record();
    const data = this.player?.trace ?? this.record().trace;
    assert(data !== null, 'the run was recorded');
    const log = this.logs.get(source) ?? new RunLog(openTrace(data));
    this.logs.set(source, log);
    return log.readOn(log.trace.data === data ? log.trace : openTrace(data));
  }

  look(at: Micros = this.getNow()): Snapshot {
    const now = this.getNow();
    if (at > now)
      throw new InputError(`The run is only at ${formatTime(now)}, before ${formatTime(at)}.`);
    if (this.player) {
      const view = at === now ? this.player.view : unwrap(this.player.look(at));
      const trace = openTrace(view.trace);
      return { trace, moment: readLastMoment(trace), status: view.status };
    }
    const whole = this.open();
    const trace = openTrace(cutTrace(whole.data, whole.lastBefore(at) + 1));
    const moment = readLastMoment(trace);
    const network = readNetwork(this.resting.interventions, at);
    const { cluster } = this.prepared;
    return {
      trace,
      moment,
      status: readStatus(trace, moment, { cluster, network, findArrival: () => null }),
    };
  }

  private endAfter(time: Micros): RunSpec {
    const { open: _, ...spec } = this.getSpec();
    return { ...spec, ends: Math.min(this.getNow() + time, MAX_END) };
  }

  /** A run that has ended goes on from its end. */
  private resume(): LivePlayer {
    if (this.player) return this.player;
    const spec = { ...this.resting, ends: this.getNow(), open: true as const };
    if (!this.resting.open) this.endTimes.push(spec.ends);
    return unwrap(LivePlayer.start([this.prepared.scenario], spec));
  }

  private checkReached(time: Micros): void {
    if (this.getNow() >= time) return;
    const limit = this.player?.view.limit ?? 'This run cannot go on.';
    throw new InputError(limit, { code: 'live-limit' });
  }

  record(): RunResult {
    const spec = this.getSpec();
    if (this.recorded?.spec !== spec)
      this.recorded = runCluster(this.prepared.cluster, spec, { record: true });
    return this.recorded;
  }

  /** A live player does not find a step that reads what another has left in a package. */
  private judge(): readonly Verdict[] {
    const { verdicts } = this.player?.view ?? this.record();
    if (!this.prepared.cluster.findUndone) return verdicts;
    const error = this.record().verdicts.find(({ code }) => code === 'handler-error');
    return verdicts.map((one) => (one.claim === error?.claim ? error : one));
  }

  private open(): Trace {
    const { trace } = this.record();
    assert(trace !== null, 'the run was recorded');
    return openTrace(trace);
  }
}

function listNamedNodes(action: LiveAction | string): readonly string[] {
  if (typeof action === 'string') return [];
  if (action.type === 'partition') return action.groups.flat();
  return 'node' in action ? [action.node] : [];
}
