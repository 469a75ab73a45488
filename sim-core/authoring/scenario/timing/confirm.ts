/**
 * Confirmation of a counterexample by a timed run. The solver's times only suggest the draws. The
 * kernel then runs the code with them, so clock readings, overdue timers and faults are all real.
 * The solver leaves pauses, partitions and clock errors open, so several runs try those.
 */
import { keyedRng } from '../../../base/random/rng.ts';
import { sum } from '../../../base/lists.ts';
import type { Claim, Verdict } from '../../../checkers/claims/claim.ts';
import { nameDraw } from '../../../kernel/schedule/chosen-draws.ts';
import { DRAWN, type Request } from '../../../kernel/parts/effects.ts';
import { standardStepper, type Stepper, type StepResult } from '../../../kernel/parts/stepper.ts';
import type { Cluster } from '../../../lesson/scenario.ts';
import type { TimedRun } from '../../../lesson/timed-run.ts';
import { findLastEvent, MAX_DRAW, playTimed, toDraw, toTimedRun } from '../../../run/timed/play.ts';
import type { Intervention } from '../../../spec/spec.ts';
import type { Schedule } from './schedule.ts';
import type { Timeline } from './timeline.ts';

/** The run that a timed run has to repeat. */
export interface Target {
  /** Has the declared faults. */
  readonly cluster: Cluster;
  readonly claim: Claim;
  readonly seed: number;
  /** False for a violation that has another cause. */
  isSame(verdict: Verdict): boolean;
}

const MAX_RUNS = 40;
const MAX_EVENTS = 50_000;

/** A node's crash in mid-step is tried at this many points. */
const CRASH_POINTS = 10;

export function confirmSchedule(
  { cluster, claim, seed, isSame }: Target,
  timeline: Timeline,
  schedule: Schedule,
): TimedRun | null {
  const enumerates = [...timeline.picks.values()].flat().some((one) => one.startsWith(DRAWN));
  const flag: Intervention[] = enumerates ? [{ do: 'draws', draws: [], enumerates }] : [];
  const base = { seed, interventions: [...schedule.undeclared, ...flag] };
  const crashing = timeline.outages.filter(({ isMidStep }) => isMidStep).map(({ node }) => node);
  for (let attempt = 0, events = 0; attempt < MAX_RUNS && events < MAX_EVENTS; attempt++) {
    const picker = new Picker(cluster, timeline);
    const episodes = selectEpisodes(schedule, attempt);
    const choose = (domain: string, key: string, n: number): number | undefined => {
      const name = nameDraw(domain, key, n);
      const solved = [...episodes, schedule.draws].find((draws) => draws.has(name))?.get(name);
      if (solved !== undefined) return solved;
      if (domain === 'choice') return picker.draw;
      if (domain === 'fault') return drawFault(name, key, attempt);
      if (domain !== 'crash point') return CHANCES.includes(domain) ? MAX_DRAW : undefined;
      const crashes = crashing.some((node) => key.startsWith(`${node}/`));
      return crashes && n === attempt % CRASH_POINTS ? 0 : MAX_DRAW;
    };
    const played = playTimed(cluster, base, { choose, stepper: picker.stepper });
    const [verdict] = played.result.verdicts;
    if (verdict && isSame(verdict)) return toTimedRun(played, findLastEvent(claim, verdict));
    const mayVary = played.draws.some(({ draw }) => ['fault', 'crash point'].includes(draw[0]));
    if (!mayVary && attempt >= schedule.episodes.length) break;
    events += played.result.events;
  }
  return null;
}

const CHANCES = ['loss', 'duplication', 'tail'];

/** Tries no episode, then each one alone, and then all. */
function selectEpisodes({ episodes }: Schedule, attempt: number) {
  const turn = attempt % (episodes.length + 2);
  return turn > episodes.length ? episodes : episodes.slice(Math.max(0, turn - 1), turn);
}

/** The first half of the runs keep the other faults out of the way. The rest try their extremes. */
function drawFault(name: string, purpose: string, attempt: number): number | undefined {
  const isClock = /^(skew|drift) /.test(purpose);
  if (isClock && attempt === 0) return undefined;
  const extreme = keyedRng(attempt).u32('confirm', name, 0) % 2 === 0 ? 0 : MAX_DRAW;
  if (isClock || attempt >= MAX_RUNS / 2) return extreme;
  return /(^|: )for /.test(purpose) ? 0 : MAX_DRAW;
}

/** Watches the requests for choices, to give each node the options that the timeline has. */
class Picker {
  /** The draw for the latest request. */
  draw: number | undefined;
  readonly stepper: Stepper;

  constructor({ nodes }: Cluster, { picks }: Timeline) {
    const stepper = standardStepper();
    const left = new Map(
      nodes.map(({ name, parts }) => [parts[0]?.machine, [...(picks.get(name) ?? [])]]),
    );
    const see = (wanted: string[] | undefined, result: StepResult): StepResult => {
      const [effect] = result.effects;
      if (effect?.type === 'request') this.seeRequest(effect.params, wanted ?? []);
      return result;
    };
    this.stepper = {
      start: (machine, input) => see(left.get(machine), stepper.start(machine, input)),
      step: (machine, ...rest) => see(left.get(machine), stepper.step(machine, ...rest)),
    };
  }

  private seeRequest(request: Request, wanted: string[]): void {
    if (request.for !== 'choice') return;
    const { options, weights } = request;
    const index = options.indexOf(wanted.shift() ?? '');
    const range = { low: 0, high: sum(weights) - 1 };
    this.draw = index < 0 ? undefined : toDraw(sum(weights.slice(0, index)), range);
  }
}
