/**
 * Coverage of a variant's safety claims. A claim counts as model-checked if the minimal model was
 * searched and could have violated it. Otherwise it counts as sampled, with a reason.
 *
 * This module does not search. It reads the results that `npm run update` stored with each family.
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

/** Coverage by claim name. */
export type Footings = { readonly [claim: string]: Footing };

/** Default number of seeds for `lightcone check`. */
export const CHECKED_SEEDS = 200;

/** Lists the safety claims (*never* and *always*) that are expected to hold in a variant. */
export function neversHeld({ claims, variants }: Lesson, variant: string): string[] {
  const expect = variants.find(({ id }) => id === variant)?.expect ?? {};
  const nevers = claims.filter(
    ({ name, kind }) => kind !== 'eventually' && expect[name]?.is === 'holds',
  );
  return nevers.map(({ name }) => name);
}

/**
 * Computes the coverage of each expected safety claim. Builds the variant's state machines.
 * @param seeds the number of seeds that were sampled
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

/** Maps each claim that the variant's minimal model does not check to the reason. */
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
 * Maps a claim to the reason why model checking it in this variant is weak evidence. Only the
 * "never fails" doubt is returned, because it needs the stored searches of the other variants. A
 * new search finds the other doubts itself.
 */
export function doubtsOf({ searched }: Scenario, variant: string): Record<string, string> {
  const doubts = Object.entries(searched?.[variant]?.doubts ?? {});
  const stored = doubts.filter(([, doubt]) => doubt === 'never fails');
  return Object.fromEntries(stored.map(([claim, doubt]) => [claim, DOUBTS[doubt]]));
}

/** Adds coverage to each check row of a safety claim that held. */
export function withFootings(rows: readonly CheckRow[], scenario: Scenario): readonly CheckRow[] {
  const known = new Map<string, Footings>();
  return rows.map((row) => {
    const { variant, claim, runs, tested, ok } = row;
    if (!ok || !neversHeld(scenario.lesson, variant).includes(claim)) return row;
    const footings = known.get(variant) ?? footingsOf(scenario, variant, runs);
    known.set(variant, footings);
    const footing = footings[claim];
    if (!footing) return row;
    // The stored result used 20 seeds. If more seeds exercise the claim, they are the only
    // evidence.
    const sampled = { on: 'seeds', seeds: runs, why: DOUBTS['never tested'] } as const;
    return { ...row, footing: isVacuous(footing) && tested > 0 ? sampled : footing };
  });
}

const ON_TIME = 'Not model-checked: this property depends on elapsed time.';
const ON_A_SCRIPT =
  'Not model-checked: this variant depends on a fault script and has no minimal model.';
const NONE = 'Not model-checked: this variant has no minimal model.';
const LEFT_OUT = 'Not model-checked: the minimal model omits this claim.';
const NOT_SEARCHED =
  'Not model-checked yet: no result is stored. Run `lightcone explore` to check it.';

const IDLE = 'The claim’s premise never occurs, either in these states or in sampled runs.';

const DOUBTS: Readonly<Record<Doubt, string>> = {
  violated:
    'Without timing constraints, some interleaving of the minimal model violates this claim.',
  'not judged': 'Model checking could not evaluate this claim in the minimal model.',
  'never fails':
    'Model checking finds no violation in any variant, so the minimal model may be too small.',
  'never tested': 'The minimal model does not exercise this claim.',
};

function onStates(smallest: Smallest, searched: Searched, claim: string): Footing {
  const { states, depth, isSymmetric, hasReadings } = searched;
  const { script, disabled, eager = [], keepsEager, whenIdle = [] } = smallest;
  const messages = disabled.filter(isMessage);
  const atRest = smallest.claims.filter(isAboutTheEnd).map(({ name }) => name);
  const isIdle = searched.idle?.includes(claim) ?? false;
  const besides = [
    isIdle && IDLE,
    script.length > 0 && 'The scripted faults are also injected.',
    messages.length > 0 && `These messages never arrive: ${messages.join(', ')}.`,
    whenIdle.length > 0 && `These steps run only when nothing else can: ${whenIdle.join(', ')}.`,
    keepsEager &&
      eager.length > 0 &&
      `These steps run as early as possible, in a fixed order: ${eager.join(', ')}.`,
    isSymmetric && 'States that differ only in the names of symmetric nodes count as one.',
    atRest.length > 0 && `Checked only in terminal states: ${atRest.join(', ')}.`,
    hasReadings && 'Only one value was tried for each clock reading and random choice.',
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

/** Returns the model's budgets. A disabled timer gets a budget of zero. */
function budgetsOf({ budgets, disabled }: Smallest): Budgets {
  const all = { ...NO_FAULTS, ...budgets };
  const never = disabled.filter((one) => !isMessage(one)).map((timer) => [timer, 0] as const);
  return { ...all, timeouts: { ...all.timeouts, ...Object.fromEntries(never) } };
}

function isAboutTheEnd({ kind, memory }: Claim): boolean {
  if (kind === 'eventually' || memory === NEEDS_TIME) return false;
  return memory === undefined || memory.isAboutTheEnd === true;
}

function isMessage(name: string): boolean {
  return name.includes('>');
}
