import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { INPUT, NODE_CASES } from './testing/node-cases.ts';
import { compile, runProgram, writeProgram } from './testing/run-program.ts';

it.each(Object.entries(NODE_CASES))('agrees with real Node on %s', async (_, sources) => {
  const path = writeProgram(sources);
  const real = spawnSync(process.execPath, [path], {
    input: `${INPUT.join('\n')}\n`,
    encoding: 'utf8',
    env: { TZ: 'UTC', LC_ALL: 'en_US.UTF-8' },
  });
  expect(real.stdout, real.stderr).not.toBe('');

  const { stdout, stderr, end } = runProgram(await compile(path), { lines: INPUT });
  expect(stdout, stderr.join('\n')).toEqual(real.stdout.split('\n').slice(0, -1));
  expect(end?.text.replace(/^threw .*/, 'exited with code 1')).toBe(
    `exited with code ${real.status}`,
  );
});
