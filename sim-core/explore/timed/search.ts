/**
 * Search of timed runs, for protocols that read clocks. It only chooses the results of random
 * draws, so every run keeps the declared times, and every violation is real.
 *
 *     until the budget is spent, do one of these
 *       take a run in a new style (styles.ts)
 *       return to a run with a rare feature (behaviour.ts), and draw its future again
 *       change a few draws of such a run
 *       move one draw of such a run, and bisect to the value at which its behaviour changes
 *
 * Bisection finds narrow windows, such as a request that arrives just as a lease expires.
 */
import type { Claim, Verdict } from '../../checkers/claims/claim.ts';
import { nameDraw } from '../../kernel/schedule/chosen-draws.ts';
import type { TraceEvent } from '../../kernel/events/event.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import type { World } from '../../kernel/world/world.ts';
import type { DerivedModel } from '../../lesson/derived-model.ts';
import type { Cluster, MinimalModel } from '../../lesson/scenario.ts';
import type { TimedRun } from '../../lesson/timed-run.ts';
import { toTimedSteps, type TimedSteps } from '../../run/steps/timed-example.ts';
import { MAX_DRAW, playTimed, type DrawChooser, type PlayedRun } from '../../run/timed/play.ts';
import type { Intervention } from '../../spec/spec.ts';
import type { Dice } from '../states/dice.ts';
import { canAim, FaultPlan } from './aimed-faults.ts';
import { Behaviour } from './behaviour.ts';
import { drawBudgetedFault } from './budgeted-faults.ts';
import { TimedShrinker } from './shrink.ts';
import { drawStyle, drawUniformly, getDrawKind, repeatDraws } from './styles.ts';

interface Sample {
  readonly played: PlayedRun;
  readonly behaviour: Behaviour;
}

/** The first run to have a feature, or a later one that has taken its place. */
interface Lead {
  played: PlayedRun;
  event: number;
  uses: number;
}

/** The cost of a step of a timed run, and of its setup, in memoized steps. */
const WORK = { step: 13, run: 40 };

const MAX_EVENTS = 5000;
const MAX_LEADS = 5000;
const BISECTIONS = [12, 16, 22];
const NEIGHBOURS = 4;
const SHRINKING_EVENTS = 60_000;

/** The kinds of draws that are times. Bisection prefers the first ones, whose ranges are wide. */
const TIMES = [
  ['timer', 'at', 'for', 'by', 'every'],
  ['latency', 'sync', 'skew', 'drift'],
];

export class TimedSearch {
  work = 0;
  steps = 0;
  depth = 0;
  /** True if a run has no draw, so that all runs are the same. */
  isExhausted = false;
  private readonly stepper = standardStepper();
  private readonly hashes = new Map<string, number>();
  private readonly features = new Map<number, Lead>();
  private readonly leads: Lead[] = [];

  constructor(
    private readonly config: MinimalModel & { readonly derived: DerivedModel },
    private claims: readonly Claim[],
    private readonly dice: Dice,
    private readonly onViolation: (claim: string, found: TimedSteps) => void,
  ) {}

  /** Each value of this generator follows one run. */
  *takeRuns(): Generator<void> {
    const { dice } = this;
    while (this.claims.length > 0 && !this.isExhausted) {
      const lead = this.pickLead();
      const kind = dice.below(8);
      if (!lead || kind < 2) yield* this.takeFreshRun();
      else if (kind < 5) this.vary(lead.played, new Map(), lead.event);
      else if (kind < 7) this.vary(lead.played, this.mutate(lead.played));
      else yield* this.approach(this.vary(lead.played, this.mutate(lead.played)));
      yield;
    }
  }

  /** Like `takeRuns`, but each run is a new one with aimed faults (`aimed-faults.ts`). */
  *takeAimedRuns(): Generator<void> {
    const { faults } = this.config.derived.times;
    while (this.claims.length > 0 && canAim(faults)) yield this.takeAimedRun();
  }

  /** Takes a known run, which may then be a lead. */
  takeRun(run: TimedRun): void {
    const { base, draws } = playTimed(this.getCluster([]), run, { stepper: this.stepper });
    this.play(base.interventions, this.keepDraws({ draws }));
  }

  private *takeFreshRun(): Generator<void> {
    const { dice, config } = this;
    let sample = this.play([], drawStyle(dice));
    const fault = drawBudgetedFault(config, dice, sample.played, sample.behaviour.deliveries);
    this.isExhausted = fault === null && sample.played.draws.length === 0;
    if (fault && dice.isOneIn(2)) sample = this.play(fault, this.keepDraws(sample.played));
    if (dice.isOneIn(2)) yield* this.approach(sample);
  }

  /** Plays the run up to each fault, to see which node is the busiest by then. */
  private takeAimedRun(): void {
    const { config, dice, stepper } = this;
    const plan = new FaultPlan(config.derived.times.faults, dice);
    const kept = repeatDraws(drawStyle(dice));
    const choose: DrawChooser = (...draw) => plan.draws.get(nameDraw(...draw)) ?? kept(...draw);
    for (const fault of plan.unaimed) {
      const sends: TraceEvent[] = [];
      const event = (one: TraceEvent) => void (one.kind === 'send' && sends.push({ ...one }));
      const recorder = { ignoresPayloadText: true, event };
      const options = {
        choose,
        stepper,
        recorder,
        afterStep: ({ now }: World) => now < fault.start,
      };
      this.count(playTimed(this.getCluster([]), { seed: 1, interventions: [] }, options));
      plan.aim(fault, sends);
    }
    this.play([], choose);
  }

