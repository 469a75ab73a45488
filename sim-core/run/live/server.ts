/**
 * The server of live views. A request holds the whole spec, so the caller needs no other state. The
 * server keeps its latest run and continues it if it can. Otherwise, as after an undo, it starts
 * the run again.
 */
import { getUint } from '../../base/checked.ts';
import { canonical, type LooseJson } from '../../base/json.ts';
import { bisect } from '../../base/lists.ts';
import { err, ok, type Result } from '../../base/result.ts';
import type { Micros } from '../../base/time.ts';
import { describeNotApplied, toNotApplied } from '../../lesson/words/describe-fault.ts';
import { omitFaultModel } from '../../lesson/fault-model.ts';
import { isLiveId, type LiveSettings } from '../../lesson/live.ts';
import { isObservation } from '../../lesson/observation.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { writeLink } from '../../spec/link.ts';
import { getMaxLinkLength } from '../../spec/link-fields.ts';
import { MAX_INTERVENTIONS, MAX_INTERVENTIONS_LENGTH } from '../../spec/pack-interventions.ts';
import { parseInterventions, parseSpec } from '../../spec/schema.ts';
import type { RunSpec, TimedAction } from '../../spec/spec.ts';
import type { TraceData } from '../../trace/columns.ts';
import { EVENT_KINDS } from '../../trace/event.ts';
import type { MessageSpan } from '../../trace/spans.ts';
import { openTrace } from '../../trace/trace.ts';
import { checkEdits, prepareRun, type PreparedRun } from '../prepare.ts';
import { runCluster, type RunResult } from '../run.ts';
import { findSteps } from '../../spec/steps.ts';
import { readNetwork, resolveAction, type LiveAction } from './actions.ts';
import type { Narration } from './captions/caption.ts';
import type { NarrateScript } from './captions/telling.ts';
import { parseLine } from './console.ts';
import { Episodes } from './episode.ts';
import { GrowingSpans } from './growing-spans.ts';
import { LiveRun, type BreachTimes } from './live-run.ts';
import { findOrdinaryEnd } from './ordinary-end.ts';
import { findLiveSettings } from './settings.ts';
import { readLastMoment, readStatus } from './status.ts';
import type { LiveRequest, LiveSetup, LiveView } from './view.ts';
import { Windows } from './window.ts';
import { buildGuide } from '../../lesson/build-guide.ts';
import { findLaneOrder } from '../lanes/wiring.ts';

/** @param narrateScript tells a lesson or a protocol. A live system does not need its code. */
export type LiveServer = (
  scenarios: readonly Scenario[],
  request: LiveRequest,
  narrateScript?: NarrateScript,
) => Result<LiveView>;

/** @param onTrace gets the whole trace behind each view, which has only a window of it */
export function createLiveServer(onTrace?: (whole: TraceData) => void): LiveServer {
  let latest: Session | null = null;
  return (scenarios, request, narrateScript) => {
    const { spec } = request;
    // A script on the page can request anything. A known list of interventions is checked once.
    const parsed = parseSpec({ ...spec, interventions: [] });
    if (!parsed.ok) return parsed;
    if (!latest?.canContinue(scenarios, spec)) {
      const known = latest?.findBreachTimes(scenarios, spec) ?? null;
      // The old run can then be collected while the new one grows.
      latest = null;
      const started = startSession(scenarios, spec, known, narrateScript);
      if (!started.ok) return started;
      latest = started.value;
    }
    return latest.serve(request, onTrace);
  };
}

function startSession(
  scenarios: readonly Scenario[],
  spec: RunSpec,
  known: BreachTimes | null,
  narrateScript?: NarrateScript,
): Result<Session> {
  const parsed = parseSpec(spec);
  const prepared = parsed.ok ? prepareRun(scenarios, parsed.value) : parsed;
  if (!prepared.ok) return prepared;
  if (findSteps(spec)) return err('A run that follows a list of steps cannot go live.');
  return ok(new Session(prepared.value, spec, known, narrateScript));
}

/** Room in a link for the end, the fingerprint and the view. */
const LINK_MARGIN = 300;
/** Number of later events among which an earlier view looks for a message's arrival. */
const LOOKAHEAD = 5000;

class Session {
  private readonly run: LiveRun;
  private readonly windows: Windows;
  private readonly spans = new GrowingSpans();
  private readonly episodes: Episodes;
  private readonly laneOrder: readonly number[];
  private readonly settings: LiveSettings;
  private key: string;
  /** The requested spec with all actions so far. Its end is not kept up to date. */
  private spec: RunSpec;
  private finished: RunResult | null = null;
  private readonly endings = new WeakMap<RunResult, Narration>();

