/** The differential test of one random protocol. */
import { loadTrustedScenario } from '../../../sim-core/authoring/source/load-trusted.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import type { Result } from '../../../sim-core/base/result.ts';
import { runJob } from '../../../sim-core/jobs/execute.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { toSeedSpec } from '../../../sim-core/run/steps/example.ts';
import { extractSteps } from '../../../sim-core/run/steps/extract-steps.ts';
import { run } from '../../../sim-core/run/run.ts';
import { withSteps } from '../../../sim-core/spec/steps.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { enumerateViolations } from './enumerate.ts';
import { generateProtocol, toSource } from './generate.ts';

export interface Comparison {
  readonly source: string;
  readonly wrong: readonly string[];
  /** The numbers of the search's verdicts, by what they were compared with. */
  readonly enumerated: number;
  readonly seeded: number;
  readonly unchecked: number;
}

const SEEDS = { withEnumeration: 5, alone: 40, asSteps: 5 };
const MAX_STATES = 100_000;
const GUIDED_EFFORT = 0.005;

export function compareProtocol(number: number, { isGuided = false } = {}): Comparison {
  const protocol = generateProtocol(number);
  const source = toSource(protocol);
  const scenario = unwrap(loadTrustedScenario(source));
  const truth = protocol.extras.length === 0 ? enumerateViolations(protocol) : null;
  const seeds = truth ? SEEDS.withEnumeration : SEEDS.alone;
  const spec = toSeedSpec(scenario, 'main', 1);
  const request = { job: 'check', spec, seeds, states: MAX_STATES, effort: 0 } as const;
  const { rows } = unwrap(runJob(request, [scenario]));
  const own = rows.filter(({ claim }) => /^(never|end)-/.test(claim) || claim === 'no-errors');
  const checked = own.filter(({ search }) => truth || search?.outcome !== 'not judged');
  const wrong = checked.flatMap(({ claim, violated, search }) => {
    const isFound = search?.outcome === 'violated';
    // A seed may have more duplicates than the search.
    const isMissed = violated > 0 && !isFound && !protocol.duplicates;
    if (!isMissed && isFound === (truth?.has(claim) ?? isFound)) return [];
    return [`${claim}: search ${search?.outcome}, seeds ${violated}, truth ${truth?.has(claim)}`];
  });
  wrong.push(...checkTimingOfSeeds(scenario));
  if (truth && isGuided) {
    const { report } = unwrap(runJob({ job: 'guided', spec, effort: GUIDED_EFFORT }, [scenario]));
    const invented = report.violations.filter(({ claim }) => !truth.has(claim));
    wrong.push(...invented.map(({ claim }) => `${claim}: only the guided search violates it`));
  }
  const [enumerated, seeded] = truth ? [checked.length, 0] : [0, checked.length];
  return { source, wrong, enumerated, seeded, unchecked: own.length - checked.length };
}

/** The steps of a seeded run must never be said to ignore the declared timing. */
function checkTimingOfSeeds(scenario: Scenario): string[] {
  return Array.from({ length: SEEDS.asSteps }, (_, index) => {
    const spec = toSeedSpec(scenario, 'main', index + 1);
    const { trace } = run(scenario, spec, { record: true });
    assert(trace !== null, 'the run was recorded');
    const opened = openTrace(trace);
    // With an explicit outcome, the solver judges the steps, and not their own seed.
    const steps = extractSteps(opened).map(({ step, event }) =>
      'take' in step && opened.kind(event) === 'deliver'
        ? { fate: 'deliver' as const, ...step }
        : step,
    );
    // The initial state violates this claim.
    const timing = scenario.checkTiming?.(withSteps(spec, steps), 'never-00');
    return timing?.isPossible ? [] : [`seed ${spec.seed}: ${timing?.sentence}`];
  }).flat();
}

function unwrap<Value>(result: Result<Value>): Value {
  if (result.ok) return result.value;
  throw new Error(result.error);
}
