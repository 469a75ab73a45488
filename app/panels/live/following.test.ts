import { beforeEach, expect, test, vi } from 'vitest';
import { raft } from '../../../scenarios/live/raft.ts';
import { toScenario } from '../../../scenarios/live/system.ts';
import { createLiveServer } from '../../../sim-core/run/live/server.ts';
import type { LiveRequest } from '../../../sim-core/run/live/view.ts';
import { current } from '../../session/current.ts';
import { replayLive, restartLive, undoLive } from '../../session/live/controls.ts';
import { live } from '../../session/live/live.ts';
import { replaceRun } from '../../session/live/requests.ts';
import { resetState } from '../../ui/page/state.ts';
import { findFollowed, following, startSuggestion, takeStep } from './following.ts';

const scenarios = [toScenario(raft)];
const server = createLiveServer();

vi.mock('../../session/client.ts', () => ({
  requestLiveView(request: LiveRequest) {
    return { answer: Promise.resolve(server(scenarios, request)), stop: () => undefined };
  },
}));
vi.mock('../../session/address.ts', () => ({ replaceAddress: () => undefined }));

const isFollowed = () => findFollowed(following.getState(), live.getState()) !== undefined;

beforeEach(async () => {
  resetState();
  current.setState({ place: 'live' });
  const spec = { scenario: 'live/raft', variant: 'correct', seed: raft.seed };
  await replaceRun({ spec: { ...spec, parameters: {}, interventions: [] } });
  await startSuggestion({ title: live.getState().setup?.suggestions[0]?.title ?? '', steps: [] });
});

test.each([
  ['Undo', undoLive],
  ['a new size', () => restartLive({ parameters: { size: 3 } })],
  ['a new seed', () => replayLive(({ seed }) => ({ seed: seed + 1 }))],
  ['reopening', () => live.setState({ undo: [] })],
])('a suggestion ends with %s', async (_, change) => {
  expect(isFollowed()).toBe(true);
  await change();
  expect(isFollowed()).toBe(false);
});

test('navigation abandons a step', async () => {
  const step = takeStep({ lines: ['A write 1'], watch: '', takes: 1 }, { x: 0, y: 0 });
  current.setState({ place: 'gallery' });
  expect(following.getState().isBusy).toBe(false);
  await step;
  expect(live.getState().spec?.interventions).toEqual([]);
});
