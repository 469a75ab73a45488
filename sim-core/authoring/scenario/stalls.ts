/**
 * Stalls: a heartbeat keeps a run from coming to rest, so nothing in it is certain to wait forever.
 * A run without a fault has stalled if an operation, or every script, waits for its second half.
 */
import { CALLS_RETURN } from '../../base/calls-return.ts';
import { NO_ERRORS } from '../../base/no-errors.ts';
import { holds, type Claim, type Monitor } from '../../checkers/claim.ts';
import { standardStepper } from '../../kernel/stepper.ts';
import type { Stall } from '../../lesson/scenario.ts';
import { runCluster } from '../../run/run.ts';
import { isLeftOpen, type TraceEvent } from '../../trace/event.ts';
import { listMailbox } from '../../trace/user-script.ts';
import { RUNTIME_FIELD, START, type Build, type StepRequest } from '../program/program.ts';
import { RestWatcher } from './at-rest.ts';
import { createCluster } from './cluster.ts';
import { describeWaits, listDeadlocked, MAY_WAIT_FOREVER } from './deadlock.ts';
import { describeWaitingScripts } from './explain-result.ts';

export function findStall(build: Build, seeds: readonly number[]): Stall | null {
  const plain = createCluster(build, null);
  const hasCalls = plain.claims.some(({ name }) => name === CALLS_RETURN);
  const hasScripts = build.declaration.roles.some(({ script, serves }) => script || serves);
  if (!(hasCalls || hasScripts) || build.declaration.expectsWaits) return null;
  // Without one, the run itself decides (`busy-deadlock.ts`).
  const hasDeadline = !build.declaration.isOpenEnded;
  const options = { stepper: standardStepper(), skipFingerprint: true };
  for (const seed of seeds) {
    const watcher = new StallWatcher(build, plain.nodes.length);
    const claim: Claim = {
      name: NO_ERRORS,
      kind: 'eventually',
      sentence: 'No run stalls.',
      source: 'Lightcone',
      monitor: () => watcher,
    };
    const cluster = createCluster({ ...build, step: (request) => watcher.step(request) }, null);
    const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
    const { ended } = runCluster({ ...cluster, claims: [claim] }, spec, options);
    if (ended === 'quiet') continue;
    // A run that hits a bound is slow, and has a verdict of its own.
    if (ended !== 'planned') return null;
    const stall =
      (hasCalls && watcher.findOpenOperation(seed)) || (hasDeadline && watcher.findDeadlock(seed));
    if (stall) return stall;
  }
  return null;
}

const IF_SLOW = 'If it needs more time, set a longer sim.duration.';

/** Follows one run. */
class StallWatcher implements Monitor {
  private readonly build: Build;
  private readonly rest: RestWatcher;
  private now = 0;
  /** The last time at which a script went on from a wait. */
  private movedAt: number | null = null;
  /** By node: the time at which its latest operation began. */
  private readonly begunAt = new Map<string, number>();
  private readonly open: TraceEvent[] = [];
  /** By node and timer key: true if that script or request sleeps, or waits with a timeout. */
  private readonly isTimed = new Map<string, boolean>();

  constructor(build: Build, nodeCount: number) {
    this.build = build;
    this.rest = new RestWatcher(nodeCount);
  }

  readonly seeSystem: NonNullable<Monitor['seeSystem']> = (_, system) =>
    this.rest.seeSystem(system);

  readonly verdict = () => holds('', 1);

  readonly see = (event: TraceEvent): void => {
    const { kind, node, type, at, peerPart: key } = event;
    this.rest.see(event);
    this.now = at;
    if (kind === 'begin') this.begunAt.set(node, at);
    if (isLeftOpen(event)) this.open.push(event);
    if (!kind.startsWith('timer')) return;
    const role = this.build.declaration.roles.find(({ nodes }) => nodes.includes(node));
    if ((role?.script || role?.serves) && role.timers.every(({ name }) => name !== type))
      this.isTimed.set(`${node}/${key}`, kind === 'timerSet');
  };

  step(request: StepRequest): ReturnType<Build['step']> {
    const reply = this.build.step(request);
    const next = 'error' in reply ? undefined : reply.changes?.[RUNTIME_FIELD];
    if (next === undefined || request.input.type === START) return reply;
    const isQueued = listMailbox(next).length > listMailbox(request.context[RUNTIME_FIELD]).length;
    if (!isQueued) this.movedAt = this.now;
    return reply;
  }

  findOpenOperation(seed: number): Stall | null {
    const old = this.open.find(({ node }) => !this.isLate(this.begunAt.get(node) ?? 0));
    if (!old || !this.rest.isFaultFree) return null;
    const warning =
      `With seed ${seed}, ${old.node}’s ${old.type} stays open for most of a run that has no ` +
      `fault and never comes to rest.${describeWaitingScripts(this.rest.nodes)} ${IF_SLOW}`;
    return { claim: CALLS_RETURN, warning };
  }

  findDeadlock(seed: number): Stall | null {
    const { movedAt, rest } = this;
    const mayMove = this.isLate(movedAt ?? 0) || [...this.isTimed.values()].includes(true);
    if (mayMove || !rest.isFaultFree) return null;
    const waiting = listDeadlocked(this.build, rest.nodes, movedAt !== null);
    if (waiting.length === 0) return null;
    const start = `There may be a deadlock without a fault with seed ${seed}`;
    const warning = `${start}: the run stays busy, but no script moves in its second half.`;
    const waits = describeWaits(this.build, waiting);
    return { claim: NO_ERRORS, warning: `${warning} ${waits} ${MAY_WAIT_FOREVER}` };
  }

  private isLate(time: number): boolean {
    return time > this.now / 2;
  }
}
