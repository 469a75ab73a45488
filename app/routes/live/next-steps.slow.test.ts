/** The next steps and the suggestions, against the real server. */
import { beforeEach, expect, test, vi } from 'vitest';
import { SCENARIOS } from '../../../scenarios/live-scenarios.ts';
import { SCENARIOS as LESSONS } from '../../../scenarios/queries/scenarios.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { createLiveServer } from '../../../sim-core/run/live/server.ts';
import {
  advanceSuggestion,
  findProgress,
  startSuggestion,
  takeStep,
} from '../../panels/live/following.ts';
import { getChosenSuggestion } from '../../session/live/chosen-suggestion.ts';
import { finishLive, perform, replayLive, restartLive } from '../../session/live/controls.ts';
import { seekLive, skipLive, undoLive } from '../../session/live/controls.ts';
import { live } from '../../session/live/live.ts';
import { moveTo, replaceRun, toRequest } from '../../session/live/requests.ts';
import { resetState } from '../../ui/page/state.ts';
import { hasSkipStalled, listNextSteps } from './next-steps.ts';
import { shownCaption } from '../../session/live/shown-caption.ts';

const server = createLiveServer();

vi.mock('../../session/client.ts', () => ({
  requestLiveView: (request) => ({
    answer: Promise.resolve(server([...SCENARIOS, ...LESSONS], request)),
    stop: () => undefined,
  }),
}));
vi.mock('../../session/address.ts', () => ({ replaceAddress: () => undefined }));

beforeEach(resetState);

async function open(scenario) {
  const { seed } = SCENARIOS.find(({ lesson }) => lesson.id === scenario).lesson;
  getChosenSuggestion(scenario).set(null);
  await replaceRun({
    spec: { scenario, variant: 'correct', seed, parameters: {}, interventions: [] },
  });
  return live.getState().setup.suggestions;
}

async function wait(milliseconds) {
  const { spec } = live.getState();
  await moveTo(toRequest({ spec, at: spec.ends + ms(milliseconds) }));
}

function listLabels() {
  const state = live.getState();
  return listNextSteps(state, state.view.narration.current).map(({ label }) => label);
}

const POINT = { x: 0, y: 0 };

test.each(SCENARIOS)('one click takes each suggested step of $lesson.id', async ({ lesson }) => {
  for (const suggestion of (await open(lesson.id)).filter((one) => !one.lesson)) {
    await startSuggestion(suggestion);
    for (const next of [...suggestion.steps.slice(1), undefined]) {
      expect(findProgress(live.getState())).toMatchObject({ suggestion, next, isChosen: true });
      await skipLive(findProgress(live.getState()).due);
      if (next) expect(listLabels()[0]).toBe(`Next: ${next.title ?? next.lines.join('; ')}`);
      await takeStep(POINT);
    }
  }
});

test('PageDown takes a suggested step at the same moment as its button', async () => {
  const suggestion = (await open('live/ring')).find(({ title }) => title.startsWith('Lose one'));
  await startSuggestion(suggestion);
  await skipLive(findProgress(live.getState()).due);
  await takeStep(POINT);
  const { interventions } = live.getState().spec;
  await startSuggestion(suggestion);
  let presses = 0;
  while (presses < 30 && (await advanceSuggestion(POINT))) presses++;
  expect(presses).toBeGreaterThan(2);
  expect(live.getState().spec.interventions).toEqual(interventions);
  expect(findProgress(live.getState()).next).toBeUndefined();
});

test.each([
  ['a new seed', () => replayLive(({ seed }) => ({ seed: seed + 1 }))],
  ['another action', () => perform('B read')],
  ['a step and its Undo', () => takeStep(POINT).then(undoLive)],
])('a suggestion survives %s', async (_, change) => {
  await startSuggestion((await open('live/raft'))[0]);
  expect(listLabels()).toEqual(['Skip ahead']);
  await wait(400);
  await change();
  expect(listLabels()).toEqual(['Next: write to the new leader']);
});

test.each([
  ['Undo', undoLive],
  ['a new size', () => restartLive({ parameters: { size: 3 } }, ['crash leader'])],
  ['a run that starts differently', () => restartLive({}, ['A read', 'crash leader'])],
])('a suggestion ends with %s', async (_, change) => {
  await startSuggestion((await open('live/raft'))[0]);
  await change();
  expect(findProgress(live.getState())).toBeNull();
});

