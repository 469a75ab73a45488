/**
 * Shrinking of a timed run. Removing a step would make it late, so this shrinker changes draws
 * instead. The highest draw postpones an event or prevents a fault, and the lowest one brings the
 * violation forward. At last, the draws that do not matter return to the seed.
 */
import { proposeRemovals } from '../../base/delta-debugging.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import type { TimedRun } from '../../lesson/timed-run.ts';
import { findLastEvent, MAX_DRAW, playTimed, toTimedRun } from '../../run/timed/play.ts';
import { withDraws, type MadeDraw, type PlayedRun } from '../../run/timed/play.ts';
import type { Draw } from '../../spec/spec.ts';

/** The approximate cost of setting up a run, in events. */
const RUN_SETUP_COST = 30;

export class TimedShrinker {
  /** Work done so far, in events. */
  spent = 0;
  best: TimedRun;
  private readonly cluster: Cluster;
  private readonly stepper = standardStepper();
  private readonly code: string | undefined;
  /** The draws of the best run, and the number of events, up to its violation. */
  private draws: readonly MadeDraw[] = [];
  private events = Infinity;

  /** @param played a run that violates the claim */
  constructor(
    cluster: Cluster,
    private readonly claim: Claim,
    played: PlayedRun,
    private readonly budget: number,
  ) {
    this.cluster = { ...cluster, claims: [claim] };
    this.code = played.result.verdicts.find((one) => one.claim === claim.name)?.code;
    this.best = toTimedRun(played);
    this.attempt(this.best, 0);
  }

  *shrink(): Generator<void> {
    for (const edit of this.best.interventions.filter((one) => one.do !== 'draws')) {
      const interventions = this.best.interventions.filter((one) => one !== edit);
      if (this.spent < this.budget / 2) this.attempt({ ...this.best, interventions }, 0);
      yield;
    }
    for (let before = Infinity; this.events < before;) {
      before = this.events;
      yield* this.moveDraws(([domain]) => domain);
      yield* this.moveDraws(([domain, key]) => `${domain} ${key}`);
      yield* this.moveDraws((draw) => draw.slice(0, 3).join());
    }
    yield* this.returnDraws();
  }

  private *moveDraws(getGroup: (draw: Draw) => string): Generator<void> {
    for (const group of new Set(this.draws.map(({ draw }) => getGroup(draw)))) {
      for (const value of [MAX_DRAW, 0]) {
        if (this.spent >= this.budget / 2) return;
        const draws = this.draws.map(({ draw }): Draw => {
          return getGroup(draw) === group ? [draw[0], draw[1], draw[2], value] : draw;
        });
        if (this.attempt(withDraws(this.best, draws), 1)) break;
        yield;
      }
    }
  }

  private *returnDraws(): Generator<void> {
    const listChosen = () => this.draws.filter(({ isChosen }) => isChosen).map(({ draw }) => draw);
    const order = { largest: listChosen().length, isForwards: true };
    for (const range of proposeRemovals(() => listChosen().length, order)) {
      if (this.spent >= this.budget) return;
      this.attempt(withDraws(this.best, listChosen().toSpliced(...range)), 0);
      yield;
    }
  }

  /** Keeps the run if it fails in the same way, and at least `gain` events sooner. */
  private attempt(run: TimedRun, gain: number): boolean {
    const { cluster, claim, stepper } = this;
    const played = playTimed(cluster, run, { stepper });
    const { verdicts, events } = played.result;
    const [verdict] = verdicts;
    this.spent += events + RUN_SETUP_COST;
    if (verdict?.outcome !== 'violated' || verdict.code !== this.code) return false;
    const last = Math.min(events, findLastEvent(claim, verdict));
    if (last + gain > this.events) return false;
    this.best = toTimedRun(played, last);
    this.draws = played.draws.filter(({ event }) => event <= last);
    this.events = last;
    return true;
  }
}
