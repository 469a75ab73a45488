/** Loading, updating and cancelling the compared run, and its errors. */
import { beforeEach, expect, it, vi } from 'vitest';
import { ok, err, type Result } from '../../../sim-core/base/result.ts';
import type { RunPayload } from '../../../sim-core/run/display/display-run.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { findStoryView } from '../../model/run/story-view.ts';
import { player, START } from '../player.ts';
import { buildLink } from '../build-link.ts';
import { sampleRun, shownSample } from '../../testing/sample-run.ts';
import { loadComparedRun, compareWith, stopComparing, swapRuns } from './comparison.ts';
import { current } from '../current.ts';
import { NO_HISTORY } from '../undo/history.ts';
import { arriveByLink } from '../arrive.ts';
import { getRunPair } from './pair.ts';
import { getPairedFrames } from './paired-frames.ts';
import { showStep, stepInStory } from '../story-steps.ts';
import { vary } from '../change-run.ts';

interface RunRequest {
  readonly spec: RunSpec;
  readonly settle: (answer: Result<RunPayload>) => void;
  stopped: boolean;
}

const requests = vi.hoisted((): RunRequest[] => []);

vi.mock('../client.ts', () => ({
  requestRun: (spec: RunSpec) => {
    const request: RunRequest = { spec, settle: () => undefined, stopped: false };
    const answer = new Promise((settle) => requests.push(Object.assign(request, { settle })));
    return { answer, stop: () => (request.stopped = true) };
  },
}));

const run = sampleRun({ variant: 'both-put' });

beforeEach(() => {
  requests.length = 0;
  player.setState(START);
  const idle = { pending: null, problem: null, history: NO_HISTORY, previousRun: null };
  current.setState({ run, place: 'lab', against: null, comparedSpec: null, ...idle });
});

it('requests the compared run with the shared fields, and adds it to the link', async () => {
  const done = compareWith({ variant: 'both-update' });
  expect(requests[0]!.spec).toEqual({ ...run.spec, variant: 'both-update' });
  expect(current.getState().against).toBeNull();
  requests[0]!.settle(ok(shownSample(requests[0]!.spec)));
  await done;
  expect(current.getState().against?.spec.variant).toBe('both-update');
  player.setState({ apart: true, viewThere: { from: 3, until: 9 }, under: true });
  expect(buildLink(run, player.getState()).view.against).toEqual({
    variant: 'both-update',
    apart: true,
    from: 3,
    until: 9,
    under: true,
  });
  stopComparing();
  expect(current.getState().against).toBeNull();
  expect(buildLink(run, player.getState()).view.against).toBeUndefined();
});

it('opens on both figures from the Elastic axis, and returns to its own figure', async () => {
  player.setState({ axis: 'story', view: { from: 0, until: 1000 }, at: 1000 });
  const done = compareWith({ variant: 'compare-and-swap' });
  requests[0]!.settle(ok(shownSample(requests[0]!.spec)));
  await done;
  const { view, at } = player.getState();
  for (const { trace } of [run, current.getState().against!]) {
    const { from, until } = getFigure(trace)!.window;
    expect(view?.from ?? 0).toBeLessThanOrEqual(from);
    expect(Math.min(at, view?.until ?? Infinity)).toBeGreaterThanOrEqual(Math.floor(until));
  }
  stopComparing();
  expect(player.getState().view).toEqual(findStoryView(run, 'story'));
});

it('opens a link’s frame when the other run arrives, and steps on to the overview', async () => {
  player.setState(arriveByLink(run, { step: 4, against: { variant: 'both-update' } }, true).player);
  current.setState({ comparedSpec: { variant: 'compare-and-swap' } });
  const done = loadComparedRun();
  requests[0]!.settle(ok(shownSample(requests[0]!.spec)));
  await done;
  const frames = getPairedFrames(getRunPair(current.getState(), player.getState())!);
  expect(player.getState()).toMatchObject({ step: 4, at: frames[3]!.until, view: frames[3]!.view });
  // A list of one run's steps opens the frame that tells the step.
  player.setState(showStep(run, 2));
  expect(frames[player.getState().step! - 1]!.parts.upper.steps).toMatchObject([{ number: 2 }]);
  for (let step = player.getState().step!; step <= frames.length; step++) stepInStory(1);
  expect(player.getState().step).toBeNull();
  stepInStory(-1);
  expect(player.getState().step).toBe(frames.length);
  stopComparing();
  expect(player.getState().step).toBeNull();
});

it('keeps the view on true time', async () => {
  const view = { from: 0, until: 1000 };
  player.setState({ view });
  const done = compareWith({ variant: 'compare-and-swap' });
  requests[0]!.settle(ok(shownSample(requests[0]!.spec)));
  await done;
  expect(player.getState()).toMatchObject({ axis: 'physical', view });
});

it('applies a new seed to both runs', async () => {
  void compareWith({ variant: 'both-update' });
  void vary(() => ({ seed: 9 }));
  const latest = requests.at(-1)!;
  expect(latest.spec).toMatchObject({ variant: 'both-put', seed: 9 });
  latest.settle(ok(shownSample(latest.spec)));
  await vi.waitFor(() => expect(requests.length).toBe(3), { timeout: 600_000 });
  expect(requests[0]!.stopped).toBe(true);
  expect(requests[2]!.spec).toMatchObject({ variant: 'both-update', seed: 9 });
});

it('shows an error and keeps the active run if the compared run is invalid', async () => {
  const done = compareWith({ variant: 'nonsense' });
  requests[0]!.settle(err('There is no such variant.'));
  await done;
  expect(current.getState()).toMatchObject({ run, against: null, comparedSpec: null });
  expect(current.getState().problem?.sentence).toBe('There is no such variant.');
});

it('keeps each run’s edit history across swaps', async () => {
  const done = compareWith({ variant: 'both-update' });
  requests[0]!.settle(ok(shownSample(requests[0]!.spec)));
  await done;
  const history = { before: [{ interventions: [] }], after: [] };
  current.setState({ history });
  swapRuns(null);
  expect(current.getState().history).toEqual(NO_HISTORY);
  swapRuns(4);
  expect(current.getState()).toMatchObject({ run, history });
  expect(player.getState()).toMatchObject({ selected: 4, under: false });
});

it('requests nothing when there is no comparison', async () => {
  await loadComparedRun();
  expect(requests).toEqual([]);
});

it('swaps the runs when the user switches to the compared variant', async () => {
  current.setState({ comparedSpec: { variant: 'both-update' } });
  void vary(() => ({ variant: 'both-update' }));
  requests[0]!.settle(ok(shownSample(requests[0]!.spec)));
  await vi.waitFor(() => expect(requests).toHaveLength(2), { timeout: 600_000 });
  expect(requests[1]!.spec).toEqual(run.spec);
});
