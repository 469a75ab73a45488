/**
 * The chance from here on. At an event of a run: keep all luck that has been drawn up to it, draw
 * the rest anew, many times; in what share of these runs is the claim violated?
 *
 *     100 %                     ┌────────      at the start: its share over seeds
 *                     ┌─────────┘              at the end: 0 or 1, as this run has it
 *       0   ──────────┘                        a jump: luck that mattered
 *
 * Luck is drawn early: how long a message travels when it is sent, how long a timer runs when it is
 * set. So what is underway at an event stays as it is, and the curve jumps where something is
 * settled, which may be well before any node knows of it.
 *
 * At every event the same seeds give the rest of the luck (common random numbers), so two points
 * differ only by the runs that end otherwise. A stretch is halved where more of these go one way
 * than chance explains (McNemar's test, Psychometrika 12, 1947), down to one event. A rise and a
 * fall that cancel within one stretch can be missed.
 */
import type { Choices } from '../base/choices.ts';
import { keyedLuck } from '../base/luck.ts';
import { ok, type Result } from '../base/result.ts';
import type { Scenario } from '../run/scenario.ts';
import type { RunSpec } from '../run/spec.ts';
import { drawsOf, type Draws } from './draws.ts';
import { judgeOf, type Judge } from './judging.ts';
import type { Spent, Stepwise } from './stepwise.ts';

interface ChancePoint {
  /** The last event whose luck is kept; -1: none is. */
  readonly event: number;
  /** The next event that has luck of its own: until then the chance is the same. Null: none. */
  readonly until: number | null;
  /** From 0 to 1. */
  readonly chance: number;
}

/** What the luck of one event did to the chance: more than sampling explains. */
export interface Jump {
  readonly event: number;
  /** What was drawn for it: `latency`, `loss`, `timer`. */
  readonly drawn: readonly string[];
  readonly from: number;
  readonly to: number;
}

export interface Chances extends Spent {
  /** Runs behind each point; 0 before the first points are there. */
  readonly runs: number;
  /** No budget would give more of them. */
  readonly isFinest: boolean;
  /** False while no run has met the claim's premise. */
  readonly isExercised: boolean;
  /** In the order of their events, from the start to the last event with luck. */
  readonly points: readonly ChancePoint[];
  readonly jumps: readonly Jump[];
}

/** Runs behind each point: a rough curve first, then twice as many each time. */
const RUNS = { first: 25, most: 1600 } as const;

/**
 * Refused with a sentence where the spec's variant has no such claim.
 * @param most events of all runs: no finer curve is begun that would need many more
 */
export function chanceAlong(
  scenario: Scenario,
  spec: RunSpec,
  claim: string,
  most = Infinity,
): Result<Stepwise<Chances>> {
  const judge = judgeOf(scenario, spec, claim);
  if (!judge.ok) return judge;
  const curve = new Curve(judge.value, spec.seed);
  const work = curve.refine(most);
  let isOver = false;
  return ok({
    advance() {
      isOver = work.next().done === true;
      return !isOver;
    },
    report() {
      const { known, events, isExercised } = curve;
      return { ...known, events, isOver, isExercised, isFinest: known.runs === RUNS.most };
    },
  });
}

/**
 * Whether two points differ by more than sampling explains.
 * @param rose runs that hold at the first point, and are violated at the second
 * @param fell the other way round
 */
export function isBeyondNoise(rose: number, fell: number, runs: number): boolean {
  const net = Math.abs(rose - fell);
  return net >= LEAST_JUMP * runs && net * net >= CHI_SQUARED * (rose + fell) && net > 0;
}

/** Exceeded by chance once in a thousand times, with one degree of freedom. */
const CHI_SQUARED = 10.83;
/** A smaller change is not worth a sentence. */
const LEAST_JUMP = 0.05;
/** So many stretches are looked at in any case. */
const STRETCHES = 4;

/** A *moment* counts the events with luck that are kept: from 0 to all of them. */
class Curve {
  events = 0;
  isExercised: boolean;
  known: Pick<Chances, 'runs' | 'points' | 'jumps'> = { runs: 0, points: [], jumps: [] };
  private readonly draws: Draws;
  /** By moment: whether each of its runs was violated. */
  private readonly samples = new Map<number, boolean[]>();
  private readonly last: number;
  /** Where the run itself is violated, the number of events within which that is seen. */
  private readonly seenWithin: number | null;
  private readonly ownEvents: number;

