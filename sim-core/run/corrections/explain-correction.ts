/**
 * Correction notices. They explain why a released link now produces a different run, and offer a
 * run that shows the lesson's bug.
 *
 * A link gets only the corrections that are later than its revision. Links before 0.4.0 have none,
 * so a correction is also reported only if it can have changed this particular run.
 */
import { formatList } from '../../base/text/format.ts';
import { isExercised } from '../../checkers/claims/claim.ts';
import { createMatcher } from '../../kernel/events/pattern.ts';
import { ENGINE_FORMAT } from '../../base/engine-format.ts';
import { writeRunLink, type LinkView, type ParsedLink } from '../../spec/link.ts';
import { findBug, findNearestSeed, seedsAround, violates, type Bug } from './nearest-seed.ts';
import { prepareRun, type PreparedRun } from '../prepare.ts';
import { run, runCluster, type RunResult } from '../run.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { withoutEdits, type RunSpec } from '../../spec/spec.ts';
import { findSteps } from '../../spec/steps.ts';
import type { Correction } from '../../lesson/correction.ts';
import { findCorrections, findFormerLesson, RELEASES } from '../../lesson/releases.ts';

export interface CorrectionReport {
  /** Says that the lesson was corrected, then lists the causes. */
  readonly sentence: string;
  readonly causes: readonly string[];
  /** Present if the run is unchanged: the claims whose verdicts can have changed. */
  readonly claims?: readonly string[];
  /** True if the link's run shows the lesson's bug in the current version. */
  readonly showsBug: boolean;
  /** Says whether the run shows the bug, and which run does. */
  readonly advice: string;
  /** Null if the run shows the bug, or no run was found that does. */
  readonly offer: SeedOffer | null;
}

interface SeedOffer {
  readonly variant: string;
  readonly seed: number;
  readonly claim: string;
  readonly link: string;
}

/** These apply to every lesson, wherever a verdict has the code. */
const VERDICT_CORRECTIONS: readonly (Correction & { readonly code: string })[] = [
  {
    after: '0.2.0',
    lessons: [],
    code: 'ended-early',
    sentence: 'A claim is now unknown, not violated, if the run ends too soon after a fault.',
  },
  {
    after: '0.3.0',
    lessons: [],
    code: 'node-absent',
    sentence: 'A claim no longer expects progress from a node that stays paused or cut off.',
  },
];

/** Returns null if no correction explains anything about the link. */
export function explainCorrection(
  link: ParsedLink,
  prepared: PreparedRun,
): CorrectionReport | null {
  const pieces = explainIncrementally(link, prepared);
  for (;;) {
    const piece = pieces.next();
    if (piece.done) return piece.value;
  }
}

/** Like `explainCorrection`, but yields between runs so that a worker can do other work. */
export function* explainIncrementally(
  link: ParsedLink,
  prepared: PreparedRun,
): Generator<void, CorrectionReport | null> {
  const found = findCauses(link, prepared);
  if (found === null) return null;
  const { scenario, spec } = prepared;
  const { corrections, bug, showsBug, claims } = found;
  const causes = corrections.map(({ sentence }) => sentence);
  const names = [...new Set(corrections.map(({ after }) => after))];
  const releases = formatList(names.map((name) => `release ${name}`));
  if (claims) {
    const sentence = `This lesson’s claims were corrected after ${releases}.`;
    const advice = 'The run is the same, but a verdict can differ from an earlier release’s.';
    return {
      sentence: [sentence, ...causes].join(' '),
      causes,
      claims,
      showsBug,
      advice,
      offer: null,
    };
  }
  const lead = `This lesson was corrected after ${releases}, so older links to this run`;
  const report = { sentence: `${lead} can differ. ${causes.join(' ')}`, causes, showsBug };
  if (bug === null) return { ...report, advice: 'This lesson has no bug to show.', offer: null };
  if (showsBug) return { ...report, advice: 'This run shows the lesson’s bug.', offer: null };
  return { ...report, ...(yield* findOffer(scenario, spec, bug, link.view)) };
}