  constructor(
    private readonly prepared: PreparedRun,
    requested: RunSpec,
    known: BreachTimes | null,
    narrateScript?: NarrateScript,
  ) {
    this.laneOrder = findLaneOrder(prepared);
    this.settings = findLiveSettings(prepared);
    this.run = new LiveRun(prepared, known, narrateScript?.(prepared, this.settings));
    this.windows = new Windows(!isLiveId(requested.scenario));
    this.episodes = new Episodes(this.windows, this.settings.pace, this.settings.scriptEnds);
    this.spec = requested;
    this.key = identify(requested);
  }

  canContinue(scenarios: readonly Scenario[], spec: RunSpec): boolean {
    const isLater = this.findEnd(spec) >= this.run.now;
    return isLater && scenarios.includes(this.prepared.scenario) && identify(spec) === this.key;
  }

  /** Returns null unless the spec is this run without its latest actions. */
  findBreachTimes(scenarios: readonly Scenario[], spec: RunSpec): BreachTimes | null {
    const { interventions } = this.spec;
    const kept = interventions.slice(0, spec.interventions.length);
    const isStart = identify({ ...this.spec, interventions: kept }) === identify(spec);
    if (!isStart || !scenarios.includes(this.prepared.scenario)) return null;
    const undone = interventions.slice(kept.length).map((one) => ('at' in one ? one.at - 1 : -1));
    return { until: Math.min(this.run.now, ...undone), times: this.run.breachTimes };
  }

  serve(request: LiveRequest, onTrace?: (whole: TraceData) => void): Result<LiveView> {
    const { spec, actions = [], at, span: length = 0, needsSetup, settles } = request;
    const { run, prepared } = this;
    const { pace } = this.settings;
    const span = typeof length === 'number' ? length : length.seconds * pace;
    const isFinished = spec.ends !== undefined && !spec.open && actions.length === 0;
    run.advance(this.findEnd(spec), !isFinished);
    if (settles && isFinished) this.settle();
    const added = this.performAll(actions);
    if (!added.ok) return added;
    const asked = Math.max(0, Math.min(Math.floor(at ?? run.now), run.now));
    const now = request.toNextCaption ? this.moveToCaption(asked, isFinished) : asked;
    const { whole, window, status } = this.look(now, span);
    const result = isFinished ? this.finish() : null;
    const next = bisect(whole.length, (event) => getUint(whole.at, event) <= now);
    const verdicts = (result?.verdicts ?? run.listVerdicts()).map((verdict) => {
      const last = verdict.witness.at(-1);
      const time = last === undefined ? null : (whole.at[last] ?? run.now);
      const isObserved = isObservation(
        prepared.scenario.lesson,
        spec.variant,
        verdict.claim,
        verdict.code,
      );
      return { ...verdict, at: time, ...(isObserved && { isObservation: true as const }) };
    });
    onTrace?.(whole);
    const ending = result && now === run.now ? this.tellEnd(result) : null;
    const { current } = ending ?? run.captions.log.read(now);
    const episode = this.episodes.cut(whole, listActionTimes(this.spec), now, current);
    return ok({
      ends: run.now,
      added: added.value,
      at: now,
      nextAt: this.findNextTime(now, whole.at[next]),
      ...window,
      episode,
      status,
      narration: ending ?? run.captions.log.read(now, episode.from),
      verdicts,
      fingerprint: result?.fingerprint ?? run.getFingerprint(),
      events: result?.events ?? whole.length,
      limit: run.findLimit(),
      ...(needsSetup && {
        setup: describeSetup(prepared, this.settings),
        notApplied: run.listNotApplied().map(toNotApplied),
      }),
    });
  }

  /** @param event the time of the next event, if the run has reached it */
  private findNextTime(now: Micros, event: Micros | undefined): Micros | null {
    const outcome = this.run.captions.log.findNextOutcome(now) ?? Infinity;
    const next = Math.min(outcome, event ?? this.run.findNextTime() ?? Infinity);
    return next === Infinity ? null : next;
  }

  private findEnd({ ends, interventions }: RunSpec): Micros {
    const times = listActionTimes({ interventions });
    return ends ?? Math.max(this.settings.starts, ...times);
  }

  private settle(): void {
    const { run, prepared, spec } = this;
    const present = { ...prepared.spec, interventions: spec.interventions, ends: run.now };
    const end = findOrdinaryEnd(prepared.cluster, present);
    if (end === null) run.settle(this.settings.settles);
    else run.advance(end, false);
  }

  private moveToCaption(from: Micros, isFinished: boolean): Micros {
    const { run } = this;
    const known = run.captions.log.findNext(from);
    const { scriptEnds = 0, settles } = this.settings;
    const wait = (run.findNextTime() ?? 0) - run.now;
    const longest = run.now < scriptEnds ? scriptEnds - run.now : Math.max(settles, wait);
    if (known === null && !isFinished) run.advanceToCaption(longest);
    return known ?? run.now;
  }