  constructor(
    private readonly judge: Judge,
    private readonly seed: number,
  ) {
    const { draws, judged } = drawsOf((recorder) => judge.run(seed, { recorder }));
    const isViolated = judged.ending === 'violated';
    this.isExercised = judged.ending !== 'untested';
    this.draws = draws;
    this.last = draws.events.length;
    this.ownEvents = judged.events;
    this.seenWithin = isViolated && judged.shownBy >= 0 ? judged.shownBy + 1 : null;
    // With all of its luck every run is the run itself.
    this.samples.set(this.last, new Array<boolean>(RUNS.most).fill(isViolated));
  }

  *refine(most: number): Generator<void> {
    const shown = this.draws.events.filter((event) => event < (this.seenWithin ?? Infinity));
    const evenly = Array.from({ length: STRETCHES + 1 }, (_, place) => {
      return Math.round((shown.length * place) / STRETCHES);
    });
    const moments = [...new Set([...evenly, this.last])];
    for (let runs: number = RUNS.first; runs <= RUNS.most; runs *= 2) {
      for (const moment of moments) yield* this.sample(moment, runs);
      for (let place = 1; place < moments.length;) {
        const [from = 0, until = 0] = moments.slice(place - 1);
        if (until - from > 1 && this.differ(from, until, runs)) {
          const middle = (from + until) >> 1;
          yield* this.sample(middle, runs);
          moments.splice(place, 0, middle);
        } else place++;
        // The first curve is shown as it grows; a finer one when it is whole.
        if (runs === RUNS.first) this.tell(moments, runs);
      }
      this.tell(moments, runs);
      if (2 * this.events > most) return;
    }
  }

  private *sample(moment: number, runs: number): Generator<void> {
    const sampled = this.samples.get(moment) ?? [];
    this.samples.set(moment, sampled);
    while (sampled.length < runs) {
      // The seeds from 1 on, without the run's own.
      const seed = sampled.length + (this.seed > 0 && sampled.length + 1 >= this.seed ? 2 : 1);
      const lately = sampled.slice(-RUNS.first);
      const isLikely = 3 * lately.filter(Boolean).length >= lately.length;
      sampled.push(this.isViolated(this.draws.keeping(moment, keyedLuck(seed)), isLikely));
      yield;
    }
  }

  /** A run that is violated early and for good need not go on: its beginning is tried first. */
  private isViolated(luck: Choices, isLikely: boolean): boolean {
    const beginning = Math.ceil(1.5 * (this.seenWithin ?? Infinity));
    const isWorth = isLikely && this.judge.isFinal && 3 * beginning <= this.ownEvents;
    return (isWorth ? [beginning, undefined] : [undefined]).some((most) => {
      const { ending, events } = this.judge.run(this.seed, { luck }, most);
      this.events += events;
      if (ending !== 'untested') this.isExercised = true;
      return ending === 'violated';
    });
  }

  private differ(from: number, until: number, runs: number): boolean {
    const [before, after] = [this.sampledAt(from, runs), this.sampledAt(until, runs)];
    const rose = after.filter((is, run) => is && !before[run]).length;
    const fell = before.filter((was, run) => was && !after[run]).length;
    return isBeyondNoise(rose, fell, runs);
  }

  private tell(moments: readonly number[], runs: number): void {
    const { events, domains } = this.draws;
    const chanceAt = (moment: number): number =>
      this.sampledAt(moment, runs).filter(Boolean).length / runs;
    const points = moments.map((moment) => {
      const [event = -1, until = null] = [events[moment - 1], events[moment]];
      return { event, until, chance: chanceAt(moment) };
    });
    const jumps = moments
      .filter((moment) => moments.includes(moment - 1) && this.differ(moment - 1, moment, runs))
      .map((moment) => ({
        event: events[moment - 1] ?? -1,
        drawn: [...(domains[moment - 1] ?? [])],
        from: chanceAt(moment - 1),
        to: chanceAt(moment),
      }));
    this.known = { runs, points, jumps };
  }

  private sampledAt(moment: number, runs: number): readonly boolean[] {
    return this.samples.get(moment)?.slice(0, runs) ?? [];
  }
}
