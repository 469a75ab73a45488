/** The heading of a counterexample says whether it comes from the run on screen. */
import { expect, it } from 'vitest';
import { describeLengths } from './counterexample-text.ts';

const OWN = { before: { steps: 30 }, keptEvents: [1], isProven: true, seed: 28 };
const GOES_ON = { interventions: [{ do: 'steps', steps: [], goesOn: true }] };

it.each([
  [OWN, 4, /steps reproduce the result\.$/],
  [{ ...OWN, seed: 5, keptEvents: [] }, 4, /in another run, with seed 5\.$/],
  [{ ...OWN, keptEvents: [] }, 4, /in another run, which model checking found\.$/],
  [{ ...OWN, keptEvents: [], spec: GOES_ON }, 0, /It needs no fault/],
])('names the origin of the steps, case %#', (report, steps, text) => {
  expect(describeLengths('The run', 100, { report, steps, seed: 28 })).toMatch(text);
});
