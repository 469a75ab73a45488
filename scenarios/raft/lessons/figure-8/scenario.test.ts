/** The overwrite in Figure 8 must be visible: the new entry has to hold a different command. */
import { expect, it } from 'vitest';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { run } from '../../../../sim-core/run/run.ts';
import { scenario as figure8 } from './scenario.ts';

it('overwrites a committed command with a different one in the default run', () => {
  const { id, seed, variants } = figure8.lesson;
  const variant = variants[0]?.id ?? '';
  const events: TraceEvent[] = [];
  const { verdicts } = run(
    figure8,
    { scenario: id, variant, parameters: {}, seed, interventions: [] },
    { recorder: { event: (event) => void events.push(event) } },
  );
  const replaced = verdicts.find(({ claim }) => claim === 'committed-entry-overwritten');
  const entries = (replaced?.witness ?? []).map((index) => events[index]?.data);
  expect(entries).toMatchObject([
    { index: 1, term: 1, command: { command: { op: 'write', value: 'a' } } },
    { index: 1, term: 2, command: { command: { op: 'write', value: 'b' } } },
  ]);
});