interface Causes extends Pick<CorrectionReport, 'claims'> {
  readonly corrections: readonly Correction[];
  readonly bug: Bug | null;
  readonly showsBug: boolean;
}

/** Finds the corrections that explain a link's run, without the search for a seed. */
export function findCauses(link: ParsedLink, prepared: PreparedRun): Causes | null {
  const { scenario, spec, skipped } = prepared;
  const candidates = findCorrections(scenario, spec).filter((one) =>
    mayPredate(link, prepared, one),
  );
  const general = VERDICT_CORRECTIONS.filter(
    (one) => spec.interventions.length > 0 && mayPredate(link, prepared, one),
  );
  if (candidates.length === 0 && general.length === 0) return null;
  const { result, corrections } = runWatching(prepared, candidates);
  const bug = findBug(scenario.lesson, spec.variant, link.view.claim);
  const isBuggy = bug?.variant.id === spec.variant;
  const showsBug = isBuggy && violates(result, bug.claim);
  const causes = { corrections: corrections.filter((one) => !one.isUnexercised), bug, showsBug };
  if (result.fingerprint === link.fingerprint)
    return selectClaimCorrections({ ...causes, corrections }, result, general);
  if (causes.corrections.length === 0) return null;
  // A skipped edit proves that the link is old.
  if (skipped.length > 0) return causes;
  if (link.fingerprint !== undefined) return isEdited(link, prepared) ? null : causes;
  // The link may use a former default seed by coincidence, so report the correction only if that
  // seed no longer shows the bug.
  return isBuggy && !showsBug ? causes : null;
}

/** Keeps the corrections that can change a verdict of an unchanged run. */
function selectClaimCorrections(
  causes: Causes,
  { verdicts }: RunResult,
  general: typeof VERDICT_CORRECTIONS,
): Causes | null {
  const isJudged = (claim: string) => verdicts.some((one) => one.claim === claim);
  const isVacuous = (claim: string) =>
    verdicts.some((one) => one.claim === claim && !isExercised(one));
  const byCode = general.map((one): Correction => {
    const claims = verdicts.filter(({ code }) => code === one.code).map(({ claim }) => claim);
    return { ...one, claims };
  });
  const corrections = [...byCode, ...causes.corrections].filter((one) =>
    one.claims?.some(one.isUnexercised ? isVacuous : isJudged),
  );
  const claims = [...new Set(corrections.flatMap((one) => one.claims ?? []))].filter(isJudged);
  return claims.length > 0 ? { ...causes, corrections, claims } : null;
}

/**
 * True if the link may be older than the correction. Without a fingerprint, only a skipped edit or
 * a former default seed suggests that.
 */
function mayPredate(
  link: ParsedLink,
  { scenario, spec, skipped }: PreparedRun,
  { after }: Correction,
): boolean {
  if ((link.format ?? ENGINE_FORMAT) !== ENGINE_FORMAT) return false;
  const release = RELEASES[after];
  if ((link.revision ?? 0) > (release?.revision ?? 0)) return false;
  if (release?.lacksSteps && findSteps(spec)) return false;
  if (link.fingerprint !== undefined || skipped.length > 0) return true;
  const isQuestion = link.view.ask === true || link.view.stage !== undefined;
  return findFormerLesson(scenario, after)?.seed === spec.seed && !isQuestion;
}

/** Executes the run and keeps the corrections whose events occur in it. */
function runWatching(
  { cluster, spec }: PreparedRun,
  candidates: readonly Correction[],
): { readonly result: RunResult; readonly corrections: readonly Correction[] } {
  const seen = new Set(candidates.filter(({ events }) => events === undefined));
  const watchers = candidates.flatMap((correction) => {
    return (correction.events ?? []).map((pattern) => ({
      correction,
      sees: createMatcher(pattern),
    }));
  });
  const result = runCluster(cluster, spec, {
    recorder: {
      event(event, entered) {
        for (const { correction, sees } of watchers) if (sees(event, entered)) seen.add(correction);
      },
    },
  });
  return { result, corrections: candidates.filter((one) => seen.has(one)) };
}

