import { expect, test } from 'vitest';
import { SCENARIOS } from '../../scenarios/all.ts';
import { toFinishRequest } from '../../sim-core/run/live/view.ts';
import { chooseLessons } from '../../sim-core/testing/depth.ts';
import { loadNarrator, serveLive } from './serve-live.ts';

const LESSONS = chooseLessons(SCENARIOS, ({ lesson }) => lesson.id);

test.each(LESSONS)('a course hides the answer of live $lesson.id', async ({ lesson }) => {
  const { id: scenario, seed, variants } = lesson;
  const spec = { scenario, variant: variants[0].id, seed, parameters: {}, interventions: [] };
  await loadNarrator(scenario);
  const [open, noVerdicts, noText] = [[], ['verdicts'], ['text']].map((hidden) => {
    return serveLive(SCENARIOS, { ...toFinishRequest(spec), type: 'live', id: 1, hidden }).live;
  });
  expect(open.verdicts).not.toEqual([]);
  expect([noVerdicts.fingerprint, noText.fingerprint]).toEqual(Array(2).fill(open.fingerprint));

  expect(noVerdicts.verdicts).toEqual([]);
  expect(noVerdicts.narration.history.filter(({ tone, claim }) => tone ?? claim)).toEqual([]);
  expect(noVerdicts.narration.current).toMatchObject({ text: 'The run is finished.', reason: '' });

  expect(noText.verdicts).toEqual(open.verdicts);
  const explains = ({ isBeat, text, reason }) => isBeat ?? (text.endsWith('.') && reason);
  expect(noText.narration.history.filter(explains)).toEqual([]);
});
