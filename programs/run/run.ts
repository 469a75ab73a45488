/**
 * One run of a plan, in Maelstrom's phases:
 *
 *     set-up --> requests and faults --> last replies --> recovery --> final requests
 *
 * `schedule` says how long to wait for what. `virtual-time.ts` and `real-time.ts` pass the time.
 */
import { assert } from '../../sim-core/base/assert.ts';
import { formatNumber } from '../../sim-core/base/text/format.ts';
import { uniformBelow } from '../../sim-core/base/random/integers.ts';
import type { Micros } from '../../sim-core/base/time.ts';
import type { Fault } from '../../sim-core/network/faults.ts';
import { createDraw, createTimedChoices, type Draw } from '../workloads/draw.ts';
import type { Plan, PlannedFault, PlannedRequest } from '../setup/options.ts';
import type { Runtime } from '../process/runtime.ts';
import { SERVICES } from '../services/all.ts';
import type { Settings } from './settings.ts';
import { Client, REQUEST, type History } from './client.ts';
import { Cluster, type Actor } from './cluster.ts';
import type { Journal } from './journal.ts';
import { Lives } from './lives.ts';
import { listRules, toFaults } from './network.ts';
import { listIndices, SECOND, toMicros, type NamedWorkload } from './plan.ts';
import { RunState, type NodeError } from './run-state.ts';
import { Server, type ServerContext } from './server.ts';
import { serve } from './service-actor.ts';

/** Everything about a test that its runs share. */
export interface Subject {
  readonly settings: Settings;
  readonly workload: NamedWorkload;
  readonly runtime: Runtime;
  /** The real time after which a step in virtual time counts as endless, if not the usual one. */
  readonly watchdogMillis?: number | undefined;
}

export interface RunOptions {
  readonly journal?: Journal | undefined;
  /** True to collect the nodes' standard error in `log`. */
  readonly printsLog?: boolean;
  /** True to go on until the time limit, even if the plan ends earlier. */
  readonly isFullLength?: boolean;
  /** Ends the run before this step, with an error that is already known. */
  readonly cutOff?: (Omit<NodeError, 'signature'> & { readonly step: number }) | undefined;
}

export interface Wait {
  readonly until: Micros;
  /** Ends the wait early. */
  readonly isDone?: () => boolean;
}

/** The latest final requests, one for each node. */
export interface FinalRound {
  /** The index of its first operation in the history. */
  readonly start: number;
  /** The time from the last reply of the plan until the round began. */
  readonly waited: Micros;
  readonly beganAtRest: boolean;
  readonly hasServerMessages: boolean;
  /** True if a service gave a node a stale reply while that node was answering its client. */
  readonly usedStaleReply: boolean;
}

/** How long a run in virtual time waits beyond a default deadline. */
export const MAX_EXTRA_WAIT = 3600 * SECOND;
/** Busy nodes end that wait earlier. The unit is a message, as in the limit on floods. */
const MAX_WAIT_COST = 1_000_000;
const SET_UP_SECONDS = 10;
const FINAL_ATTEMPTS = 3;

export class Run {
  readonly state: RunState;
  readonly history: History = { operations: [], events: 0 };
  readonly cluster: Cluster;
  readonly servers: readonly Server[];
  /** The requests that were made, with the clients that made them. */
  readonly made: PlannedRequest[] = [];
  /** The lines of standard error that have not been printed yet. */
  readonly log: string[] = [];
  /** The faults that are in place. */
  readonly active = new Set<PlannedFault>();
  /** The server that took the latest step in virtual time. */
  current: Server | null = null;
  onOutput: (server: Server) => void = () => undefined;
  finalRound: FinalRound = {
    start: 0,
    waited: 0,
    beganAtRest: false,
    hasServerMessages: false,
    usedStaleReply: false,
  };
  /** The wait so far beyond the recovery. */
  extraWait: Micros = 0;
  /** The cost at which waiting ends. */
  private waitBudget = Infinity;
  private recoveryStart: Micros = 0;
  /** The time at which the plan started, after the set-up. */
  private origin = Infinity;
  private readonly clients: readonly Client[];
  private readonly nodes: readonly string[];

