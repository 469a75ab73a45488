/**
 * Shrinking of a failed plan, by delta debugging (Zeller and Hildebrandt, 2002). Every trial is an
 * ordinary run, with all faults repaired and the whole recovery time, so a correct program passes
 * it. A trial counts only if it fails in the same way. The budget counts steps, so the result does
 * not depend on the machine.
 */
import { proposeRemovals } from '../../sim-core/base/delta-debugging.ts';
import { count } from '../../sim-core/base/text/format.ts';
import { MAX_SEED } from '../../sim-core/base/random/rng.ts';
import type { Micros } from '../../sim-core/base/time.ts';
import type { Plan } from '../setup/options.ts';
import { executePlan, type FinishedRun } from '../run/execute.ts';
import { HARD_SEED } from '../run/hard-plan.ts';
import { drawPlan, listIndices, SECOND } from '../run/plan.ts';
import type { Subject } from '../run/run.ts';
import type { Work } from '../setup/work.ts';
import { listSimplerFaults, listTimes, moveEarlier, removeNode } from './edits.ts';

/** The start of a process costs about as much as this many steps. */
const START_COST = 200;
const BUDGET = 1_500_000;
/** The requests of a new plan on fewer nodes. */
const REDRAWN_REQUESTS = 300;
/** An edit may shift the random draws, so a plan of up to this many requests gets several seeds. */
const MAX_RESEEDED = 30;
const OTHER_SEEDS = 3;
/** The gaps between a plan's times are shortened to one of these. */
const GAPS = [2000, 20_000, 200_000, 2 * SECOND];

/** Returns the smallest failing run that it finds. */
export function* shrinkPlan(subject: Subject, failed: FinishedRun): Work<FinishedRun> {
  // Trials wait little longer than the failure needed, so the full wait confirms the result.
  const hasty = new Shrinker(subject, failed, 4 * failed.summary.extraWait);
  yield* hasty.shrink();
  const { best } = hasty;
  if (best === failed || !best.isWorthWaiting) return best;
  const confirmed = yield* executePlan(subject, best.run.plan, { title: 'Confirming' });
  if (confirmed.verdict.signature === failed.verdict.signature) return confirmed;
  const patient = new Shrinker(subject, failed);
  yield* patient.shrink();
  return patient.best;
}

class Shrinker {
  private budget: number;
  private otherSeeds = 0;
  private readonly tried = new Set<string>();

  constructor(
    private readonly subject: Subject,
    public best: FinishedRun,
    private readonly maxExtraWait?: Micros,
  ) {
    this.budget = BUDGET + 3 * best.summary.steps;
  }

  /** Requests that nobody made are gone, and the others have the clients that made them. */
  private get plan(): Plan {
    return { ...this.best.run.plan, requests: this.best.run.made };
  }

  *shrink(): Work<void> {
    yield* this.keepWitness();
    if (this.plan.requests.length > MAX_RESEEDED) yield* this.redraw();
    yield* this.reduce();
    const { nodeCount, requests } = this.plan;
    if (nodeCount > 2 || requests.length > 2) {
      this.otherSeeds = OTHER_SEEDS;
      yield* this.reduce();
    }
    yield* this.closeGaps();
  }

  private *reduce(): Work<void> {
    for (let before: FinishedRun | null = null; before !== this.best;) {
      before = this.best;
      yield* this.removeItems('faults');
      yield* this.removeNodes();
      yield* this.removeItems('requests');
      yield* this.simplify();
    }
  }

  /** Guesses that the witness, or the time shortly before it, is enough. */
  private *keepWitness(): Work<void> {
    const { run, verdicts } = this.best;
    const events = new Set(verdicts[0]?.witness);
    const { operations } = run.history;
    const witness = operations.filter(({ begun, ended }) => events.has(begun) || events.has(ended));
    const named = new Set(
      (run.state.error ? operations.slice(-1) : witness).map((one) => one.planned),
    );
    const { plan } = this;
    const requests = plan.requests.filter((one) => named.has(one));
    const first = requests[0];
    const last = requests.at(-1);
    if (!first || !last || (yield* this.attempt({ ...plan, requests }))) return;
    const ends = witness.flatMap(({ planned, begunAt, endedAt }) =>
      planned ? planned.at + (endedAt ?? 0) - (begunAt ?? 0) : [],
    );
    // The faults stay, because the failure may need one that starts later.
    const end = Math.max(last.at, ...ends);
    const earlier = plan.requests.filter(({ at }) => at <= end);
    const start = plan.requests.indexOf(first);
    for (let length = 4; ; length *= 4) {
      const near = earlier.slice(Math.max(0, start - length));
      if ((yield* this.attempt({ ...plan, requests: near })) || length >= start) return;
    }
  }

