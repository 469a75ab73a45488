/** Saved tests in Vitest: written as the page writes them, and run with the strict fixture. */
import { expect } from 'vitest';
import { toNotApplied } from '../../../sim-core/lesson/words/describe-fault.ts';
import { isObservationIn } from '../../../sim-core/lesson/observation.ts';
import { listAccidents } from '../../../sim-core/run/live/accidents.ts';
import { writeSavedTest } from '../../../sim-core/run/live/saved-test.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { runCluster } from '../../../sim-core/run/run.ts';
import { parseLink } from '../../../sim-core/spec/schema.ts';
import type { PartialSpec } from '../../../sim-core/spec/spec.ts';
import { unwrap } from '../../input-error.ts';
import type { RunInput, RunOptions } from '../../runs.ts';
import type { Scenario } from '../driver/scenario-types.ts';
import { withRequest } from '../../with-protocol.ts';
import { createStrict } from './strict.ts';

export function save(input: RunInput, options: RunOptions = {}): Promise<string> {
  return withRequest(input, options, (request, scenarios) => {
    const prepared = unwrap(prepareRun(scenarios, request.spec));
    const { lesson } = prepared.scenario;
    const variant = lesson.variants.find(({ id }) => id === prepared.spec.variant)!;
    const result = runCluster(prepared.cluster, prepared.spec);
    const verdicts = result.verdicts.map((one) => {
      return { ...one, isObservation: isObservationIn(lesson, variant, one.claim, one.code) };
    });
    const notApplied = result.notApplied.map(toNotApplied);
    return writeSavedTest({ ...result, verdicts, notApplied }, listAccidents(prepared));
  });
}

type Body = (fixtures: { readonly scenario: Scenario }) => Promise<void>;

/** Runs a saved test, and returns the spec that it ends with. */
export async function replay(text: string): Promise<PartialSpec> {
  const { scenario, checkEnd } = createStrict();
  let done: Promise<void> | undefined;
  const declare = (_: string, body: Body): void => void (done = body({ scenario }));
  new Function('test', 'expect', text.replace(/^import .*/, ''))(declare, expect);
  await done;
  checkEnd();
  return unwrap(parseLink(scenario.link)).spec;
}
