/** The faults that one variant tolerates, derived from its system's fault model. */
import type { ClaimInfo } from '../checkers/claims/claim.ts';
import type { Family } from './family.ts';
import { FAULT_KINDS, type FaultKind } from '../network/fault-kinds.ts';
import { toAssumptionInfo, type Assumption, type FaultModel } from './fault-model.ts';
import type { Lesson, Variant } from './lesson.ts';
import { NO_ERRORS } from '../conventions/no-errors.ts';

/** A variant's fault model, as the page and `list --json` show it. */
export interface Tolerance extends Pick<FaultModel, 'isAvailable'> {
  /** The faults under which every safety claim holds. */
  readonly safety: readonly FaultKind[];
  /** The faults under which every progress claim holds, once partitions and pauses have ended. */
  readonly progress: readonly FaultKind[];
  /** The faults that are tolerated only on some nodes, for some claims or up to a limit. */
  readonly partly: Readonly<Record<Guarantee, readonly FaultKind[]>>;
  /** The claims that the variant guarantees, the main one first. */
  readonly claims: Readonly<Record<Guarantee, readonly string[]>>;
  /** The kind of the variant's main guarantee. */
  readonly main: Guarantee;
  readonly assumptions: readonly Assumption[];
}

export type Tolerances = { readonly [variant: string]: Tolerance };

interface ModelOwner {
  readonly lesson: Lesson;
  readonly family?: Family | undefined;
}

export type Guarantee = Assumption['neededFor'];

/** The implicit claim that a run is not cut off. */
export const RUN_IS_BOUNDED = 'run-is-bounded';

/** Returns null unless the variant is fixed or correct, and its system has a fault model. */
export function findTolerance({ lesson, family }: ModelOwner, variantId: string): Tolerance | null {
  const model = lesson.faultModel ?? family?.faultModel;
  const variant = lesson.variants.find(({ id }) => id === variantId);
  if (!model || !variant || !isSound(variant)) return null;
  const isMain = ({ name }: ClaimInfo): number => Number(model.mainClaims?.includes(name) ?? false);
  const held = lesson.claims
    .filter(({ name }) => variant.expect[name]?.is === 'holds')
    .toSorted((a, b) => isMain(b) - isMain(a));
  const listClaims = (guarantee: Guarantee) =>
    held.filter((claim) => classifyClaim(model, claim) === guarantee).map(({ name }) => name);
  const claims = { safety: listClaims('safety'), progress: listClaims('progress') };
  const isNamed = (name: string) => name === lesson.id || name === `${lesson.id} ${variantId}`;
  const isHeld = (claim: string) => claim === RUN_IS_BOUNDED || held.some((c) => c.name === claim);
  const assumptions = model.assumptions.flatMap(({ only, except, ...assumption }) => {
    if (only?.some(isNamed) === false || except?.some(isNamed)) return [];
    const relying = assumption.claims?.filter(isHeld);
    return relying?.length === 0 ? [] : { ...assumption, ...(relying && { claims: relying }) };
  });
  const listKinds = (guarantee: Guarantee, extent: Extent) =>
    FAULT_KINDS.filter((kind) => {
      return findExtent({ claims, assumptions }, claims[guarantee], kind) === extent;
    });
  return {
    safety: listKinds('safety', 'fully'),
    progress: listKinds('progress', 'fully'),
    partly: { safety: listKinds('safety', 'partly'), progress: listKinds('progress', 'partly') },
    claims,
    main: claims.progress.includes(held[0]?.name ?? '') ? 'progress' : 'safety',
    assumptions,
    ...(model.isAvailable && { isAvailable: model.isAvailable }),
  };
}

/** Returns the fault model of each fixed or correct variant, by its id. */
export function listTolerances(owner: ModelOwner): Tolerances {
  const entries = owner.lesson.variants.map(({ id }) => [id, findTolerance(owner, id)] as const);
  return Object.fromEntries(entries.flatMap(([id, found]) => (found ? [[id, toInfo(found)]] : [])));
}

export function isSound({ kind }: Variant): boolean {
  return kind === 'fixed' || kind === 'correct';
}

/** Lists the assumptions without which a claim may be violated. */
export function listNeededAssumptions(
  { claims, assumptions }: Pick<Tolerance, 'claims' | 'assumptions'>,
  claim: string,
): readonly Assumption[] {
  return assumptions.filter((one) => {
    return (
      one.claims?.includes(claim) ?? (one.neededFor === 'safety' || !claims.safety.includes(claim))
    );
  });
}

/** Lists the faults that one claim tolerates without limit. */
export function listToleratedFaults(tolerance: Tolerance, claim: string): FaultKind[] {
  return FAULT_KINDS.filter((kind) => findExtent(tolerance, [claim], kind) === 'fully');
}

function toInfo({ isAvailable: _, ...tolerance }: Tolerance): Tolerance {
  return { ...tolerance, assumptions: tolerance.assumptions.map(toAssumptionInfo) };
}

function classifyClaim(model: FaultModel, { name, kind }: ClaimInfo): Guarantee {
  if (model.safetyClaims?.includes(name)) return 'safety';
  return kind === 'eventually' || model.progressClaims?.includes(name) ? 'progress' : 'safety';
}

type Extent = 'fully' | 'partly' | 'not';

function findExtent(
  tolerance: Pick<Tolerance, 'claims' | 'assumptions'>,
  claims: readonly string[],
  kind: FaultKind,
): Extent {
  const isAgainst = ({ faults, isLasting }: Assumption): boolean => {
    // Every other kind stands for a fault that ends.
    if (isLasting && kind !== 'crash') return false;
    return faults.includes(kind) || (kind === 'disk-loss' && faults.includes('restart'));
  };
  const byClaim = claims
    .filter((claim) => claim !== NO_ERRORS)
    .map((claim) => listNeededAssumptions(tolerance, claim).filter(isAgainst));
  if (byClaim.every((against) => against.some(isUnconditional))) return 'not';
  return byClaim.flat().length === 0 ? 'fully' : 'partly';
}

function isUnconditional(assumption: Assumption): boolean {
  const { nodes, links, messages, isSilent, isLoyal, upTo, longerThan, findEvidence } = assumption;
  return ![nodes, links, messages, isSilent, isLoyal, upTo, longerThan, findEvidence].some(Boolean);
}
