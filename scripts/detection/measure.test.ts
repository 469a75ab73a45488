/** A command counts only if it passes on the unchanged code. */
import { expect, test, vi } from 'vitest';
import { createBaselineCheck } from './measure.ts';
import type { Outcome } from './outcome.ts';

test.each<Outcome>([
  { is: 'violated', claim: 'log-matching', replay: [] },
  { is: 'other failure', why: 'exit code 70' },
])('rejects a command that also fails without the mutant: $is', async (outcome) => {
  const check = createBaselineCheck({ run: vi.fn(), test: async () => outcome });
  const checked = check({ args: ['explore'], safetyClaims: ['log-matching'] });
  await expect(checked).rejects.toThrow('fails without a mutant');
});
