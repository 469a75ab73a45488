/** Known answers about the two generals problem. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createSeedRunner } from '../../../../sim-core/run/run.ts';
import {
  getVerdict,
  listEvents,
  loadSource,
} from '../../../../sim-core/testing/authoring/user-protocol.ts';

const SOURCE = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');

it.each([1, 2, 3, 4, 5])(
  'losing only the last of %i confirmations splits the generals',
  (confirmations) => {
    const { scenario, spec } = loadSource(SOURCE, 'chain-of-confirmations');
    const runSeed = createSeedRunner(
      scenario,
      { ...spec, parameters: { confirmations } },
      { record: true },
    );
    const runs = Array.from({ length: 120 }, (_, seed) => runSeed(seed + 1));
    const losesOnlyLast = (run) =>
      listEvents(run, 'send').length === confirmations + 1 && listEvents(run, 'lose').length === 1;
    const splits = (run) => getVerdict(run, 'both-attack-or-neither').outcome === 'violated';
    expect(runs.some(losesOnlyLast)).toBe(true);
    expect(runs.map(splits)).toEqual(runs.map(losesOnlyLast));
  },
);

it('with an acknowledgement, both, neither or only B may attack, but never only A', () => {
  const runs = loadSource(SOURCE, 'acknowledgement').runSeeds(100, { record: true });
  const listAttackers = (run) =>
    listEvents(run, 'fact')
      .filter(({ data }) => data.text === 'attacks')
      .map(({ node }) => node)
      .sort()
      .join('');
  expect(new Set(runs.map(listAttackers))).toEqual(new Set(['AB', '', 'B']));
});
