/**
 * Validation of a minimal model that may come from untyped code. A misspelt name would weaken the
 * search.
 */
import { assert } from '../../base/assert.ts';
import { NO_FAULTS } from '../../lesson/budgets.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';

export function validateModel({ nodes, claims, budgets = {}, symmetric = [] }: MinimalModel): void {
  const known = Object.keys(NO_FAULTS);
  for (const key of Object.keys(budgets)) {
    assert(known.includes(key), `there is no budget "${key}"; the budgets are ${known.join(', ')}`);
  }
  const names = nodes.map(({ name }) => name);
  for (const [field, listed] of Object.entries({
    mortal: budgets.mortal,
    symmetric: symmetric.flat(),
  })) {
    for (const name of listed ?? []) {
      assert(
        names.includes(name),
        `${field} names "${name}", but the nodes are ${names.join(', ')}`,
      );
    }
  }
  for (const { name, memory } of claims) {
    const isValid = typeof memory !== 'object' || Array.isArray(memory.eventKinds);
    assert(isValid, `the eventKinds of ${name} must be a list of names`);
  }
}
