/**
 * What each *never* of a variant stands on: all states of its smallest configuration where these
 * were searched and could have violated it, else seeds, and why. Nothing is searched here: a family
 * brings the results that `npm run update` has stored.
 */
import type { Claim } from '../checkers/claim.ts';
import { NEEDS_TIME } from '../checkers/memory.ts';
import { NO_FAULTS, type Budgets } from './budgets.ts';
import type { CheckRow } from './check-row.ts';
import { isVacuous, type Footing } from './footing.ts';
import type { Lesson } from './lesson.ts';
import { builtOf } from './run.ts';
import type { Scenario, Smallest } from './scenario.ts';
import type { Doubt, Searched } from './searched.ts';

/** By claim. */
export type Footings = { readonly [claim: string]: Footing };

/** Those of `lightcone check`, unless it is told otherwise. */
export const CHECKED_SEEDS = 200;

/** The claims of the kinds *never* and *always* that a variant is expected to hold. */
export function neversHeld({ claims, variants }: Lesson, variant: string): string[] {
  const expect = variants.find(({ id }) => id === variant)?.expect ?? {};
  const nevers = claims.filter(
    ({ name, kind }) => kind !== 'eventually' && expect[name]?.is === 'holds',
  );
  return nevers.map(({ name }) => name);
}

/**
 * For each of these claims. Builds the variant's charts.
 * @param seeds how many have been tried
 */
export function footingsOf(scenario: Scenario, variant: string, seeds = CHECKED_SEEDS): Footings {
  const leftOut = notOnStates(scenario, variant);
  const smallest = scenario.smallest?.(variant) ?? null;
  const searched = scenario.searched?.[variant];
  const footingOf = (claim: string): Footing => {
    const onSeeds = (why: string): Footing => ({ on: 'seeds', seeds, why });
    const why = leftOut[claim];
    if (why !== undefined || !smallest) return onSeeds(why ?? NONE);
    if (!searched) return onSeeds(NOT_SEARCHED);
    const doubt = searched.doubts?.[claim];
    return doubt ? onSeeds(DOUBTS[doubt]) : onStates(smallest, searched, claim);
  };
  return Object.fromEntries(
    neversHeld(scenario.lesson, variant).map((claim) => [claim, footingOf(claim)]),
  );
}

/** By claim of a variant: why no smallest configuration judges it, as a sentence. */
export function notOnStates(scenario: Scenario, variant: string): Record<string, string> {
  const { claims, script } = builtOf(scenario, { variant, parameters: {} });
  const smallest = scenario.smallest?.(variant);
  const { whyNoSmallest: why } = scenario;
  const usual = smallest ? LEFT_OUT : script.length > 0 ? ON_A_SCRIPT : NONE;
  const reasons = claims.flatMap(({ name, memory }) => {
    if (memory === NEEDS_TIME) return [[name, ON_TIME]];
    if (smallest?.claims.some((one) => one.name === name)) return [];
    return [[name, (typeof why === 'function' ? why(variant, name) : why) ?? usual]];
  });
  return Object.fromEntries(reasons);
}

/**
 * By claim: why it says little that it holds in all states of the variant. A fresh search finds the
 * other doubts itself; this one needs the stored searches of the other variants.
 */
export function doubtsOf({ searched }: Scenario, variant: string): Record<string, string> {
  const doubts = Object.entries(searched?.[variant]?.doubts ?? {});
  const stored = doubts.filter(([, doubt]) => doubt === 'never fails');
  return Object.fromEntries(stored.map(([claim, doubt]) => [claim, DOUBTS[doubt]]));
}

/** The rows of a scenario's check, each *never* that has held with what it stands on. */
export function withFootings(rows: readonly CheckRow[], scenario: Scenario): readonly CheckRow[] {
  const known = new Map<string, Footings>();
  return rows.map((row) => {
    const { variant, claim, runs, tested, ok } = row;
    if (!ok || !neversHeld(scenario.lesson, variant).includes(claim)) return row;
    const footings = known.get(variant) ?? footingsOf(scenario, variant, runs);
    known.set(variant, footings);
    const footing = footings[claim];
    if (!footing) return row;
    // The record is of 20 seeds. Where more seeds exercise the claim, they are its only evidence.
    const sampled = { on: 'seeds', seeds: runs, why: DOUBTS['never tested'] } as const;
    return { ...row, footing: isVacuous(footing) && tested > 0 ? sampled : footing };
  });
}

const ON_TIME = 'It rests on time: it asks how long something takes, and among states none passes.';
const ON_A_SCRIPT = 'It rests on a script of faults, which no smallest configuration has.';
const NONE = 'This variant has no smallest configuration.';
const LEFT_OUT = 'The smallest configuration leaves this claim out.';
const NOT_SEARCHED = 'No search of its states is on record: `lightcone explore` makes one.';

const IDLE = 'Its premise never occurs, in these states or with seeds.';

const DOUBTS: Readonly<Record<Doubt, string>> = {
  violated: 'Where no time passes, some order of the smallest configuration violates it.',
  'not judged': 'Among the states of the smallest configuration it could not be judged.',
  'never fails':
    'No search finds a variant that violates it: the smallest configuration may be too small.',
  'never tested': 'The minimal model does not exercise it.',
};

function onStates(smallest: Smallest, searched: Searched, claim: string): Footing {
  const { states, depth, isSymmetric, hasReadings } = searched;
  const { script, endless, prompt = [], keepsPrompt, patient = [] } = smallest;
  const messages = endless.filter(isMessage);
  const atRest = smallest.claims.filter(isAboutTheEnd).map(({ name }) => name);
  const isIdle = searched.idle?.includes(claim) ?? false;
  const besides = [
    isIdle && IDLE,
    script.length > 0 && 'Besides, the faults of its script strike.',
    messages.length > 0 && `These messages never arrive: ${messages.join(', ')}.`,
    patient.length > 0 && `Only when nothing else can happen: ${patient.join(', ')}.`,
    keepsPrompt && prompt.length > 0 && `As soon as they can, in one order: ${prompt.join(', ')}.`,
    isSymmetric && 'States that differ only in the names of nodes that are alike count as one.',
    atRest.length > 0 && `Judged only where a run comes to rest: ${atRest.join(', ')}.`,
    hasReadings && 'Where a chart reads a clock or luck, one value was tried.',
  ].filter((sentence) => typeof sentence === 'string');
  const found = {
    states,
    budgets: budgetsOf(smallest),
    ...(besides.length > 0 ? { besides } : {}),
    onRecord: true,
    ...(isIdle ? { exercised: false as const } : {}),
  } as const;
  return depth === undefined ? { on: 'all states', ...found } : { on: 'depth', depth, ...found };
}

/** A timer that never runs out has a budget of none. */
function budgetsOf({ budgets, endless }: Smallest): Budgets {
  const all = { ...NO_FAULTS, ...budgets };
  const never = endless.filter((one) => !isMessage(one)).map((timer) => [timer, 0] as const);
  return { ...all, timeouts: { ...all.timeouts, ...Object.fromEntries(never) } };
}

function isAboutTheEnd({ kind, memory }: Claim): boolean {
  if (kind === 'eventually' || memory === NEEDS_TIME) return false;
  return memory === undefined || memory.isAboutTheEnd === true;
}

function isMessage(name: string): boolean {
  return name.includes('>');
}
