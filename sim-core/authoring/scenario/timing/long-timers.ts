/**
 * Comparison of `longTimers` with the declared times. The code computes its durations, so timed
 * runs at the ends of their ranges show whether a long timer fires while something else is due.
 *
 * That contradicts the assumption if the other wait stems from the same start of a node, or is
 * itself as long as the timer. Any timer can meet an unrelated short wait or an endless timer by
 * chance, so those are no error, and a proof must then pass a search of timed runs.
 */
import { err, ok, type Result } from '../../../base/result.ts';
import { keyedRng } from '../../../base/random/rng.ts';
import { locateLine } from '../../../base/source-line.ts';
import { formatTime, type Micros } from '../../../base/time.ts';
import { formatTimer } from '../../../conventions/timer-names.ts';
import { standardStepper, type Stepper } from '../../../kernel/parts/stepper.ts';
import type { Cluster } from '../../../lesson/scenario.ts';
import type { TimedRun } from '../../../lesson/timed-run.ts';
import { MAX_DRAW, playTimed, toTimedRun, type DrawChooser } from '../../../run/timed/play.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Declaration } from '../../program/declaration.ts';
import { inLine } from '../../program/errors.ts';
import type { Build } from '../../program/program.ts';
import { createCluster } from '../cluster/cluster.ts';
import { drawFaults } from '../cluster/draw-faults.ts';
import { listMessageFaults } from './message-faults.ts';
import { Waits, type Overtaking } from './overtakings.ts';
import { toNodeTime } from './rules.ts';
import { TimerSettings } from './timer-settings.ts';
import { describeWait } from './wording.ts';

const RUNS = 32;
const MAX_EVENTS = { run: 2000, all: 16_000 };

/** These seeds make all other waits long, and all messages fast. */
const PLAIN_SEEDS = [1, 2];

const samples = new WeakMap<Build, Sample>();

/** Returns true if the timed runs keep the assumption, and false if they break it by chance. */
export function checkLongTimers(build: Build): Result<boolean> {
  const { declaration } = build;
  if (declaration.budgets.longTimers.length === 0) return ok(true);
  return judge(getSample(build), declaration);
}

/** Lists timed runs in which a long timer fires while another wait is not over. */
export function listOvertakingRuns(build: Build): readonly TimedRun[] {
  return build.declaration.budgets.longTimers.length === 0 ? [] : getSample(build).runs;
}

function getSample(build: Build): Sample {
  const sample = samples.get(build) ?? new Sample(build);
  samples.set(build, sample);
  return sample;
}

function judge({ contradictions, runs }: Sample, declaration: Declaration): Result<boolean> {
  const { line } = declaration.budgets;
  const getNeeded = ({ long: { event }, other }: Overtaking): Micros =>
    toNodeTime(declaration, event.node, other.due - event.at);
  const [worst] = contradictions.toSorted((a, b) => getNeeded(b) - getNeeded(a));
  if (!worst) return ok(runs.length === 0);
  const name = `“${formatTimer(worst.long.type ?? '')}”`;
  return err(
    `longTimers${inLine(line)} says that ${name} fires only when nothing else can happen, but ` +
      `${describeWait(worst.long)} can come before ${describeWait(worst.other)}. Make ${name} ` +
      `longer than ${formatTime(getNeeded(worst))}, or remove it from longTimers.`,
    line > 0 ? locateLine(line) : {},
  );
}

/** The runs have no pause, partition or clock jump. `gaps.ts` reports those. */
class Sample {
  readonly contradictions: Overtaking[] = [];
  /** The runs that have an overtaking. */
  readonly runs: TimedRun[] = [];
  private readonly declaration: Declaration;
  private readonly cluster: Cluster;
  private readonly timers = new TimerSettings();
  private readonly stepper = standardStepper();
  private events = 0;

  constructor(build: Build) {
    const { declaration } = build;
    const faults = declaration.faults.filter(({ type }) => type === 'crash');
    const whole = createCluster(build, this.timers.tracer);
    this.declaration = declaration;
    this.cluster = {
      ...whole,
      claims: [],
      bounds: { ...whole.bounds, events: MAX_EVENTS.run },
      drawFaults: (choices) => drawFaults({ ...declaration, faults }, choices),
    };
    const deliveries: TraceEvent[] = [];
    for (let seed = 1; seed <= RUNS && this.events < MAX_EVENTS.all; seed++) {
      const events = this.take({ seed, interventions: [] });
      deliveries.push(...events.filter(({ kind }) => kind === 'deliver'));
    }
    const limit = this.events + MAX_EVENTS.all;
    for (const interventions of listMessageFaults(declaration, deliveries)) {
      for (const seed of PLAIN_SEEDS) if (this.events < limit) this.take({ seed, interventions });
    }
  }

  private take(run: TimedRun): readonly TraceEvent[] {
    const { played, events, waits } = this.play(run, false);
    if (waits.overtakings.length > 0) this.runs.push(toTimedRun(played));
    const related = waits.overtakings.filter(({ isRelated }) => isRelated);
    // Random losses may exceed any budget, and so make any retry last longer than the timer.
    const isUnlimited = events.some(({ kind, why }) => kind === 'lose' && why === 'loss');
    let endless: string[] | undefined;
    const isEndless = (timer: string): boolean =>
      isUnlimited || (endless ??= this.play(run, true).waits.listUnfinished()).includes(timer);
    this.contradictions.push(...related.filter(({ repeated }) => !repeated.some(isEndless)));
    return events;
  }

  /** @param ignoresLongTimers true to see which timers go on unless a long one stops them */
  private play(run: TimedRun, ignoresLongTimers: boolean) {
    const { declaration } = this;
    const { events, settings, recorder } = this.timers.record();
    const isIgnored = (): boolean => {
      const last = events.findLast(({ kind }) => kind === 'timerFired' || kind === 'step');
      return last?.kind === 'timerFired' && declaration.budgets.longTimers.includes(last.type);
    };
    const stepper: Stepper = {
      start: (...args) => this.stepper.start(...args),
      step: (machine, state, input) =>
        ignoresLongTimers && isIgnored()
          ? { state, effects: [] }
          : this.stepper.step(machine, state, input),
    };
    const choose = createChooser(declaration, run.seed);
    const played = playTimed(this.cluster, run, { choose, recorder, stepper });
    this.events += events.length;
    return { played, events, waits: new Waits(declaration, events, settings) };
  }
}

/** Long timers are as short as they can be. The first run makes all other waits long. */
function createChooser({ budgets, link }: Declaration, seed: number): DrawChooser {
  const rng = keyedRng(seed);
  return (domain, key, n) => {
    const isLow = (oneIn: number): boolean => rng.u32('end', `${domain} ${key}`, n) % oneIn === 0;
    if (domain === 'timer' && budgets.longTimers.some((one) => key.includes(`:${one}@`))) return 0;
    // A tcp link repeats a lost message, after a time that the protocol does not declare.
    if (domain === 'loss') return seed > RUNS / 2 && link !== 'tcp' && isLow(4) ? 0 : MAX_DRAW;
    if (domain === 'duplication') return MAX_DRAW;
    if (domain === 'tail') return seed % 4 === 1 || isLow(2) ? 0 : MAX_DRAW;
    if (!['timer', 'latency', 'sync'].includes(domain)) return undefined;
    if (seed === 2 && domain === 'latency') return 0;
    return seed > 2 && isLow(domain === 'timer' ? 2 : 3) ? 0 : MAX_DRAW;
  };
}
