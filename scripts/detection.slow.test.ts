/** `npm run detection` finds the textbook bugs that the lessons' minimal models miss. */
import { expect, test } from 'vitest';
import { runNpmScript } from './testing/npm-script.ts';

const CLAIMS = {
  'raft: appends without checking the previous entry': 'log-matching',
  'raft: counts replies to requests from other terms': 'leader-completeness',
  'ring: neither the fixed Master nor its members compare epochs': 'stopped-before-phase-2',
};

test('explore catches three textbook bugs', async () => {
  const { code, output } = await runNpmScript('detection', '--cores=1', ...Object.keys(CLAIMS));
  expect(code, output).toBe(0);
  for (const [name, claim] of Object.entries(CLAIMS)) {
    expect(output).toContain(`${name}\n    ${claim} is violated: explore models/`);
  }
  expect(output).toContain('3 of 3 safety mutants caught: 100%');
});