  constructor(
    readonly subject: Subject,
    readonly plan: Plan,
    readonly options: RunOptions,
  ) {
    const { settings, workload, runtime } = subject;
    const { seed, nodeCount, clientCount } = plan;
    const lives = plan.faults.some(({ type }) => type === 'kill') ? new Lives() : null;
    const state = (this.state = new RunState(nodeCount, () => this.cluster.now, lives));
    const names = settings.nodes.length >= nodeCount ? settings.nodes : [];
    const getName = (index: number) => names[index] ?? `n${index}`;
    const nodes = (this.nodes = listIndices(nodeCount).map(getName));
    const shared = { state, workload, history: this.history };
    // Every node gets a final request, even one that has no client before.
    this.clients = listIndices(Math.max(clientCount, nodeCount)).map(
      (index) => new Client(`c${index + 1}`, getName(index % nodeCount), shared),
    );
    const clients = this.clients.map(({ name }) => name);
    const context: ServerContext = {
      state,
      runtime,
      nodes,
      names: new Set([...nodes, ...clients, ...SERVICES.keys()]),
      setUp: workload.createSetUp?.(nodes) ?? null,
      joinsLines: plan.joinsLines === true,
      keepsLog: options.journal !== undefined,
      readWallClock: (node) => this.cluster.readWallClock(node),
      onLog: (node, lines) => this.addToLog(node, lines),
      beforeStep: (server) => this.beforeStep(server),
      onOutput: (server) => this.onOutput(server),
    };
    this.servers = nodes.map((name) => new Server(name, context, createDraw(seed, name)));
    const actors = new Map<string, () => Actor>();
    for (const one of [...this.servers, ...this.clients]) actors.set(one.name, () => one.act);
    const choices = createTimedChoices(seed, state.readClock);
    const draw: Draw = (count) => uniformBelow(count, choices.u32('service', '', 0));
    for (const [name, create] of SERVICES) {
      lives?.begin(name, 0);
      actors.set(name, () => serve(name, create(draw), state, this.servers));
    }
    const rules = listRules(settings, clients, runtime.time);
    this.cluster = new Cluster({ choices, actors, rules, recorder: options.journal ?? null });
  }

  /** The time within the plan. */
  get elapsed(): Micros {
    return Math.max(0, this.cluster.now - this.origin);
  }

  /** True if no timer is set and no message is in flight. Real time never shows that. */
  get isAtRest(): boolean {
    if (this.subject.runtime.time === 'real') return false;
    return (
      !this.servers.some(({ hasTimer }) => hasTimer) && this.cluster.listInFlight().length === 0
    );
  }

  /** True if the nodes have done all the work that a longer wait allows. */
  get isExhausted(): boolean {
    return this.state.cost > this.waitBudget;
  }

  /** The caller stops at the run's first error. */
  *schedule(extraWait: Micros): Generator<Wait, void> {
    yield* this.setUp();
    const origin = (this.origin = this.cluster.now);
    for (const { at, act } of this.listActions()) {
      yield { until: origin + at };
      act();
    }
    const { settings, workload } = this.subject;
    if (this.options.isFullLength) yield { until: origin + toMicros(settings.timeLimit) };
    yield* this.awaitReplies();
    // The messages in flight arrive, so that the figure shows where they went.
    if (!workload.createFinal)
      return yield { until: this.cluster.now + Math.round(5000 * settings.latency) };
    this.recoveryStart = this.cluster.now;
    yield { until: this.cluster.now + toMicros(settings.recovery) };
    yield* this.readAgain(extraWait);
  }

  /** Makes the final requests, once the wait beyond the recovery has grown to this length. */
  *readAgain(extraWait: Micros): Generator<Wait, void> {
    const { state, cluster } = this;
    if (extraWait > this.extraWait) yield this.extendWait(extraWait - this.extraWait);
    this.extraWait = extraWait;
    const { serverMessages, staleAnswers } = state;
    const start = this.history.operations.length;
    const waited = cluster.now - this.recoveryStart;
    const beganAtRest = this.isAtRest;
    yield* this.makeFinalRequests();
    this.finalRound = {
      start,
      waited,
      beganAtRest,
      hasServerMessages: state.serverMessages > serverMessages,
      usedStaleReply: state.staleAnswers > staleAnswers,
    };
  }

  /** Repeats some requests after the longest wait. */
  *retryLater(requests: readonly PlannedRequest[]): Generator<Wait, void> {
    yield this.extendWait(MAX_EXTRA_WAIT);
    for (const request of requests) {
      this.dispatch(request);
      yield* this.awaitReplies();
    }
  }

  /** Returns a function that removes all later events from the record. The run ends there. */
  mark(): () => void {
    const { state, history, made } = this;
    const { error } = state;
    const operations = history.operations.length;
    const requests = made.length;
    const rewindJournal = this.options.journal?.mark();
    return () => {
      state.error = error;
      history.operations.length = operations;
      made.length = requests;
      rewindJournal?.();
    };
  }

  reportEndlessLoop(server: Server): void {
    const sentence = `${server.name} seems to be in an endless loop${server.describeInput()}.`;
    this.state.fail('endless-loop', server.name, sentence);
  }

