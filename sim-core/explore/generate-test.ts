/**
 * Test generation. Turns a failing run into a regression test for another project. See `follow` in
 * `package/index.ts`.
 */
import type { Json } from '../base/json.ts';
import { writeLink } from '../spec/link.ts';
import { run } from '../run/run.ts';
import type { Scenario } from '../lesson/scenario.ts';
import type { RunSpec, Steps } from '../spec/spec.ts';
import { describeSteps, openGuidedTrace } from '../run/describe-steps.ts';
import { findSteps } from '../run/steps.ts';
import { findSafeVariants } from './shrink/safe-variants.ts';

/** A run with more steps than this is written as a link instead of one step per line. */
const MAX_LINES = 50;

/**
 * Returns a test file that is valid JavaScript and TypeScript. The test passes while the run
 * violates the claim and all its steps apply. A comment says how to invert it after a fix.
 * @param spec a run that violates the claim, preferably a step-driven run
 * @param family import path of the module that exports an external family's `SCENARIOS`
 */
export function generateTest(
  scenario: Scenario,
  spec: RunSpec,
  claim: string,
  family?: string,
): string {
  const steps = findSteps(spec);
  const isShort = steps !== null && steps.steps.length <= MAX_LINES;
  const argumentLines = isShort
    ? specLines(scenario, spec, steps)
    : [toSource(writeLink({ spec, view: {} }))];
  const among = family === undefined ? '' : ', { among: SCENARIOS }';
  const call = `follow(${toSource(claim)}, ${argumentLines.join('\n  ')}${among})`;
  const safeVariant = findSafeVariants(scenario, spec, claim).find(({ passes }) => passes(spec));
  const variantHint = safeVariant ? `, as in the variant ${toSource(safeVariant.variant)}` : '';
  return [
    `import assert from 'node:assert/strict';`,
    `import { test } from 'node:test'; // or from 'vitest'`,
    `import { follow } from 'lightcone';`,
    ...(family === undefined ? [] : [`import { SCENARIOS } from ${toSource(family)};`]),
    '',
    `test(${toSource(`${spec.scenario}: ${claim}`)}, async () => {`,
    `  const { isViolated, isConclusive, sentence } = await ${call};`,
    `  // Once the bug is fixed${variantHint}, expect false here.`,
    '  assert.equal(isViolated, true, sentence);',
    '  // This fails if a step no longer fits, or if the claim was not exercised.',
    '  assert.ok(isConclusive, sentence);',
    '});',
  ].join('\n');
}

function specLines(scenario: Scenario, spec: RunSpec, intervention: Steps): string[] {
  const { interventions, parameters, ...named } = spec;
  const { steps, ...stepOptions } = intervention;
  const descriptions = describeSteps(
    openGuidedTrace(scenario, run(scenario, spec, { record: true })),
    steps.length,
  );
  const fields = { ...named, ...(Object.keys(parameters).length > 0 && { parameters }) };
  const others = interventions
    .filter((one) => one !== intervention)
    .map((one) => `, ${toSource(one)}`);
  return [
    '{',
    `  ${fieldsToSource(fields)},`,
    `  interventions: [{ ${fieldsToSource(stepOptions)}, steps: [`,
    ...steps.map(
      (step, index) => `    ${toSource(step)}, // ${oneLine(descriptions[index]?.sentence ?? '')}`,
    ),
    `  ] }${others.join('')}],`,
    '}',
  ];
}

/** Formats plain data as JavaScript source. */
function toSource(value: Json | object): string {
  if (typeof value === 'string') {
    return /^[ -&(-[\]-~]*$/.test(value) ? `'${value}'` : JSON.stringify(value);
  }
  if (Array.isArray(value)) return `[${value.map(toSource).join(', ')}]`;
  return typeof value === 'object' && value !== null
    ? `{ ${fieldsToSource(value)} }`
    : String(value);
}

function fieldsToSource(fields: object): string {
  return Object.entries(fields)
    .map(
      ([name, value]) => `${/^[a-z]\w*$/i.test(name) ? name : toSource(name)}: ${toSource(value)}`,
    )
    .join(', ');
}

/** Removes line breaks, so that user input in a step description cannot end its comment. */
function oneLine(sentence: string): string {
  return sentence.replace(/[\p{Cc}\u2028\u2029]/gu, ' ');
}
