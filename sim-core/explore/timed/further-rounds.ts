/** The rounds of a heartbeat that a counterexample leaves out before a long timer fires. */
import type { Micros } from '../../base/time.ts';
import type { Step } from '../../kernel/schedule/interventions.ts';
import { standardStepper, type Stepper } from '../../kernel/parts/stepper.ts';
import type { World } from '../../kernel/world/world.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { extractSteps } from '../../run/steps/extract-steps.ts';
import { Repetition } from '../../run/open-end/repetition.ts';
import { getExceededBound, runCluster } from '../../run/run.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { openTrace } from '../../trace/trace.ts';
import { toFoundSpec } from './readings.ts';

/** The rounds may end after `loop` events with nothing new, and must end within `all`. */
const EVENTS = { loop: 300, all: 30_000 };

/** A step that fires a long timer. */
export interface LongFiring {
  readonly step: Step;
  readonly node: string;
  readonly type: string;
  /** The length of the timer. */
  readonly length: Micros;
  /** The number of long timers that have fired before it. */
  readonly earlier: number;
}

export interface FurtherRounds {
  /** Each begins with a short timer, except perhaps the first. */
  readonly rounds: readonly (readonly Step[])[];
  /** How many of them begin before the long timer is due. */
  readonly due: number;
}

export function listLongTimers({ whenIdle = [] }: MinimalModel): string[] {
  return whenIdle.map((name) => name.slice(name.indexOf('/') + 1));
}

/**
 * Lists what follows these steps in time, without faults or long timers, or returns null if that
 * is too much. The steps keep no times, so it covers twice the length of the timer.
 */
export function listFurtherRounds(
  config: MinimalModel,
  seed: number,
  steps: readonly Step[],
  { node, type, length, earlier }: LongFiring,
): FurtherRounds | null {
  const long = listLongTimers(config);
  const isLong = ({ kind, type }: TraceEvent) => kind === 'timerFired' && long.includes(type);
  const repetition = new Repetition();
  const watched = repetition.watch(standardStepper());
  let firings = 0;
  let isIgnored = false;
  let until = Infinity;
  const see = (event: TraceEvent): void => {
    repetition.see(event);
    if (event.kind === 'timerFired' || event.kind === 'step')
      isIgnored = isLong(event) && ++firings > earlier;
  };
  const stepper: Stepper = {
    start: watched.start,
    step: (machine, state, input) =>
      isIgnored ? { state, effects: [] } : watched.step(machine, state, input),
  };
  const afterStep = (world: World): boolean => {
    until = Math.min(until, world.now + 2 * length);
    if (world.now < until && !repetition.hasLasted(world, EVENTS.loop, long)) return true;
    return world.queue.pending().some(({ action }) => action.happens === 'deliver');
  };
  const { ends: _, ...endless } = config;
  const bounds = { ...config.bounds, events: EVENTS.all };
  const result = runCluster(
    { ...endless, claims: [], bounds, openEnd: undefined, beyondEnd: undefined },
    toFoundSpec(seed, { steps, continuation: { goesOn: true } }),
    { skipFingerprint: true, record: true, recorder: { event: see }, stepper, afterStep },
  );
  if (!result.trace || getExceededBound(result)) return null;
  const trace = openTrace(result.trace);
  const last = result.followed?.taken.findLast((one) => one !== null)?.event ?? -1;
  const rounds: Step[][] = [[]];
  let due: number | undefined;
  for (const { step, event } of extractSteps(trace).filter((one) => one.event > last)) {
    const happened = trace.event(event);
    if (isLong(happened)) {
      if (happened.node === node && happened.type === type) due ??= rounds.length;
    } else if (happened.kind === 'timerFired') rounds.push([step]);
    else rounds.at(-1)?.push(step);
  }
  return { rounds, due: due ?? rounds.length };
}
