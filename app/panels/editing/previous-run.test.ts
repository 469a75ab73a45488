/** Tests of the summary of differences between the previous run and the current one. */
import { expect, it } from 'vitest';
import { sampleRun } from '../../testing/sample-run.ts';
import { describeDifferences } from './previous-run.ts';

const run = sampleRun();

it('counts the events that the table shows and the verdicts that changed', () => {
  const crash = { do: 'fault', at: 30_000, fault: { type: 'crash', node: 'server' } } as const;
  const crashed = sampleRun({ interventions: [crash] });
  const pattern = /^(\d+) events and (\d+) verdicts differ from before$/;
  const [, few, changed] = pattern.exec(describeDifferences(run, crashed, false)) ?? [];
  const [, all] = pattern.exec(describeDifferences(run, crashed, true)) ?? [];
  expect(Number(few)).toBeGreaterThan(1);
  expect(Number(all)).toBeGreaterThan(Number(few));
  expect(Number(changed)).toBeGreaterThan(0);
});

it('reports that an edit changed nothing', () => {
  const late = { do: 'drop', from: 'A', to: 'server', type: 'put', n: 99, copy: 0 } as const;
  expect(describeDifferences(run, sampleRun({ interventions: [late] }), false)).toBe(
    'Nothing differs from before',
  );
});
