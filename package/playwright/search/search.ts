/**
 * The search behind `toAlwaysHold` and `toAlwaysAvoid`. It returns a counterexample or a pass, and
 * throws if it has the evidence for neither.
 */
import { borrowRealm } from '../../../sim-core/conventions/realm.ts';
import { count, countLarge, formatList } from '../../../sim-core/base/text/format.ts';
import { NO_ERRORS } from '../../../sim-core/conventions/no-errors.ts';
import { JOB_SCHEMAS } from '../../../sim-core/jobs/schemas.ts';
import { forbidsErrors } from '../../../sim-core/lesson/bug.ts';
import { isLiveId } from '../../../sim-core/lesson/live.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { describeParameters } from '../../../sim-core/reports/search.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { getParameters, getTexts } from '../../../sim-core/run/run.ts';
import { parseWith } from '../../../sim-core/spec/field-schemas.ts';
import { PROTOCOL_ID, SEARCHED_TODAY } from '../../../sim-core/spec/protocol-link.ts';
import { withoutEdits, type RunSpec } from '../../../sim-core/spec/spec.ts';
import { InputError, unwrap } from '../../input-error.ts';
import { findIdleClaim } from '../driver/exercise.ts';
import { addRoleAliases } from '../driver/role-aliases.ts';
import type { SearchOptions } from '../driver/scenario-types.ts';
import type { TestRun } from '../driver/test-run.ts';
import { toCounterexample } from './counterexample.ts';
import { noProof, sampleClaims } from './evidence.ts';
import type { Evidence, SearchRequest, SearchResult } from './evidence.ts';
import { searchLesson } from './lesson.ts';
import { searchProtocol } from './protocol.ts';

export interface SearchOutcome {
  readonly holds: boolean;
  readonly message: string;
}

export interface SearchContext {
  readonly run: TestRun;
  readonly warn: (sentence: string) => void;
  /** Takes the link of a run that the search has found, for the report of a failed test. */
  readonly report: (link: string) => void;
}

/** Code with an old mark is searched under today's rules. */
export function searchClaims(
  context: SearchContext,
  claims: readonly string[],
  options: SearchOptions,
): SearchOutcome {
  const { run } = context;
  const { today } = run.prepared.scenario;
  if (!today) return searchRun(context, claims, options);
  const prepared = unwrap(prepareRun([addRoleAliases(unwrap(today))], run.getSpec()));
  const upgraded = { ...context, run: run.copy(prepared.spec, prepared) };
  const { holds, message } = searchRun(upgraded, claims, options);
  return { holds, message: `${message}\n${SEARCHED_TODAY}` };
}

function searchRun(
  context: SearchContext,
  claims: readonly string[],
  options: SearchOptions,
): SearchOutcome {
  const request = toRequest(context.run, claims, options);
  const { evidence, warnings } = borrowRealm(() => gatherEvidence(request));
  const found = evidence.map((one) => addOpenedRun(context.run, request, one));
  const wanted = found.filter(({ claim }) => claims.includes(claim));
  // An error comes first, because it may be the only cause of a violation.
  const errors = found.filter(({ claim }) => claim === NO_ERRORS);
  const broken = [...errors, ...wanted].find(({ failing }) => failing);
  if (broken?.failing) {
    const { claim, failing } = broken;
    const { text, link, isError } = toCounterexample(context.run, failing, claim);
    context.report(link);
    if (isError) throw new Error(`The code of the claim “${claim}” fails. ${text}`);
    if (!claims.includes(claim)) throw new Error(`The protocol’s code fails. ${text}`);
    const verb = context.run.getKind(claim) === 'never' ? 'can happen' : 'can be violated';
    const notes = warnings.map((warning) => `\nWarning: ${warning}`).join('');
    return { holds: false, message: `“${claim}” ${verb}. ${text}${notes}` };
  }
  for (const warning of warnings) context.warn(warning);
  for (const one of wanted) checkEvidence(context.run, request, one, options);
  return { holds: true, message: wanted.map((one) => describePass(one, request)).join('\n') };
}

