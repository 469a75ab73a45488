/**
 * Test program that every engine runs: all scenarios, as one script without imports. Arguments and
 * results are JSON strings, which every browser driver supports.
 */
import { assert } from '../../sim-core/base/assert.ts';
import { hostReportsLines } from '../../sim-core/authoring/source/host-code.ts';
import { loadTrustedScenario } from '../../sim-core/authoring/source/load-trusted.ts';
import { run } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { COUNTERS, NATIVE_CASES } from '../../sim-core/testing/authoring/engine-cases.ts';
import { observeCase, toCaseSource } from '../../sim-core/testing/authoring/engine-cases.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';
import { loadScenariosFor } from '../../scenarios/load.ts';
import type { RunFingerprint } from '../../scenarios/testing/stored/variant-runs.ts';

export interface EngineProgram {
  /** @param specs a list of specs, as JSON */
  fingerprints(specs: string): Promise<string>;
  /** Every event of one run. @param spec as JSON */
  events(spec: string): Promise<string>;
  /** Lists the protocols whose result here is not that of QuickJS. */
  differences(): string;
  /** If this is false, the product runs every user's protocol in QuickJS. */
  reportsLines(): string;
}

const api: EngineProgram = {
  async fingerprints(text) {
    const specs = JSON.parse(text) as RunSpec[];
    return JSON.stringify(await Promise.all(specs.map(runFingerprinted)));
  },
  async events(text) {
    const spec = JSON.parse(text) as RunSpec;
    const events: TraceEvent[] = [];
    run(await loadScenario(spec), spec, {
      recorder: { event: (event) => void events.push(event) },
    });
    return JSON.stringify(events);
  },
  differences() {
    const counters = COUNTERS.map(([, top, next]) => [top, next, 'error in line 2'] as const);
    const cases = [...NATIVE_CASES, ...counters];
    const differences = cases.flatMap(([top, expression, reference]) => {
      const expected = hostReportsLines()
        ? reference
        : reference.replace(/(?<=line )\d+/, 'undefined');
      const scenario = loadTrustedScenario(toCaseSource(top, expression));
      const result = scenario.ok ? observeCase(scenario.value).result : scenario.error;
      // A guard knows its line in any engine.
      const isSame = result === expected || result === reference;
      return isSame ? [] : `${top} ${expression} gives ${result}, not ${expected}.`;
    });
    return JSON.stringify(differences);
  },
  reportsLines: () => JSON.stringify(hostReportsLines()),
};

Object.assign(globalThis, { program: api });

async function runFingerprinted(spec: RunSpec): Promise<RunFingerprint> {
  const { fingerprint, events } = run(await loadScenario(spec), spec);
  return { spec, fingerprint, events };
}

async function loadScenario(spec: RunSpec): Promise<Scenario> {
  const scenarios = await loadScenariosFor(spec.scenario);
  const scenario = scenarios.find(({ lesson }) => lesson.id === spec.scenario);
  assert(scenario !== undefined, `there is a scenario ${spec.scenario}`);
  return scenario;
}
