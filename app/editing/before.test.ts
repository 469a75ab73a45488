/** Tests of the summary of differences between the previous run and the current one. */
import { expect, it } from 'vitest';
import { sampleRun } from '../testing/sample-run.ts';
import { differWords } from './before.ts';

const run = sampleRun();

it('counts the events that the table shows and the verdicts that changed', () => {
  const crash = { do: 'fault', at: 30_000, fault: { type: 'crash', node: 'server' } } as const;
  const crashed = sampleRun({ interventions: [crash] });
  const words = /^(\d+) events and (\d+) verdicts differ from before$/;
  const [, few, turned] = words.exec(differWords(run, crashed, false)) ?? [];
  const [, all] = words.exec(differWords(run, crashed, true)) ?? [];
  expect(Number(few)).toBeGreaterThan(1);
  expect(Number(all)).toBeGreaterThan(Number(few));
  expect(Number(turned)).toBeGreaterThan(0);
});

it('reports that an edit changed nothing', () => {
  const late = { do: 'drop', from: 'A', to: 'server', type: 'put', n: 99, copy: 0 } as const;
  expect(differWords(run, sampleRun({ interventions: [late] }), false)).toBe(
    'Nothing differs from before',
  );
});
