/** Each example keeps its claims under every edit that its header does not rule out. */
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadExample } from '../scenarios/testing/example-protocols.ts';
import { sweepEdits } from '../scenarios/testing/random/tolerated-edits.ts';
import { byDepth } from '../sim-core/testing/depth.ts';

const files = readdirSync(import.meta.dirname).filter((name) => /^[\w-]+\.ts$/.test(name));

it.each(files)('%s', (file) => {
  const { violations } = sweepEdits(loadExample(file), 'main', {
    runs: byDepth(15, 120),
    seed: 1,
  });
  expect(violations.map(({ edits, sentence }) => `${edits}: ${sentence}`)).toEqual([]);
});