  /** The less used of a few leads. */
  private pickLead(): Lead | undefined {
    if (this.leads.length === 0) return undefined;
    const drawn = Array.from({ length: 4 }, () => this.dice.pick(this.leads));
    const lead = drawn.reduce((best, one) => (one.uses < best.uses ? one : best));
    lead.uses++;
    return lead;
  }

  private mutate({ draws }: PlayedRun): Map<string, number> {
    const { dice } = this;
    const length = Math.min(draws.length, 1 + dice.below(3));
    const drawValue = (): number => dice.pick([0, MAX_DRAW, drawUniformly(dice)]);
    return new Map(Array.from({ length }, () => [dice.pick(draws).name, drawValue()]));
  }

  /** A bug may need several events to coincide, so one boundary is the start for the next. */
  private *approach(first: Sample): Generator<void> {
    let sample = yield* this.bisect(first);
    while (this.dice.isOneIn(2)) sample = yield* this.bisect(sample);
    for (let left = NEIGHBOURS; left > 0; left--, yield)
      this.vary(sample.played, this.mutate(sample.played));
  }

  /** Returns a run next to a change of behaviour, if the draw that it picks has one. */
  private *bisect(first: Sample): Generator<void, Sample> {
    const { dice } = this;
    const kinds = TIMES[Number(dice.isOneIn(4))] ?? [];
    const { draws } = first.played;
    const wide = draws.filter(({ draw }) => kinds.includes(getDrawKind(draw[0], draw[1])));
    if (draws.length === 0) return first;
    const { name, draw } = dice.pick(wide.length > 0 ? wide : draws);
    const signature = dice.isOneIn(3) ? 'order' : 'outputs';
    const probe = (value: number) => {
      const sample = this.vary(first.played, new Map([[name, value]]), Infinity, true);
      return { value, sample, signature: sample.behaviour[signature] };
    };
    let near = { value: draw[3], sample: first, signature: first.behaviour[signature] };
    let far = probe(dice.pick([0, MAX_DRAW, drawUniformly(dice)]));
    if (near.signature === far.signature) far = probe(far.value < near.value ? MAX_DRAW : 0);
    for (let left = dice.pick(BISECTIONS); left > 0 && near.signature !== far.signature; left--) {
      yield;
      const middle = probe(Math.floor((near.value + far.value) / 2));
      const isNear = middle.signature === near.signature;
      if (isNear || (middle.signature !== far.signature && dice.isOneIn(2))) near = middle;
      else far = middle;
    }
    return dice.pick([near, far]).sample;
  }

  /** @param until the last event whose draws stay */
  private vary(
    played: PlayedRun,
    changes: ReadonlyMap<string, number>,
    until = Infinity,
    isCalm = false,
  ): Sample {
    const kept = this.keepDraws(played, until, isCalm);
    const choose: DrawChooser = (...draw) => changes.get(nameDraw(...draw)) ?? kept(...draw);
    return this.play(played.base.interventions, choose);
  }

  /** @param isCalm true if a new draw repeats the last one of its kind, so that runs compare */
  private keepDraws(
    { draws }: Pick<PlayedRun, 'draws'>,
    until = Infinity,
    isCalm = false,
  ): DrawChooser {
    const kept = draws.filter(({ event }) => event <= until);
    const values = new Map(kept.map(({ name, draw }) => [name, draw[3]]));
    const latest = new Map(isCalm ? kept.map(({ draw }) => [draw[0], draw[3]]) : []);
    const style = drawStyle(this.dice);
    return (domain, key, n) =>
      values.get(nameDraw(domain, key, n)) ?? latest.get(domain) ?? style(domain, key, n);
  }

  private play(interventions: readonly Intervention[], choose: DrawChooser): Sample {
    const { claims, stepper } = this;
    const cluster = this.getCluster(claims);
    const nodes = cluster.nodes.map(({ name }) => name);
    const behaviour = new Behaviour(nodes, this.hashes);
    const options = { choose, stepper, recorder: behaviour };
    const played = playTimed(cluster, { seed: 1, interventions }, options);
    const { verdicts } = played.result;
    this.count(played);
    this.record(played, behaviour);
    claims.forEach((claim, index) => this.judge(claim, verdicts[index], played));
    return { played, behaviour };
  }

  private count({ result: { happened } }: PlayedRun): void {
    this.steps += happened;
    this.depth = Math.max(this.depth, happened);
    this.work += WORK.run + WORK.step * happened;
  }

  private getCluster(claims: readonly Claim[]): Cluster {
    const { timed } = this.config.derived;
    return { ...timed, claims, bounds: { ...timed.bounds, events: MAX_EVENTS } };
  }

  private record(played: PlayedRun, { features }: Behaviour): void {
    for (const [feature, event] of features) {
      const known = this.features.get(feature);
      if (known && this.dice.isOneIn(8)) Object.assign(known, { played, event });
      if (known || this.leads.length >= MAX_LEADS) continue;
      const lead = { played, event, uses: 0 };
      this.features.set(feature, lead);
      this.leads.push(lead);
    }
  }

  /** A run that is still busy at its end may only need more time. */
  private judge(claim: Claim, verdict: Verdict | undefined, played: PlayedRun): void {
    if (verdict?.outcome !== 'violated' || verdict.code === 'still-busy') return;
    const { timed, parameters } = this.config.derived;
    const shrinker = new TimedShrinker(timed, claim, played, SHRINKING_EVENTS);
    for (const work = shrinker.shrink(); !work.next().done;);
    const found = toTimedSteps(timed, claim, shrinker.best, parameters);
    this.work += shrinker.spent;
    if (!found) return;
    this.claims = this.claims.filter((one) => one !== claim);
    this.onViolation(claim.name, found);
  }
}
