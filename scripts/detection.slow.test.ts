/** `npm run detection` finds the textbook bugs that the lessons' minimal models miss. */
import { expect, test } from 'vitest';
import { chooseShare } from '../sim-core/testing/depth.ts';
import { runNpmScript } from './testing/npm-script.ts';

const CLAIMS = {
  'raft: appends without checking the previous entry': 'log-matching',
  'raft: counts replies to requests from other terms': 'leader-completeness',
  'ring: neither the fixed Master nor its members compare epochs': 'stopped-before-phase-2',
};

test('explore catches textbook bugs', async () => {
  const names = chooseShare('detection', Object.keys(CLAIMS));
  const { code, output } = await runNpmScript('detection', '--cores=1', ...names);
  expect(code, output).toBe(0);
  for (const name of names) {
    expect(output).toContain(`${name}\n    ${CLAIMS[name]} is violated: explore models/`);
  }
  expect(output).toContain(`${names.length} of ${names.length} safety mutants caught: 100%`);
});
