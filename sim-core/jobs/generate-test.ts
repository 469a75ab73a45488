/**
 * Test generation. Turns a failing run into a regression test for another project. See `follow` in
 * `package/index.ts`.
 */
import { fieldsToSource, oneLine, toSource, toTemplate } from '../base/text/to-source.ts';
import { writeLink } from '../spec/link.ts';
import { unpackCode } from '../spec/protocol-code.ts';
import { PROTOCOL_ID } from '../spec/protocol-link.ts';
import { run } from '../run/run.ts';
import type { Scenario } from '../lesson/scenario.ts';
import { pickEnd, type RunSpec, type Steps } from '../spec/spec.ts';
import { describeSteps, openGuidedTrace } from '../run/steps/describe-steps.ts';
import { findSteps, withSteps } from '../spec/steps.ts';
import { findSafeVariants } from '../explore/shrink/safe-variants.ts';

/** A run with more steps than this is written as a link instead of one step per line. */
const MAX_LINES = 50;

/**
 * Returns a test file that is valid JavaScript and TypeScript. The test passes while the run
 * violates the claim and all its steps apply. A comment says how to invert it after a fix.
 * @param spec a run that violates the claim, preferably a step-driven run
 * @param path the relative path of a protocol's file, or of the module that exports an external
 *   family's `SCENARIOS`
 */
export function generateTest(
  scenario: Scenario,
  spec: RunSpec,
  claim: string,
  path?: string,
): string {
  const { setup, name, args } =
    scenario.lesson.id === PROTOCOL_ID
      ? callProtocol(scenario, spec, claim, path)
      : callLesson(scenario, spec, path);
  const call = `follow(${toSource(claim)}, ${args})`;
  const safeVariant = findSafeVariants(scenario, spec, claim).find(({ passes }) => passes(spec));
  const variantHint = safeVariant ? `, as in the variant ${toSource(safeVariant.variant)}` : '';
  return [
    `import assert from 'node:assert/strict';`,
    `import { test } from 'node:test'; // or from 'vitest'`,
    ...setup,
    '',
    `test(${toSource(`${name}: ${claim}`)}, async () => {`,
    `  const { isViolated, isConclusive, sentence } = await ${call};`,
    `  // Once the bug is fixed${variantHint}, expect false here.`,
    '  assert.equal(isViolated, true, sentence);',
    '  // This fails if a step no longer fits, or if the claim was not exercised.',
    '  assert.ok(isConclusive, sentence);',
    '});',
  ].join('\n');
}

/** The lines before a test, its subject's name, and the arguments of `follow` after the claim. */
interface TestCall {
  readonly setup: readonly string[];
  readonly name: string;
  readonly args: string;
}

function callLesson(scenario: Scenario, spec: RunSpec, family: string | undefined): TestCall {
  const steps = findSteps(spec);
  const isShort = steps !== null && steps.steps.length <= MAX_LINES;
  const lines = isShort
    ? specLines(scenario, spec, steps)
    : [toSource(writeLink({ spec, view: {} }))];
  return {
    setup: [
      `import { follow } from 'lightcone';`,
      ...(family === undefined ? [] : [`import { SCENARIOS } from ${toSource(family)};`]),
    ],
    name: spec.scenario,
    args: lines.join('\n  ') + (family === undefined ? '' : ', { among: SCENARIOS }'),
  };
}

/** The test reads the protocol's file, so it sees a fix. Without a file, it contains the source. */
function callProtocol(
  scenario: Scenario,
  original: RunSpec,
  claim: string,
  file: string | undefined,
): TestCall {
  const spec = continueToEnd(scenario, original, claim);
  const steps = findSteps(spec);
  const { variant, seed, parameters, interventions } = spec;
  const lines = steps
    ? specLines(scenario, spec, steps)
    : [toSource({ variant, seed, parameters, interventions, ...pickEnd(spec) })];
  const source = unpackCode(scenario.lesson.code ?? '');
  const toLoader = (path: string): string => {
    const url = toSource(path.replace(/[%#?]/g, encodeURIComponent));
    return `await loadProtocol(new URL(${url}, import.meta.url))`;
  };
  const loading =
    file === undefined
      ? [
          '// To test your own file instead of this copy of its code, write:',
          `// const protocol = ${toLoader('./mine.ts')};`,
          `const protocol = await loadProtocol(${toTemplate(source.ok ? source.value : '')});`,
        ]
      : [`const protocol = ${toLoader(file)};`];
  return {
    setup: [`import { follow, loadProtocol } from 'lightcone';`, '', ...loading],
    name: scenario.lesson.title,
    args: `protocol, ${lines.join('\n  ')}`,
  };
}

/** A fixed protocol may need more steps before a claim about the end of a run has a verdict. */
function continueToEnd(scenario: Scenario, spec: RunSpec, claim: string): RunSpec {
  const steps = findSteps(spec);
  const kind = scenario.lesson.claims.find(({ name }) => name === claim)?.kind;
  if (steps === null || kind !== 'eventually') return spec;
  const { loop: _, ...options } = steps;
  const longer = withSteps(spec, steps.steps, { ...options, goesOn: true });
  const verdict = run(scenario, longer).verdicts.find((one) => one.claim === claim);
  return verdict?.outcome === 'violated' ? longer : spec;
}

function specLines(scenario: Scenario, spec: RunSpec, intervention: Steps): string[] {
  const { interventions, parameters, variant, seed } = spec;
  const named = {
    ...(spec.scenario !== PROTOCOL_ID && { scenario: spec.scenario }),
    variant,
    seed,
    ...pickEnd(spec),
  };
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