  private *setUp(): Generator<Wait, void> {
    const { settings, runtime } = this.subject;
    yield { until: 0 };
    const findLate = () => this.servers.find(({ awaited }) => awaited !== null);
    const isDone = () => !findLate();
    const seconds = Math.max(SET_UP_SECONDS, settings.replyTimeout ?? 0);
    yield { until: toMicros(seconds), isDone };
    const hasDeadline = settings.replyTimeout !== null;
    if (!isDone() && !hasDeadline && runtime.time === 'virtual' && !this.isAtRest)
      yield this.extendWait(MAX_EXTRA_WAIT, isDone);
    // The recovery has a budget of its own.
    this.waitBudget = Infinity;
    const late = findLate();
    if (!late) return;
    const { name, awaited } = late;
    const waited = formatNumber(Math.round(this.cluster.now / SECOND));
    const sentence =
      `${name} did not reply to ${awaited} within ${waited} s. It should print ` +
      `${awaited}_ok, with the request’s "msg_id" as "in_reply_to", end the line, and flush it.`;
    const advice = ' If it is only slow, set a longer deadline with --reply-timeout.';
    if (hasDeadline || this.isAtRest)
      this.state.fail('no-set-up-reply', name, sentence, awaited ?? '');
    else this.state.fail('slow-set-up', name, sentence + advice);
    yield { until: this.cluster.now };
  }

  /** Lightcone chose to wait longer, so what the nodes do meanwhile is not a flood. */
  private extendWait(length: Micros, isDone = (): boolean => false): Wait {
    if (this.waitBudget === Infinity) {
      this.waitBudget = this.state.cost + MAX_WAIT_COST;
      this.state.allowance += 2 * MAX_WAIT_COST;
    }
    return { until: this.cluster.now + length, isDone: () => this.isExhausted || isDone() };
  }

  private *makeFinalRequests(): Generator<Wait, void> {
    const request = this.subject.workload.createFinal?.(this.made.map((one) => one.request));
    assert(request !== undefined, 'only a workload with a final request has a recovery');
    let readers = this.clients.slice(0, this.plan.nodeCount);
    for (let attempt = 0; attempt < FINAL_ATTEMPTS && readers.length > 0; attempt++) {
      if (attempt > 0) yield { until: this.cluster.now + SECOND };
      for (const client of readers) {
        client.prepare(request, null);
        this.cluster.notify(client.name, REQUEST);
      }
      yield* this.awaitReplies();
      readers = readers.filter(({ hasSucceeded }) => !hasSucceeded);
    }
  }

  /** Every call ends by its timeout, and every script is finite. */
  private *awaitReplies(): Generator<Wait, void> {
    const isDone = () => !this.clients.some(({ isBusy }) => isBusy);
    while (!isDone()) yield { until: this.cluster.now + SECOND, isDone };
  }

  /** At equal times, repairs precede faults, and faults precede requests. */
  private listActions(): { readonly at: Micros; readonly act: () => void }[] {
    const { requests, faults } = this.plan;
    return [
      ...faults.map((fault) => ({ at: fault.until, act: () => this.toggle(fault) })),
      ...faults.map((fault) => ({ at: fault.at, act: () => this.toggle(fault) })),
      ...requests.map((one) => ({ at: one.at, act: () => this.dispatch(one) })),
    ].sort((a, b) => a.at - b.at);
  }

  private dispatch({ at, client: wanted, request }: PlannedRequest): void {
    const { clientCount } = this.plan;
    for (let offset = 0; offset < clientCount; offset++) {
      const index = (wanted + offset) % clientCount;
      const client = this.clients[index];
      if (!client || client.isBusy) continue;
      const made = { at, client: index, request };
      this.made.push(made);
      client.prepare(request, made);
      return this.cluster.notify(client.name, REQUEST);
    }
  }

  private toggle(planned: PlannedFault): void {
    if (!this.active.delete(planned)) this.active.add(planned);
    for (const fault of toFaults(planned, this.active, this.nodes)) {
      this.signal(fault);
      this.cluster.inject(fault);
    }
  }

  /** In real time, a fault must reach the process too. */
  private signal(fault: Fault): void {
    const server = 'node' in fault && this.servers.find(({ name }) => name === fault.node);
    if (!server) return;
    if (fault.type === 'crash') {
      server.real?.kill();
      server.silentSince = null;
    } else if (fault.type === 'pause') server.real?.pause();
    else if (fault.type === 'resume') server.real?.resume();
  }

  private addToLog(node: string, lines: readonly string[]): void {
    if (!this.options.printsLog) return;
    const time = (this.cluster.now / SECOND).toFixed(3).padStart(8);
    for (const line of lines) this.log.push(`${time} ${node}  ${line}\n`);
  }

  private beforeStep(server: Server): boolean {
    this.current = server;
    const { cutOff } = this.options;
    if (++this.state.steps !== cutOff?.step) return true;
    this.state.fail(cutOff.type, cutOff.node, cutOff.sentence);
    return false;
  }
}
