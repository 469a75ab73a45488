/** Test harness for protocols that are written in the authoring API. */
import { protocol } from '../../authoring/api/protocol.ts';
import type { ClosureReader } from '../../authoring/runtime/texts/closures.ts';
import { createProgram } from '../../authoring/loader/create-program.ts';
import { createScenario } from '../../authoring/scenario/create-scenario.ts';
import { createLoopFinder } from '../../authoring/source/imported-loops.ts';
import { createImportedTest } from '../../authoring/source/limits/read-code.ts';
import { loadTrustedScenario } from '../../authoring/source/load-trusted.ts';
import { borrowRealm } from '../../conventions/realm.ts';
import type { Result } from '../../base/result.ts';
import type { Verdict } from '../../checkers/claims/claim.ts';
import type { Finding, SearchOptions, SearchReport } from '../../reports/search.ts';
import { getEnding } from '../../explore/exhaustive/search-protocol.ts';
import { searchAll } from '../../explore/exhaustive/search.ts';
import { runJob } from '../../jobs/execute.ts';
import type { JobName, JobRequest, JobResult } from '../../jobs/schemas.ts';
import type { CheckRow } from '../../lesson/check-row.ts';
import { resolveSpec } from '../../lesson/resolve.ts';
import type { MinimalModel, Scenario } from '../../lesson/scenario.ts';
import { prepareRun } from '../../run/prepare.ts';
import { createSeedRunner, run, type RunOptions, type RunResult } from '../../run/run.ts';
import { withSteps } from '../../spec/steps.ts';
import { withTimedExample } from '../../run/steps/timed-example.ts';
import { writeLink } from '../../spec/link.ts';
import { parseLink } from '../../spec/schema.ts';
import { unpackCode } from '../../spec/protocol-code.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { openTrace, type Trace } from '../../trace/trace.ts';

/** Returns a file whose `describe` has this body. The body's first line is line 1. */
export function toSource(body: string): string {
  const head = "import { protocol } from 'lightcone'; export default protocol('Test', (sim) => {";
  return `${head}${body.replace(/^\n/, '')}\n});\n`;
}

export function loadBody(body: string, variant?: string): TestProtocol {
  return loadSource(toSource(body), variant);
}

/**
 * Loads JavaScript as a test imports it, without the compiler.
 * @param outside the code of the module around `describe`
 */
export function importBody(body: string, outside = '', readClosure?: ClosureReader): TestProtocol {
  const describe = new Function(`${outside}; return (sim) => { ${body} }`)();
  const load = () => protocol('Test', describe);
  const createSettlingTest = createImportedTest(readClosure);
  const module = { file: null, load, createSettlingTest, findLoops: createLoopFinder(readClosure) };
  const program = unwrap(createProgram({ ...module, ...(readClosure && { readClosure }) }));
  return new TestProtocol(unwrap(createScenario(program, null)));
}

export function loadSource(source: string, variant?: string): TestProtocol {
  return new TestProtocol(unwrap(loadTrustedScenario(source)), variant);
}

/** Runs a link from nothing but its text. */
export function replayLink(link: string): RunResult {
  const { spec } = unwrap(parseLink(link));
  const source = unwrap(unpackCode(spec.code ?? ''));
  const prepared = unwrap(prepareRun([unwrap(loadTrustedScenario(source, spec.code))], spec));
  return run(prepared.scenario, prepared.spec, { record: true });
}

export function toLink(spec: RunSpec): string {
  return writeLink({ spec, view: {} });
}

export function getVerdict({ verdicts }: RunResult, claim: string): Verdict {
  const verdict = verdicts.find((one) => one.claim === claim);
  if (!verdict) throw new Error(`The run has no claim ${claim}.`);
  return verdict;
}

export function getRunTrace({ trace }: RunResult): Trace {
  if (!trace) throw new Error('The run was not recorded.');
  return openTrace(trace);
}

export function listEvents(result: RunResult, ...kinds: TraceEvent['kind'][]): TraceEvent[] {
  const trace = getRunTrace(result);
  const events = Array.from({ length: trace.length }, (_, index) => trace.event(index));
  return events.filter(({ kind }) => kinds.includes(kind));
}

export function unwrap<Value>(result: Result<Value>): Value {
  if (result.ok) return result.value;
  throw new Error(result.error);
}

/** One variant of a protocol. */
export class TestProtocol {
  readonly scenario: Scenario;
  readonly spec: RunSpec;

  constructor(scenario: Scenario, variant?: string) {
    const { lesson } = scenario;
    const spec = { scenario: lesson.id, parameters: {}, interventions: [] };
    this.scenario = scenario;
    this.spec = unwrap(resolveSpec({ ...spec, ...(variant && { variant }) }, lesson));
  }

  get model(): MinimalModel {
    const model = this.scenario.minimalModel?.(this.spec.variant);
    if (!model) throw new Error('The variant has no model.');
    return model;
  }

  run(seed = 1, options: RunOptions = {}): RunResult {
    return run(this.scenario, { ...this.spec, seed }, { record: true, ...options });
  }

  /** Runs the seeds from 1 to `count`. */
  runSeeds(count: number, options: RunOptions = {}): RunResult[] {
    const runSeed = createSeedRunner(this.scenario, this.spec, options);
    return Array.from({ length: count }, (_, index) => runSeed(index + 1));
  }

  countViolations(claim: string, seeds: number): number {
    const results = this.runSeeds(seeds, { skipFingerprint: true });
    return results.filter((result) => getVerdict(result, claim).outcome === 'violated').length;
  }

  /** Returns the notes of a run, except those about the mailbox. Throws if the code fails. */
  listNotes(seed = 1): string[] {
    const result = this.run(seed);
    const { outcome, sentence } = getVerdict(result, 'no-errors');
    if (outcome !== 'holds') throw new Error(sentence);
    const notes = listEvents(result, 'note').map(({ data }) => String(data));
    return notes.filter((note) => !note.endsWith('out of its mailbox'));
  }

  search(options: SearchOptions = {}): SearchReport {
    const all = { symmetry: true, mostBytes: 50_000_000, ...options };
    return borrowRealm(() => searchAll(this.model, all));
  }

  find(claim: string, options: SearchOptions = {}): Finding {
    const finding = this.search(options).findings.find((one) => one.claim === claim);
    if (!finding) throw new Error(`The search has no claim ${claim}.`);
    return finding;
  }

  /** Runs a job on this variant. */
  runJob<Name extends JobName>(job: Name, options: object = {}): JobResult<Name> {
    // The job's schema validates the options.
    const request = { job, spec: this.spec, ...options } as JobRequest<Name>;
    return unwrap(runJob(request, [this.scenario]));
  }

  /** Returns the rows of `check`, without the guided search. */
  check(seeds = 20, states = 10_000): readonly CheckRow[] {
    return this.runJob('check', { seeds, states, effort: 0 }).rows;
  }

  /** Searches for a counterexample, and runs it from its link. */
  replayCounterexample(claim: string, finding = this.find(claim)): RunResult {
    if (finding.outcome !== 'violated') throw new Error(`Found ${JSON.stringify(finding)}.`);
    if (finding.timed) return replayLink(toLink(withTimedExample(this.spec, finding.timed)));
    return replayLink(
      toLink(
        withSteps({ ...this.spec, seed: 0 }, finding.steps, { ...SMALLEST, ...getEnding(finding) }),
      ),
    );
  }
}

const SMALLEST = { smallest: true } as const;
