/**
 * Verdicts of a lasso: a step-by-step run whose last steps are said to repeat. Neither a link nor
 * the search is trusted. A claim is violated only if the loop repeats (`repeat-loop.ts`), and the
 * claim is unmet after each step of the first round and after the last round.
 */
import { MAX_RUN_TIME } from '../../base/time.ts';
import { formatList, formatNumber } from '../../base/text/format.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { keyedRng } from '../../base/random/rng.ts';
import { createMonitors, unknown } from '../../checkers/claims/claim.ts';
import type { Claim, Lasso, Monitor, Monitors, Verdict } from '../../checkers/claims/claim.ts';
import { closeOperations } from '../../kernel/world/emit.ts';
import type { Step, Steps } from '../../kernel/schedule/interventions.ts';
import { runWorld } from '../../kernel/run-world.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import { BOUNDS, type RunOutcome, type World, type WorldSpec } from '../../kernel/world/world.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { findSteps } from '../../spec/steps.ts';
import { repeatLoop, type LassoCluster } from './repeat-loop.ts';

/** The number of timed runs that continue from a random loop. */
const CONTINUATIONS = 20;
/** The events that each of those runs may add. */
const CONTINUATION_EVENTS = 3000;

/** All rounds together may take longer than an ordinary run. */
const MAX_TIME = 1000 * BOUNDS.time;

/** A verified loop on which a claim stays unmet. */
export interface Livelock {
  readonly claim: string;
  /** False if counters grow in each round. */
  readonly isExact: boolean;
  /** The growing fields of the nodes' states. */
  readonly counters: readonly string[];
  /** Number of rounds that the kernel took. */
  readonly rounds: number;
  /**
   * Present if the loop makes random draws, and timed runs can leave it: of `of` timed runs that
   * continued from the loop, `met` met the claim.
   */
  readonly escapes?: { readonly met: number; readonly of: number };
}

export interface LassoSteps {
  readonly steps: readonly Step[];
  /** Index of the loop's first step. */
  readonly loop: number;
}

/** Returns a livelock for each unmet *eventually* claim, or a clause that gives the obstacle. */
export function verifyLasso(
  cluster: LassoCluster,
  seed: number,
  { steps, loop }: LassoSteps,
): Result<Livelock[]> {
  const all = cluster.claims.filter(({ kind }) => kind === 'eventually');
  const watched = all.map((claim) => ({ claim, monitor: claim.monitor() }));
  const monitors = createMonitors(
    watched.map(({ claim, monitor }) => ({ ...claim, monitor: () => monitor })),
  );
  const spec = createWorldSpec(cluster, seed, monitors);
  const repeated = repeatLoop(cluster, spec, steps.slice(0, loop), steps.slice(loop));
  if (!repeated.ok) return repeated;
  const { world, isExact, counters, rounds, isRandom } = repeated.value;
  closeOperations(world);
  let claims = watched.flatMap(({ claim, monitor }) => (staysUnmet(monitor, world) ? claim : []));
  let events = 0;
  for (let length = loop; length < steps.length && claims.length > 0; length++) {
    const run = judgeAsEnded({ ...cluster, claims }, seed, { steps: steps.slice(0, length + 1) });
    claims = claims.filter((_, index) => run.verdicts[index]?.outcome === 'violated');
    events = run.events;
  }
  if (claims.length === 0) return err('no claim stays unmet in the loop');
  const bounds = { events: events + CONTINUATION_EVENTS };
  const continuations = Array.from({ length: isRandom ? CONTINUATIONS : 0 }, (_, index) =>
    judgeAsEnded({ ...cluster, claims, bounds }, index + 1, { steps, goesOn: true }),
  );
  return ok(
    claims.map(({ name }, index) => {
      const met = continuations.filter(({ verdicts }) => verdicts[index]?.outcome === 'holds');
      const escapes = met.length > 0 && { escapes: { met: met.length, of: CONTINUATIONS } };
      return { claim: name, isExact, counters, rounds, ...escapes };
    }),
  );
}

