/**
 * Compaction of a live run, before its steps are shrunk. Most steps of a long run are heartbeats
 * between its actions, so removing actions and pauses is far cheaper than removing steps.
 *
 *     cut off      everything after the violation
 *     keep         only the last 2, 4, 8 ... actions
 *     remove       halves, quarters ... single actions, with their pauses or without them
 *     halve        all pauses, and then each one
 *
 * An action names a node, and another node may lead once earlier actions are gone. The last actions
 * are therefore tried with other seeds too. Messages and timers get other numbers, so they are
 * matched by kind.
 */
import { proposeRemovals } from '../../base/delta-debugging.ts';
import type { Micros } from '../../base/time.ts';
import { isFlightEdit, messageKey } from '../../spec/spec.ts';
import type { Intervention, RunSpec, TimedAction } from '../../spec/spec.ts';
import { listStanding } from '../../trace/faults/standing.ts';
import type { Trials } from './trials.ts';

/** An action, and the time since the previous one. */
interface PacedAction {
  readonly action: TimedAction;
  readonly pause: Micros;
}

interface Plan {
  readonly seed: number;
  readonly actions: readonly PacedAction[];
  /** The time from the last action to the end. */
  readonly tail: Micros;
}

/** The work of all trials, in events. */
const BUDGET = 3_000_000;
const OTHER_SEEDS = 20;
/** Other seeds are tried only for actions that take at most this share of the run. */
const SHARE_FOR_SEEDS = 1 / 8;
/** A shorter pause saves no step. */
const MIN_PAUSE = 1000;

const TRIAL = { skipPayloadText: true, outcomesOnly: true } as const;

export class ActionShrinker {
  private best: Plan;
  /** True once the violation is known to be final, so that no trial needs to settle. */
  private isOpen: boolean;
  private readonly unrepaired: readonly TimedAction[];

  /**
   * @param original violates the claim, and all of its interventions apply
   * @param times when the cluster has started, and how long it takes to recover
   */
  constructor(
    private readonly trials: Trials,
    private readonly original: RunSpec & { readonly ends: Micros },
    private readonly times: { readonly starts: Micros; readonly settles: Micros },
  ) {
    this.best = toPlan(original, original.ends);
    this.isOpen = original.open === true;
    this.unrepaired = listUnrepaired(this.best);
  }

  get spec(): RunSpec {
    return this.toSpec(this.best);
  }

  /** @param violatedAt the time of the witness's last event */
  *shrink(violatedAt: Micros, triesSeeds: boolean): Generator<void> {
    this.isOpen ||= this.trials.run({ ...this.spec, open: true }, TRIAL) !== null;
    if (this.isOpen) {
      const later = Math.min(this.original.ends, violatedAt + this.times.settles);
      if (!(yield* this.attempt(toPlan(this.original, violatedAt))))
        yield* this.attempt(toPlan(this.original, later));
    }
    yield* this.keepLast(triesSeeds);
    for (let before: Plan | null = null; before !== this.best;) {
      before = this.best;
      yield* this.capPauses();
      yield* this.removeRanges();
      yield* this.halvePauses();
    }
    // A counterexample is a finished run, unless finishing hides the violation.
    const { open: _, ...finished } = this.spec;
    this.isOpen &&= this.trials.run(finished, TRIAL) === null;
  }

  private *keepLast(triesSeeds: boolean): Generator<void> {
    const whole = this.best;
    const others = Array.from({ length: OTHER_SEEDS }, (_, n) => n + 1);
    for (let size = 2; size < whole.actions.length; size *= 2) {
      const actions = whole.actions.slice(-size).map((one, index) => {
        return index === 0 ? { ...one, pause: Math.max(1, this.times.starts) } : one;
      });
      const plan = { ...whole, actions };
      const isShort = getLength(plan) <= getLength(whole) * SHARE_FOR_SEEDS;
      for (const seed of new Set([whole.seed, ...(triesSeeds && isShort ? others : [])])) {
        if (yield* this.attempt({ ...plan, seed })) return;
      }
    }
  }

