/**
 * Test generation. Turns a failing run into a regression test for another project. See `follow` in
 * `package/index.ts`.
 */
import type { Json } from '../base/json.ts';
import { writeLink } from '../run/link.ts';
import { run } from '../run/run.ts';
import type { Scenario } from '../run/scenario.ts';
import type { RunSpec, Steps } from '../run/spec.ts';
import { stepsTold, toldTrace } from '../run/step-words.ts';
import { stepsOf } from '../run/steps.ts';
import { sparedVariants } from './shrink/spared.ts';

/** A run with more steps than this is written as a link instead of one step per line. */
const MOST_LINES = 50;

/**
 * Returns a test file that is valid JavaScript and TypeScript. The test passes while the run
 * violates the claim and all its steps apply. A comment says how to invert it after a fix.
 * @param spec a run that violates the claim, preferably a step-driven run
 * @param family import path of the module that exports an external family's `SCENARIOS`
 */
export function testText(
  scenario: Scenario,
  spec: RunSpec,
  claim: string,
  family?: string,
): string {
  const steps = stepsOf(spec);
  const isShort = steps !== null && steps.steps.length <= MOST_LINES;
  const what = isShort ? specLines(scenario, spec, steps) : [source(writeLink({ spec, view: {} }))];
  const among = family === undefined ? '' : ', { among: SCENARIOS }';
  const call = `follow(${source(claim)}, ${what.join('\n  ')}${among})`;
  const spared = sparedVariants(scenario, spec, claim).find(({ passes }) => passes(spec));
  const or = spared ? `, as in the variant ${source(spared.variant)}` : '';
  return [
    `import assert from 'node:assert/strict';`,
    `import { test } from 'node:test'; // or from 'vitest'`,
    `import { follow } from 'lightcone';`,
    ...(family === undefined ? [] : [`import { SCENARIOS } from ${source(family)};`]),
    '',
    `test(${source(`${spec.scenario}: ${claim}`)}, async () => {`,
    `  const { isViolated, isConclusive, sentence } = await ${call};`,
    `  // Once the bug is fixed${or}, expect false here.`,
    '  assert.equal(isViolated, true, sentence);',
    '  // This fails if a step no longer fits, or if the claim was not exercised.',
    '  assert.ok(isConclusive, sentence);',
    '});',
  ].join('\n');
}

function specLines(scenario: Scenario, spec: RunSpec, own: Steps): string[] {
  const { interventions, parameters, ...named } = spec;
  const { steps, ...how } = own;
  const told = stepsTold(toldTrace(scenario, run(scenario, spec, { record: true })), steps.length);
  const fields = { ...named, ...(Object.keys(parameters).length > 0 && { parameters }) };
  const others = interventions.filter((one) => one !== own).map((one) => `, ${source(one)}`);
  return [
    '{',
    `  ${fieldsSource(fields)},`,
    `  interventions: [{ ${fieldsSource(how)}, steps: [`,
    ...steps.map(
      (step, place) => `    ${source(step)}, // ${oneLine(told[place]?.sentence ?? '')}`,
    ),
    `  ] }${others.join('')}],`,
    '}',
  ];
}

/** Formats plain data as JavaScript source. */
function source(value: Json | object): string {
  if (typeof value === 'string') {
    return /^[ -&(-[\]-~]*$/.test(value) ? `'${value}'` : JSON.stringify(value);
  }
  if (Array.isArray(value)) return `[${value.map(source).join(', ')}]`;
  return typeof value === 'object' && value !== null ? `{ ${fieldsSource(value)} }` : String(value);
}

function fieldsSource(fields: object): string {
  return Object.entries(fields)
    .map(([name, value]) => `${/^[a-z]\w*$/i.test(name) ? name : source(name)}: ${source(value)}`)
    .join(', ');
}

/** Removes line breaks, so that user input in a step description cannot end its comment. */
function oneLine(sentence: string): string {
  return sentence.replace(/[\p{Cc}\u2028\u2029]/gu, ' ');
}