  /** Fewer nodes change the topology and the quorums, so new plans often do better than edits. */
  private *redraw(): Work<void> {
    const { settings, workload } = this.subject;
    const timeLimit = Math.min(settings.timeLimit, REDRAWN_REQUESTS / settings.rate);
    const seeds = [...(settings.seed === HARD_SEED ? [HARD_SEED] : []), 1, 2, 3];
    for (let nodeCount = 2; nodeCount <= 3 && nodeCount < this.plan.nodeCount; nodeCount++) {
      const concurrency = Math.ceil(settings.concurrency / settings.nodeCount) * nodeCount;
      for (const seed of seeds) {
        const plan = drawPlan({ ...settings, nodeCount, concurrency, timeLimit }, workload, seed);
        if (yield* this.attempt(plan)) return yield* this.keepWitness();
      }
    }
  }

  private *removeItems(field: 'faults' | 'requests'): Work<void> {
    const order = { largest: this.plan[field].length, triesPairs: true };
    for (const range of proposeRemovals(() => this.plan[field].length, order)) {
      if (this.budget <= 0) return;
      yield* this.attempt({ ...this.plan, [field]: this.plan[field].toSpliced(...range) });
    }
  }

  /** Nodes that nobody calls go first, all at once. */
  private *removeNodes(): Work<void> {
    const { plan } = this;
    const called = new Set(plan.requests.map(({ client }) => client % plan.nodeCount));
    const idle = listIndices(plan.nodeCount).filter((node) => node > 2 && !called.has(node));
    if (idle.length > 1) yield* this.attempt(idle.reduceRight(removeNode, plan));
    for (let node = this.plan.nodeCount - 1; node >= 0 && this.plan.nodeCount > 1; node--)
      yield* this.attempt(removeNode(this.plan, node));
  }

  private *simplify(): Work<void> {
    for (const [index, fault] of this.plan.faults.entries()) {
      for (const simpler of listSimplerFaults(fault))
        if (yield* this.attempt({ ...this.plan, faults: this.plan.faults.with(index, simpler) }))
          break;
    }
    const { simplify } = this.subject.workload;
    for (let index = 0; index < Math.min(MAX_RESEEDED, this.plan.requests.length); index++) {
      const { plan } = this;
      const one = plan.requests[index];
      if (!one) return;
      const simpler = (simplify?.(one.request) ?? []).map((request) => ({ ...one, request }));
      // A node's first client also makes the final read, so it needs no lane of its own.
      if (one.client >= plan.nodeCount)
        simpler.push({ ...one, client: one.client % plan.nodeCount });
      for (const edited of simpler) {
        const requests = plan.requests.with(index, edited);
        const isProgress = (run: FinishedRun) => run.run.made[index]?.client === edited.client;
        if (yield* this.attempt({ ...plan, requests }, isProgress)) break;
      }
    }
  }

  /** Periodic messages would fill an idle gap. */
  private *closeGaps(): Work<void> {
    this.otherSeeds = this.subject.settings.latencyDist === 'constant' ? 1 : OTHER_SEEDS;
    for (let index = listTimes(this.plan).length - 1; index > 0; index--) {
      const [from = 0, to = 0] = listTimes(this.plan).slice(index - 1);
      const least = 2000 * this.subject.settings.latency;
      for (const gap of GAPS.map((one) => Math.round(one + least)).filter((one) => one < to - from))
        if (yield* this.attempt(moveEarlier(this.plan, to, to - from - gap))) break;
    }
  }

  private *attempt(plan: Plan, isProgress = (_: FinishedRun) => true): Work<boolean> {
    const seeds = 1 + (plan.requests.length <= MAX_RESEEDED ? this.otherSeeds : 0);
    for (let offset = 0; offset < seeds && this.budget > 0; offset++) {
      const trial = { ...plan, seed: (plan.seed + offset) % (MAX_SEED + 1) };
      const key = plan.requests.length <= MAX_RESEEDED ? JSON.stringify(trial) : '';
      if (key !== '' && this.tried.has(key)) continue;
      this.tried.add(key);
      const { nodeCount, requests } = this.plan;
      const title = `Shrinking ${count(requests.length, 'request')} on ${count(nodeCount, 'node')}`;
      const run = yield* executePlan(this.subject, trial, {
        title,
        maxExtraWait: this.maxExtraWait,
      });
      const { verdict } = run;
      this.budget -= run.run.state.steps + START_COST * plan.nodeCount;
      if (verdict.type === 'endless-loop') this.budget -= BUDGET / 2;
      if (verdict.signature !== this.best.verdict.signature || !isProgress(run)) continue;
      this.best = run;
      return true;
    }
    return false;
  }
}