  private *capPauses(): Generator<void> {
    const { settles } = this.times;
    for (const cap of [settles >> 3, settles >> 2, settles >> 1, settles]) {
      const { actions } = this.best;
      if (cap < MIN_PAUSE || actions.every(({ pause }) => pause <= cap)) return;
      const capped = actions.map((one) => ({ ...one, pause: Math.min(one.pause, cap) }));
      if (yield* this.attempt({ ...this.best, actions: capped })) return;
    }
  }

  private *removeRanges(): Generator<void> {
    const largest = (this.best.actions.length + 1) >> 1;
    for (const [from, count] of proposeRemovals(() => this.best.actions.length, { largest })) {
      const plan = this.best;
      if (!(yield* this.attempt({ ...plan, actions: plan.actions.toSpliced(from, count) })))
        yield* this.attempt(omitActions(plan, (index) => from <= index && index < from + count));
    }
  }

  private *halvePauses(): Generator<void> {
    // A claim about the end of a run needs the time to settle.
    const leastTail = this.isOpen ? MIN_PAUSE : this.times.settles;
    for (let tail = this.best.tail >> 1; tail >= leastTail; tail >>= 1) {
      if (!(yield* this.attempt({ ...this.best, tail }))) break;
    }
    for (let index = this.best.actions.length - 1; index >= 0; index--) {
      for (let one; (one = this.best.actions[index]) && one.pause >= 2 * MIN_PAUSE;) {
        const actions = this.best.actions.with(index, { ...one, pause: one.pause >> 1 });
        if (!(yield* this.attempt({ ...this.best, actions }))) break;
      }
    }
  }

  /** Keeps a plan that still violates the claim, without the actions that no longer apply. */
  private *attempt(plan: Plan): Generator<void, boolean> {
    if (this.trials.spent >= BUDGET) return false;
    // A lack of progress behind a partition that never heals would be a different failure.
    if (!this.isOpen && listUnrepaired(plan).some((one) => !this.unrepaired.includes(one)))
      return false;
    const spec = this.toSpec(plan);
    const result = this.trials.run(spec, TRIAL);
    yield;
    if (result === null) return false;
    const idle = result.notApplied.map((one) => spec.interventions.indexOf(one));
    this.best = omitActions(plan, (index) => idle.includes(index));
    return true;
  }

  /** The timed actions come first, in the order of the plan. */
  private toSpec(plan: Plan): RunSpec {
    const { open: _, interventions, ...spec } = this.original;
    let at = 0;
    const timed = plan.actions.map(({ action, pause }) => ({ ...action, at: (at += pause) }));
    return {
      ...spec,
      seed: plan.seed,
      interventions: [...timed, ...interventions.filter((one) => !isTimed(one))],
      ends: at + plan.tail,
      ...(this.isOpen && { open: true }),
    };
  }
}

function isTimed(one: Intervention): one is TimedAction {
  return 'at' in one;
}

function toPlan({ seed, interventions }: RunSpec, ends: Micros): Plan {
  const timed = interventions.filter(isTimed).filter(({ at }) => at <= ends);
  const actions = timed
    .sort((a, b) => a.at - b.at)
    .map((action, index) => ({ action, pause: action.at - (timed[index - 1]?.at ?? 0) }));
  return { seed, actions, tail: ends - (timed.at(-1)?.at ?? 0) };
}

function getLength({ actions, tail }: Plan): Micros {
  return actions.reduce((sum, { pause }) => sum + pause, tail);
}

/** The other actions keep their times. */
function omitActions(plan: Plan, isOmitted: (index: number) => boolean): Plan {
  const actions: PacedAction[] = [];
  let spare = 0;
  for (const [index, one] of plan.actions.entries()) {
    spare += one.pause;
    if (isOmitted(index)) continue;
    actions.push({ ...one, pause: spare });
    spare = 0;
  }
  return { ...plan, actions, tail: plan.tail + spare };
}

/** Lists the faults and the holds that last until the end. */
function listUnrepaired(plan: Plan): TimedAction[] {
  const actions = plan.actions.map(({ action }) => action);
  const latest = new Map(actions.filter(isFlightEdit).map((one) => [messageKey(one), one]));
  return [
    ...listStanding(actions.filter((one) => one.do === 'fault')),
    ...[...latest.values()].filter((one) => one.do === 'hold'),
  ];
}