/** Replaces the verdicts of the claims that a lasso violates, or adds one that rejects it. */
export function addLassoVerdicts(
  verdicts: readonly Verdict[],
  cluster: LassoCluster,
  spec: RunSpec,
  { followed, events }: RunOutcome,
): readonly Verdict[] {
  const { steps = [], loop } = findSteps(spec) ?? {};
  if (loop === undefined) return verdicts;
  const lasso = { steps, loop };
  const livelocks = verifyLasso(cluster, spec.seed, lasso);
  if (!livelocks.ok) {
    const sentence = `The run marks ${nameSteps(lasso)} as a livelock, but ${livelocks.error}.`;
    return [...verdicts, { claim: 'loop-repeats', kind: 'always', ...unknown(sentence) }];
  }
  const from = followed?.taken[loop]?.event;
  // The run itself has reached one of its bounds.
  if (from === undefined) return verdicts;
  return verdicts.map((verdict) => {
    const livelock = livelocks.value.find(({ claim }) => claim === verdict.claim);
    const claim = cluster.claims.find(({ name }) => name === verdict.claim);
    if (!livelock || !claim) return verdict;
    const mark: Lasso = {
      from,
      title: livelock.escapes ? 'Improbable livelock' : 'Livelock',
      label: describeLoop(livelock, lasso),
    };
    return {
      claim: verdict.claim,
      kind: verdict.kind,
      outcome: livelock.escapes ? 'unknown' : 'violated',
      sentence: `${mark.title}: ${mark.label}. ${explainLivelock(livelock, claim)}`,
      witness: [events - 1],
      premises: 1,
      lasso: mark,
    };
  });
}

/** A claim that counts the marks of each round may be met by a later one. */
function staysUnmet(monitor: Monitor, { events }: World): boolean {
  if (monitor.verdict({ events, cut: false }).outcome !== 'violated') return false;
  const history = monitor.findHistoryChange?.();
  return !history?.hasFarLimit || history.event < events / 2;
}

/** "steps 7 to 18 repeat forever" */
function describeLoop({ isExact, counters }: Livelock, lasso: LassoSteps): string {
  const verb = lasso.loop + 1 === lasso.steps.length ? 'repeats' : 'repeat';
  const growing = counters.length > 0 ? formatList(counters) : 'sequence numbers';
  const how = isExact
    ? 'forever'
    : `with higher ${counters.length > 0 ? 'values of ' : ''}${growing}`;
  return `${nameSteps(lasso)} ${verb} ${how}`;
}

function explainLivelock({ isExact, rounds, escapes }: Livelock, { sentence }: Claim): string {
  const proof = isExact
    ? 'Each round ends in the state in which it began.'
    : `The loop was repeated ${formatNumber(rounds)} times, and a limit beyond that could end it.`;
  const chance = escapes
    ? ' Each round draws a random delay or choice, and the search assumes the worst. If each ' +
      'round has a chance to end the loop, looping forever has probability 0. Continued in real ' +
      `time, ${escapes.met} of ${escapes.of} seeds met the claim.`
    : '';
  const unmet = `The loop is fair, and “${sentence.replace(/\.$/, '')}” stays unmet.`;
  return `${unmet} ${proof}${chance}`;
}

function nameSteps({ steps: { length }, loop }: LassoSteps): string {
  return loop + 1 === length ? `step ${length}` : `steps ${loop + 1} to ${length}`;
}

/** Runs the steps, and judges the claims as if the run had finished. */
function judgeAsEnded(cluster: LassoCluster, seed: number, steps: Omit<Steps, 'do'>) {
  const monitors = createMonitors(cluster.claims);
  const spec = createWorldSpec(cluster, seed, monitors);
  const bounds = { ...spec.bounds, ...(steps.goesOn && cluster.bounds) };
  const { events } = runWorld({ ...spec, bounds, interventions: [{ ...steps, do: 'steps' }] });
  return { events, verdicts: monitors.verdicts({ events, cut: false }) };
}

/** Returns a world without faults, whose run may last far beyond the cluster's planned end. */
export function createWorldSpec(
  cluster: LassoCluster,
  seed: number,
  { recorder }: Monitors,
): WorldSpec {
  const { nodes, network, script, disks, ends = 0 } = cluster;
  const time = ends > BOUNDS.time ? MAX_RUN_TIME : MAX_TIME;
  return {
    nodes,
    network,
    script,
    ...(disks && { disks }),
    interventions: [],
    bounds: { ...BOUNDS, time },
    // An explicit end turns off the detection of repeating runs.
    ends: time,
    choices: keyedRng(seed),
    stepper: standardStepper(),
    recorder,
  };
}
