/** The fixture in Vitest, without a browser. Both test runners call a matcher in the same way. */
import { expect } from 'vitest';
import { toAvoid, toHappen, toHold, toViolate } from '../matchers.ts';
import type { OpenOptions, Scenario, ScenarioInput } from '../driver/scenario-types.ts';
import { createScenario, type ScenarioControl, type ScenarioSettings } from '../scenario.ts';
import { toAlwaysAvoid, toAlwaysHold } from '../search-matchers.ts';

expect.extend({ toHold, toViolate, toHappen, toAvoid, toAlwaysHold, toAlwaysAvoid });

/** A warning is an error that starts with “Warning”. */
export function createStrict(settings: ScenarioSettings = {}): ScenarioControl {
  const warn = (sentence: string): never => {
    throw new Error(`Warning: ${sentence}`);
  };
  return createScenario(async () => undefined, { warn, ...settings });
}

export async function openStrict(what: ScenarioInput, options?: OpenOptions): Promise<Scenario> {
  const { scenario } = createStrict();
  await scenario.open(what, options);
  return scenario;
}

export function toProtocol(body: string): ScenarioInput {
  const protocol = `export default protocol('p', (sim) => { ${body} });`;
  return { source: `import { protocol } from 'lightcone';\n${protocol}` };
}