test.each([
  ['raft', 'A write 1', ['Try: crash the leader', 'More to try']],
  ['rpc', 'A audit', ['Skip ahead']],
  ['raft', 'crash S1', ['Next: restart S1']],
  ['raft', 'pause S1', ['Next: resume S1']],
  ['raft', 'isolate B', ['Next: heal the partition']],
  ['store', 'A get car; hold A server', ['Next: release the message']],
  ['store', 'A put car roadster; B update car sedan', ['Other order', 'Why?']],
  ['kvs', 'A chain; B launch', ['Next: follow the log instead', 'Why?']],
])('%s after “%s” offers %j', async (system, line, labels) => {
  await open(`live/${system}`);
  await perform(line);
  expect(listLabels()).toEqual(['Next: see what happens']);
  await wait(220);
  expect(listLabels()).toEqual(labels);
  await seekLive(0);
  expect(listLabels()).toEqual(['Return to now']);
});

test('a suggestion replaces every setting, and Undo restores them', async () => {
  const suggestion = (await open('live/raft')).find((one) => one.parameters?.prevote);
  const own = { variant: 'early-ack', seed: 9, parameters: { size: 3, snapshots: 1 } };
  await restartLive(own, ['loss 50']);
  await startSuggestion(suggestion);
  const { variant, seed, parameters, interventions } = live.getState().spec;
  expect([variant, seed, parameters, interventions.length]).toEqual([
    'correct',
    1,
    { prevote: 1 },
    1,
  ]);
  await undoLive();
  expect(live.getState().spec).toMatchObject(own);
});

test('a suggestion says that it starts a new run only if actions are lost', async () => {
  const [suggestion] = await open('live/raft');
  await startSuggestion(suggestion);
  expect(shownCaption.getState().isNewRun).toBe(false);
  await startSuggestion(suggestion);
  expect(shownCaption.getState().isNewRun).toBe(true);
  await perform('A read');
  expect(shownCaption.getState().isNewRun).toBe(false);
});

test('a step that the user has made impossible is not offered', async () => {
  await startSuggestion((await open('live/raft'))[0]);
  await wait(400);
  await perform('restart crashed');
  await takeStep(POINT);
  await wait(900);
  expect(listLabels()[0]).toMatch(/^Try/);
});

test('the next step waits until the result has been shown', async () => {
  await startSuggestion((await open('live/kvs'))[0]);
  const shown = live.getState().view.narration.current;
  await wait(220);
  expect(listNextSteps(live.getState(), shown)).toMatchObject([{ type: 'latest' }]);
});

test('a race that a held message decided has no other order', async () => {
  await startSuggestion((await open('live/store'))[1]);
  await wait(35);
  await takeStep(POINT);
  await wait(35);
  expect(listLabels()).toEqual(['Try: lose an acknowledged write', 'Why?']);
});

test('a lesson leads to Finish, and another variant then finishes at its own end', async () => {
  const { lesson } = LESSONS.find((one) => one.lesson.id === 'queries/dead-owner');
  const { id: scenario, seed, variants } = lesson;
  const variant = variants.at(-1).id;
  await replaceRun({ spec: { scenario, variant, seed, parameters: {}, interventions: [] } });
  await wait(1500);
  expect(live.getState().view.status.nodes.map(({ is }) => is)).toContain('down');
  expect(listLabels()).toEqual(['Skip ahead']);
  const { scriptEnds } = live.getState().setup;
  await skipLive(scriptEnds);
  expect(listLabels()).toEqual(['Next: end the run']);
  await finishLive();
  await replayLive(() => ({ variant: variants[0].id }));
  const { spec, setup } = live.getState();
  expect(spec.ends).toBe(setup.scriptEnds);
  expect(spec.ends).toBeGreaterThan(scriptEnds);
});

test('a skip goes on from the end of a script only if it has shown nothing new', async () => {
  await open('live/rpc');
  await perform('A audit');
  await wait(220);
  const state = live.getState();
  const { at, narration } = state.view;
  const atEnd = { ...state, setup: { ...state.setup, scriptEnds: at } };
  expect(hasSkipStalled(atEnd, narration.current)).toBe(true);
  expect(hasSkipStalled(atEnd, null)).toBe(false);
  expect(hasSkipStalled(state, narration.current)).toBe(false);
  const finished = { ...atEnd, spec: { ...state.spec, open: false } };
  expect(hasSkipStalled(finished, narration.current)).toBe(false);
});