/** Maximum distance by which a user is assumed to edit a seed. */
const EDITED_SEEDS = 2;

/**
 * Detects a current link whose seed, variant or parameter was edited by hand. Its fingerprint then
 * matches a nearby current run.
 */
function isEdited({ fingerprint }: ParsedLink, { scenario, spec }: PreparedRun): boolean {
  const { lesson } = scenario;
  const without = (name: string) => Object.entries(spec.parameters).filter(([key]) => key !== name);
  const seeds = new Set([lesson.seed, ...seedsAround(spec.seed, EDITED_SEEDS)]);
  const changes: readonly Partial<RunSpec>[] = [
    ...[...seeds].filter((seed) => seed !== spec.seed).map((seed) => ({ seed })),
    ...lesson.variants.filter(({ id }) => id !== spec.variant).map(({ id }) => ({ variant: id })),
    ...Object.keys(spec.parameters).map((name) => {
      return { parameters: Object.fromEntries(without(name)) };
    }),
  ];
  const corrections = findCorrections(scenario, spec);
  return changes.some((change) => {
    // Skip a nearby spec unless all of these corrections apply to it too. Otherwise its run may
    // still equal the link's old run.
    const others = findCorrections(scenario, { ...spec, ...change });
    if (!corrections.every((one) => others.includes(one))) return false;
    const other = prepareRun([scenario], { ...spec, ...change });
    if (!other.ok) return false;
    // A verdict can take further runs, and is no part of the fingerprint.
    const unjudged = { ...other.value.cluster, claims: [], measures: [] };
    return runCluster(unjudged, other.value.spec).fingerprint === fingerprint;
  });
}

/**
 * Searches for a seed that shows the bug. The link's edits are dropped, because they refer to the
 * messages and times of its own seed.
 */
function* findOffer(
  scenario: Scenario,
  spec: RunSpec,
  { variant, claim }: Bug,
  view: LinkView,
): Generator<void, Pick<CorrectionReport, 'advice' | 'offer'>> {
  const isSameVariant = variant.id === spec.variant;
  const verdict = isSameVariant
    ? 'This run does not show the lesson’s bug.'
    : `This variant avoids the lesson’s bug, which is in “${variant.title}”.`;
  const wanted = { ...withoutEdits(spec), variant: variant.id };
  const attempts = [wanted];
  if (Object.keys(spec.parameters).length > 0) attempts.push({ ...wanted, parameters: {} });
  for (const attempt of attempts) {
    const seed = yield* findNearestSeed(scenario, attempt, claim);
    if (seed === null) continue;
    const conditions = [
      attempt === wanted ? '' : ', with the default parameters',
      spec.interventions.length > 0 ? ', without the link’s edits' : '',
    ];
    return {
      advice: `${verdict} Seed ${seed} is the nearest that shows it${conditions.join('')}.`,
      offer: {
        variant: variant.id,
        seed,
        claim,
        link: writeOfferLink(scenario, { ...attempt, seed }, claim, view),
      },
    };
  }
  return { advice: `${verdict} No nearby seed shows it.`, offer: null };
}

/**
 * Writes the link to the offered run, keeping embed and presentation mode. The question is not
 * asked again, because the offer has revealed the answer and an answer for this seed would not
 * count for a course step.
 */
function writeOfferLink(scenario: Scenario, spec: RunSpec, claim: string, old: LinkView): string {
  const frame = Object.entries(old).filter(([name]) => /^(?:embed|theme|present)$/.test(name));
  const view = { claim, ...Object.fromEntries(frame) };
  return writeRunLink(run(scenario, spec), view);
}