function toRequest(run: TestRun, claims: readonly string[], options: SearchOptions): SearchRequest {
  const { scenario } = run.prepared;
  const opened = run.getSpec();
  if (isLiveId(opened.scenario)) {
    throw new InputError(
      'A live system waits for commands, and the search gives none. Open a lesson or a protocol.',
    );
  }
  if (opened.interventions.length > 0) {
    throw new InputError(
      'The search tries the faults that the lesson or protocol declares, so it would ignore this ' +
        'run’s actions, interventions and “faults: false”. Open the run without them.',
    );
  }
  const { seeds, effort } = unwrap(parseWith(JOB_SCHEMAS.check.request, options));
  const { states } = options;
  // A handler that throws stops its node, and many claims then hold for that reason alone.
  const errors = forbidsErrors(scenario.lesson, opened.variant) ? [NO_ERRORS] : [];
  const all = [...new Set([...claims, ...errors])];
  return { scenario, spec: toPlainSpec(scenario, opened), claims: all, seeds, states, effort };
}

/** A lesson's model has its own parameters, so it says nothing about a test that sets others. */
function gatherEvidence(request: SearchRequest): SearchResult {
  const { scenario, spec } = request;
  if (spec.scenario === PROTOCOL_ID) return searchProtocol(request);
  const modelled = scenario.minimalModel?.(spec.variant)?.derived?.parameters ?? {};
  const others = Object.keys(spec.parameters).filter((id) => spec.parameters[id] !== modelled[id]);
  if (others.length === 0) return searchLesson(request);
  const own = describeParameters(modelled);
  const problem = `The model checker cannot use the test’s value of ${formatList(others)}.`;
  const proof = noProof(own === '' ? problem : `${problem} Its model has ${own}.`);
  return { evidence: sampleClaims(request).map((one) => ({ ...one, proof })), warnings: [] };
}

/** Returns the run without its end, and with only the parameters that are not the defaults. */
function toPlainSpec(scenario: Scenario, opened: RunSpec): RunSpec {
  const plain = { ...withoutEdits(opened), parameters: {} };
  const defaults = { ...getParameters(scenario, plain), ...getTexts(scenario, plain) };
  const changed = Object.entries(opened.parameters).filter(([id, value]) => value !== defaults[id]);
  return { ...plain, parameters: Object.fromEntries(changed) };
}

/** The opened run may have a seed that the search does not try. */
function addOpenedRun(run: TestRun, { spec }: SearchRequest, evidence: Evidence): Evidence {
  if (evidence.failing) return evidence;
  const verdict = run.copy(spec).findVerdict(evidence.claim);
  return verdict.outcome === 'violated' ? { ...evidence, failing: spec } : evidence;
}

function checkEvidence(
  run: TestRun,
  request: SearchRequest,
  evidence: Evidence,
  { allowUnproved, allowUnexercised }: SearchOptions,
): void {
  const { claim, undecided, proof } = evidence;
  if (undecided > 0) {
    const seeds = `${undecided} of ${count(request.seeds, 'seed')}`;
    throw new Error(`The claim “${claim}” is not decided in ${seeds}.`);
  }
  const idle = allowUnexercised === true ? null : findIdleness(run, request, evidence);
  if (idle !== null) {
    throw new Error(
      `The claim “${claim}” holds only because no run exercised it. ${idle} ` +
        'Exercise it, or add { allowUnexercised: true } after its name.',
    );
  }
  if (proof.isProved || allowUnproved || (proof.isVacuous && allowUnexercised)) return;
  throw new Error(
    `The claim “${claim}” is not proved. ${proof.sentence} ` +
      'If it is enough that the search found no violation, add { allowUnproved: true }.',
  );
}

/** Says why no seed has exercised the claim, or returns null. */
function findIdleness(run: TestRun, request: SearchRequest, evidence: Evidence): string | null {
  if (!evidence.isExercised) return 'Its premise never occurs.';
  let idle: string | null = null;
  for (let seed = 1; seed <= request.seeds; seed++) {
    idle = findIdleClaim(run.copy({ ...request.spec, seed }), [evidence.claim], false);
    if (idle === null) return null;
  }
  return `${idle} The search gives no commands.`;
}

function describePass({ claim, proof }: Evidence, { seeds }: SearchRequest): string {
  const result = proof.isProved ? 'is model-checked' : 'is not proved';
  const sampled = `${countLarge(seeds, 'seed')} showed no violation.`;
  return `The claim “${claim}” ${result}. ${proof.sentence} ${sampled}`;
}
