/**
 * One run of a plan, in Maelstrom's phases:
 *
 *     set-up --> requests and faults --> last replies --> recovery --> final requests
 *
 * `schedule` says how long to wait for what. `virtual-time.ts` and `real-time.ts` pass the time.
 */
import { uniformBelow } from '../../sim-core/base/integers.ts';
import type { Micros } from '../../sim-core/base/time.ts';
import type { Effect } from '../../sim-core/kernel/effects.ts';
import type { Fault } from '../../sim-core/network/faults.ts';
import { createDraw, createTimedChoices, type Draw } from '../draw.ts';
import type { Plan, PlannedFault, PlannedRequest } from '../options.ts';
import type { Runtime } from '../runtime.ts';
import { SERVICES } from '../services/all.ts';
import type { Service } from '../services/service.ts';
import type { Settings } from '../settings.ts';
import { Client, REQUEST, type History } from './client.ts';
import { Cluster, type Actor } from './cluster.ts';
import type { Journal } from './journal.ts';
import { listRules, toFaults } from './network.ts';
import { listIndices, SECOND, toMicros, type NamedWorkload } from './plan.ts';
import { RunState, STALE_NOTE, type NodeError } from './run-state.ts';
import { Server, SET_UP_CLIENT, type ServerContext } from './server.ts';
import { rereadMessage, writeMessage } from './wire.ts';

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
    const state = (this.state = new RunState(nodeCount, () => this.cluster.now));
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
    for (const [name, create] of SERVICES) actors.set(name, () => serve(name, create(draw), state));
    const rules = listRules(settings, clients, runtime.time);
    this.cluster = new Cluster({ choices, actors, rules, recorder: options.journal ?? null });
  }

  /** The time within the plan. */
  get elapsed(): Micros {
    return Math.max(0, this.cluster.now - this.origin);
  }

  /** The caller stops at the run's first error. */
  *schedule(): Generator<Wait, void> {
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
    yield { until: this.cluster.now + toMicros(settings.recovery) };
    const request = workload.createFinal(this.made.map((one) => one.request));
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

  reportEndlessLoop(server: Server): void {
    const sentence = `${server.name} seems to be in an endless loop${server.describeInput()}.`;
    this.state.fail('endless-loop', server.name, sentence);
  }

  private *setUp(): Generator<Wait, void> {
    yield { until: 0 };
    const findLate = () => this.servers.find(({ awaited }) => awaited !== null);
    yield { until: SET_UP_SECONDS * SECOND, isDone: () => !findLate() };
    const late = findLate();
    if (!late) return;
    const { name, awaited } = late;
    const sentence =
      `${name} did not reply to ${awaited} within ${SET_UP_SECONDS} s. It should print ` +
      `${awaited}_ok, with the request’s "msg_id" as "in_reply_to", end the line, and flush it.`;
    this.state.fail('no-set-up-reply', name, sentence, awaited ?? '');
    yield { until: this.cluster.now };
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

function serve(name: string, service: Service, state: RunState): Actor {
  return ({ from, line }) => {
    if (from === undefined) return [];
    const { src, body } = rereadMessage(String(line), true);
    // Nobody waits for a reply to the set-up's client, or to a service.
    if (src === SET_UP_CLIENT || SERVICES.has(src)) return [];
    const effects: Effect[] = [];
    const answer = service(src, body, () => {
      state.staleReplies.set(name, (state.staleReplies.get(name) ?? 0) + 1);
      effects.push({ type: 'note', params: STALE_NOTE });
    });
    const reply = { ...answer, in_reply_to: body['msg_id'] ?? null };
    return [...effects, state.send(name, writeMessage(name, src, reply))];
  };
}
