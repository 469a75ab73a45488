/** The overwrite in Figure 8 must be visible, and the paper's run must have the paper's leaders. */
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

it.each([
  ['paper', 'S1 2, S5 3, S1 4, S5 5'],
  ['paper-d', 'S1 2, S5 3, S1 4, S5 5'],
  ['paper-e', 'S1 2, S5 3, S1 4'],
])('gives %s the paper’s leaders and voters on every seed', (variant, leaders) => {
  for (let seed = 1; seed <= 20; seed++) {
    const events: TraceEvent[] = [];
    const spec = { scenario: figure8.lesson.id, variant, parameters: {}, seed, interventions: [] };
    run(figure8, spec, { recorder: { event: (event) => void events.push(event) } });
    const elections = events.filter(({ kind, type }) => kind === 'fact' && type === 'leads');
    expect(elections.map(({ node, data }) => `${node} ${data.term}`).join(', ')).toBe(leaders);
    const listVoters = (term: number) =>
      events
        .filter(({ kind, peer, data }) => kind === 'send' && peer === 'S5' && data.voteGranted)
        .flatMap(({ node, data }) => (data.term === term ? node : []))
        .sort();
    expect(listVoters(3)).toEqual(['S3', 'S4']);
    expect(listVoters(5)).toEqual(variant === 'paper-e' ? ['S4'] : ['S2', 'S3', 'S4']);
  }
});
