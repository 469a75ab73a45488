import { expect, it } from 'vitest';
import { byDepth } from '../../sim-core/testing/depth.ts';
import { INPUT, NODE_CASES } from './testing/node-cases.ts';
import { NODE_PROBES } from './testing/node-probes.ts';
import { toProbeProgram } from './testing/probe-program.ts';
import { generateProgram } from './testing/random-program.ts';
import { compile, runProgram, runInRealNode, writeProgram } from './testing/run-program.ts';

const SEEDS = Array.from({ length: byDepth(2, 100) }, (_, n) => n + 1);

it.each(Object.entries(NODE_CASES))('agrees with real Node on %s', (_, sources) =>
  expectSameRun(writeProgram(sources)),
);

it.each(Object.entries(NODE_PROBES))('gives the results of real Node for %s', (_, probes) =>
  expectSameRun(writeProgram(toProbeProgram(probes))),
);

it.each(SEEDS)('runs the callbacks of random program %i in the order of real Node', async (seed) =>
  expectSameRun(writeProgram(await generateProgram(seed, 40))),
);

async function expectSameRun(path: string) {
  const real = runInRealNode(path, INPUT);
  expect(real.stdout, real.stderr).not.toBe('');

  const { stdout, stderr, end } = runProgram(await compile(path), { lines: INPUT });
  expect(stdout, `${stderr.join('\n')} ${end?.text}`).toEqual(real.stdout.split('\n').slice(0, -1));
  expect(end?.text.replace(/^threw .*/, 'exited with code 1')).toBe(
    `exited with code ${real.status}`,
  );
}
