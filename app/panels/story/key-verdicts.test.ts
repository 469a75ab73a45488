/** Tests of the verdicts that summarise a run, including edited runs. */
import { expect, it } from 'vitest';
import { formatMarkLabel } from '../../model/text/claim-text.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { selectKeyVerdicts } from './key-verdicts.ts';
import { findUnexpectedViolations } from '../../model/run/race.ts';

it('reports the silent conflict and that the store is linearizable', () => {
  const { verdicts } = sampleRun({ seed: 19 });
  expect(selectKeyVerdicts(verdicts).map(({ claim, tone }) => [claim, tone])).toEqual([
    ['silent-conflict', 'violated'],
    ['store-is-linearizable', 'holds'],
  ]);
});

it('reports rejected conflicts and omits unexercised claims', () => {
  const { verdicts } = sampleRun({ variant: 'both-put', seed: 19 });
  const selected = selectKeyVerdicts(verdicts);
  expect(selected.map(({ tone }) => tone)).toEqual(['refused', 'holds']);
  expect(selectKeyVerdicts(verdicts.map((verdict) => ({ ...verdict, premises: 0 })))).toHaveLength(
    1,
  );
});

it('reports the lesson’s main claim if nothing is violated', () => {
  const { verdicts } = sampleRun({
    scenario: 'kvs/out-of-band-trigger',
    variant: 'request',
    seed: 4,
  });
  expect(selectKeyVerdicts(verdicts).map(({ claim }) => claim)).toEqual(['acted-before-the-data']);
});

it('reports one failure once, with the most specific description', () => {
  const [first] = sampleRun({ seed: 19 }).verdicts;
  const lost = { ...first!, claim: 'update-lost', witness: [3, 11] };
  const silently = { ...lost, claim: 'lost-silently', refines: 'update-lost' };
  expect(selectKeyVerdicts([lost, silently])).toEqual([silently]);
  const another = { ...silently, witness: [3, 12] };
  expect(selectKeyVerdicts([lost, another])).toEqual([lost, another]);
});

it('reports all violations of an edited run, and which are unexpected', () => {
  const update = { from: 'A', to: 'server', type: 'update', n: 0 } as const;
  const lateCopy = [
    { do: 'duplicate', ...update, copy: 0 },
    { do: 'delay', ...update, copy: 1, by: 10_000 },
  ] as const;
  const run = sampleRun({ seed: 2, interventions: lateCopy });
  expect(selectKeyVerdicts(run.verdicts).map(({ claim, tone }) => [claim, tone])).toEqual([
    ['silent-conflict', 'violated'],
    ['store-is-linearizable', 'violated'],
    ['exactly-once', 'violated'],
    ['sessions-are-kept', 'holds'],
  ]);
  const broken = findUnexpectedViolations(run);
  expect(broken.map(formatMarkLabel)).toEqual([
    'The store is not linearizable',
    'server executed A#1 twice',
  ]);
  expect(findUnexpectedViolations(sampleRun({ seed: 2 }))).toEqual([]);
});
