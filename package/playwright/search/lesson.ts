/**
 * The search of a built-in lesson: the model checker on its minimal model, and then its seeds. The
 * stored results are no evidence here. They only say which models are too small to be trusted.
 */
import { runJob } from '../../../sim-core/jobs/execute.ts';
import { DEFAULT_CHECK_STATES } from '../../../sim-core/lesson/coverage.ts';
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import { toClaimSearch } from '../../../sim-core/reports/search.ts';
import {
  computeCoverage,
  getStoredDoubts,
  whyNotModelChecked,
} from '../../../sim-core/run/display/claim-coverage.ts';
import { run } from '../../../sim-core/run/run.ts';
import { unwrap } from '../../input-error.ts';
import { MISSED_BUG, noProof, sampleClaims, SKIPPED, toProof } from './evidence.ts';
import type { Evidence, Proof, SearchRequest, SearchResult } from './evidence.ts';

type Checked = Pick<Evidence, 'claim' | 'failing' | 'proof'>;

const UNTIMED =
  'The model checker ignores time, and finds an order that the lesson’s times rule out.';
const ONLY_AT_REST =
  'The model checker judges this claim only in the runs that end, and a run may never end.';

export function searchLesson(request: SearchRequest): SearchResult {
  const { scenario, spec, claims, states } = request;
  const omissions = whyNotModelChecked(scenario, spec.variant);
  const model = scenario.minimalModel?.(spec.variant);
  const modelled = states === 0 ? [] : claims.filter((claim) => !omissions[claim]);
  const checked = model && modelled.length > 0 ? checkModel(request, model, modelled) : [];
  const evidence = sampleClaims(request).map((sampled): Evidence => {
    const own = checked.find(({ claim }) => claim === sampled.claim);
    const proof = own?.proof ?? noProof(omissions[sampled.claim]?.sentence ?? SKIPPED);
    const isExercised = sampled.isExercised || proof.isProved;
    return { ...sampled, failing: own?.failing ?? sampled.failing, isExercised, proof };
  });
  return { evidence, warnings: [] };
}

function checkModel(request: SearchRequest, model: MinimalModel, claims: string[]): Checked[] {
  const { scenario, spec } = request;
  const stored = scenario.searched?.[spec.variant];
  // A lesson whose search is known to end gets the states that it needs.
  const needed = stored && stored.depth === undefined ? 2 * stored.states : 0;
  const { states = Math.max(needed, DEFAULT_CHECK_STATES) } = request;
  const options = { symmetry: true, claims };
  const { report, examples } = unwrap(
    runJob({ job: 'explore', spec, options, states, growth: { states, fixed: [] } }, [scenario]),
  );
  return report.findings.map((finding): Checked => {
    const { claim } = finding;
    const example = examples.find((one) => one.claim === claim)?.spec;
    if (!example) {
      const proof = toProof(toClaimSearch(model, report, finding));
      return {
        claim,
        failing: null,
        proof: proof.isProved ? qualifyProof(request, model, claim, proof) : proof,
      };
    }
    const verdict = run(scenario, example).verdicts.find((one) => one.claim === claim);
    const isReal = verdict?.outcome === 'violated' && stored?.doubts?.[claim] !== 'violated';
    return { claim, failing: isReal ? example : null, proof: noProof(UNTIMED) };
  });
}

/** Adds the minimal model's assumptions to a proof, or withdraws it. */
function qualifyProof(
  { scenario, spec: { variant } }: SearchRequest,
  model: MinimalModel,
  claim: string,
  proof: Proof,
): Proof {
  const doubt = getStoredDoubts(scenario, variant)[claim];
  if (doubt !== undefined) return noProof(doubt);
  const expected = scenario.lesson.variants.find(({ id }) => id === variant)?.expect[claim];
  if (expected && expected.is !== 'holds') return noProof(MISSED_BUG);
  // Only the model of a protocol's code also examines the runs that never end.
  const isGoal = model.claims.some(({ name, kind }) => name === claim && kind === 'eventually');
  if (isGoal && !model.derived) return noProof(ONLY_AT_REST);
  const coverage = computeCoverage(scenario, variant)[claim];
  const assumptions = (coverage?.on !== 'seeds' && coverage?.besides) || [];
  return { ...proof, sentence: [proof.sentence, ...assumptions].join(' ') };
}
