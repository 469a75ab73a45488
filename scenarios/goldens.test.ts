/**
 * Runs every variant of every lesson once, and compares the result with the lesson's golden file.
 * `npm run update -- <lesson>` rewrites the files, and their diff is the change in behaviour.
 */
import { expect, it } from 'vitest';
import { claimWordingPath, printClaimWording } from '../scripts/update/claim-wording.ts';
import { goldenPath, printGolden } from '../scripts/update/golden.ts';
import { readText } from '../sim-core/testing/repository.ts';
import { SCENARIOS } from './all.ts';
import { FAMILIES } from './families.ts';

it.each(SCENARIOS)('$lesson.id matches its golden file', (scenario) => {
  const hint = `npm run update -- ${scenario.lesson.id}`;
  expect(printGolden(scenario), hint).toBe(readText(goldenPath(scenario)));
});

it.each(FAMILIES)('the claim wording of $id matches its claims.txt', (family) => {
  const hint = `npm run update -- ${family.id}`;
  expect(printClaimWording(family), hint).toBe(readText(claimWordingPath(family)));
});