  private tellEnd(result: RunResult): Narration {
    const { run } = this;
    const narration =
      this.endings.get(result) ?? run.captions.finish(result, run.describeInstant(run.now));
    this.endings.set(result, narration);
    return narration;
  }

  /** Returns the ordinary run that ends now. */
  private finish(): RunResult {
    const { cluster, spec: resolved } = this.prepared;
    const { open: _, ...spec } = { ...resolved, interventions: this.spec.interventions };
    const { now } = this.run;
    if (this.finished?.spec.ends !== now)
      this.finished = runCluster(cluster, { ...spec, ends: now });
    return this.finished;
  }

  private look(at: Micros, span: Micros) {
    const { cluster, scenario } = this.prepared;
    const guide = scenario.family ? buildGuide(scenario) : cluster.guide;
    const whole = { ...this.run.viewTrace(), laneOrder: this.laneOrder, ...(guide && { guide }) };
    const window = this.windows.cut(whole, at - span, at);
    const trace = openTrace(window.trace);
    const moment = readLastMoment(trace, this.spans.read(trace));
    const end = (window.indexes.at(-1) ?? 0) + 1;
    const findArrival = ({ sent, copy }: MessageSpan) => {
      const event = getUint(window.indexes, sent);
      return findPastArrival(whole, event, end) ?? this.run.findArrival(event, copy);
    };
    const network = readNetwork(this.spec.interventions, at);
    const status = readStatus(trace, moment, { cluster, network, findArrival });
    return { whole, window, moment, status };
  }

  private performAll(actions: readonly (LiveAction | string)[]): Result<TimedAction[]> {
    const added: TimedAction[] = [];
    for (const given of actions) {
      const isLine = typeof given === 'string';
      const parsed = isLine ? parseLine(given, this.look(this.run.now, 0).status) : ok([given]);
      if (!parsed.ok) return parsed;
      for (const action of parsed.value) {
        const done = this.perform(action);
        if (!done.ok) return done;
        added.push(done.value);
      }
    }
    return ok(added);
  }

  /** After an error the key may differ from the caller's spec, which then starts the run again. */
  private perform(action: LiveAction): Result<TimedAction> {
    const { run, prepared } = this;
    const { status, moment } = this.look(run.now, 0);
    const resolved = resolveAction(action, status, run.now + 1);
    if (!resolved.ok) return resolved;
    const one = resolved.value;
    const isForced = action.type === 'command' && action.isForced === true;
    const refusal =
      one.do === 'command' && !isForced && prepared.cluster.live?.refuse?.(one, moment.nodes);
    if (refusal) return err(refusal);
    const spec = { ...this.spec, interventions: [...this.spec.interventions, one] };
    const valid = parseInterventions([one]);
    if (!valid.ok) return valid;
    const fits = one.do === 'fault' ? checkEdits(spec.interventions, prepared.cluster) : valid;
    if (!fits.ok) return fits;
    const limit = run.findLimit() ?? findSpecLimit(spec);
    if (limit !== null) return err({ error: limit, code: 'live-limit' });
    this.spec = spec;
    this.key = identify(spec);
    return run.act(one) ? ok(one) : err(describeNotApplied(one));
  }
}

function listActionTimes({ interventions }: Pick<RunSpec, 'interventions'>): Micros[] {
  return interventions.flatMap((one) => ('at' in one ? one.at : [])).sort((a, b) => a - b);
}

function identify({ scenario, variant, seed, parameters, interventions }: RunSpec): string {
  return toText([scenario, variant, seed, parameters, interventions]);
}

/** A spec is plain data. */
function toText(data: readonly unknown[]): string {
  return canonical(data as LooseJson);
}

function findSpecLimit(spec: RunSpec): string | null {
  if (spec.interventions.length > MAX_INTERVENTIONS)
    return `This run has reached its limit of ${MAX_INTERVENTIONS} actions.`;
  const link = writeLink({ spec, view: {} });
  const isFull =
    link.length + LINK_MARGIN > getMaxLinkLength(link) ||
    toText(spec.interventions).length > MAX_INTERVENTIONS_LENGTH;
  return isFull ? 'This run has as many actions as a link can hold.' : null;
}

/** Returns the time at which a message arrived or was lost, at or after an event. */
function findPastArrival(whole: TraceData, sent: number, from: number): Micros | null {
  for (let event = from; event < Math.min(whole.length, from + LOOKAHEAD); event++) {
    if (whole.cause[event] !== sent) continue;
    const kind = EVENT_KINDS[getUint(whole.kind, event)];
    if (kind === 'deliver' || kind === 'lose') return getUint(whole.at, event);
  }
  return null;
}

function describeSetup({ scenario, cluster }: PreparedRun, settings: LiveSettings): LiveSetup {
  return { ...settings, lesson: omitFaultModel(scenario.lesson), links: cluster.network.links };
}
