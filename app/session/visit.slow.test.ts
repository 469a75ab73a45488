/** Navigation while runs are pending. The latest request wins, and cancels a seed search. */
import { beforeEach, expect, it, vi } from 'vitest';
import { MAX_SEED } from '../../sim-core/base/random/rng.ts';
import type { Result } from '../../sim-core/base/result.ts';
import type { RunPayload } from '../../sim-core/run/display/display-run.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { editorStore, getOpenMenu, openMenu } from '../panels/editing/editor-state.ts';
import { withIntervention } from '../panels/editing/offers/interventions.ts';
import { player, START } from './player.ts';
import { SCENARIOS } from '../../scenarios/all.ts';
import { dropAt, sampleRun } from '../testing/sample-run.ts';
import { current, enterGallery } from './current.ts';
import { NO_HISTORY } from './undo/history.ts';
import { findNextOccurrence, seedAfter } from './seeds.ts';
import { buildRunPayload } from '../worker/run-payload.ts';
import { intervene, redoLast, setText, undo, vary } from './change-run.ts';
import { follow } from './visit.ts';
import { describeEdit } from '../panels/editing/announce-edit.ts';
import type { OpenRun } from '../model/run/open-run.ts';

interface RunRequest {
  readonly spec: RunSpec;
  readonly settle: (answer: Result<RunPayload>) => void;
}

const requests = vi.hoisted((): RunRequest[] => []);

vi.mock('./client.ts', () => ({
  requestRun: (spec: RunSpec) => ({
    answer: new Promise((settle) => requests.push({ spec, settle })),
    stop: () => undefined,
  }),
}));
vi.mock('../ui/page/motion.ts', () => ({ prefersReducedMotion: () => true }));

const run = sampleRun({ seed: MAX_SEED });
const drop = dropAt(run.trace, run.spans.messages[0]!.sent);
const other = dropAt(run.trace, run.spans.messages[1]!.sent);

beforeEach(() => {
  requests.length = 0;
  player.setState(START);
  const idle = { pending: null, problem: null, history: NO_HISTORY };
  current.setState({ run, place: 'lab', ...idle });
});

it('derives the next seed from the latest request, and wraps around', () => {
  for (let presses = 0; presses < 3; presses++) {
    void vary(({ seed }) => ({ seed: seedAfter(seed) }));
  }
  expect(requests.map(({ spec }) => spec.seed)).toEqual([0, 1, 2]);
});

it('builds edits and undo on the pending run, and skips no-op edits', () => {
  void intervene((before) => withIntervention(before, drop));
  void intervene((before) => withIntervention(before, drop));
  void intervene((before) => withIntervention(before, other));
  void undo();
  const requested = requests.map(({ spec }) => spec.interventions);
  expect(requested).toEqual([[drop], [drop, other], [drop]]);
  expect(current.getState().pending?.history).toEqual({
    before: [{ interventions: [], mayGoOn: false }],
    after: [{ interventions: [drop, other], mayGoOn: true }],
  });
});

it('sets a text parameter on the latest request, and rejects invalid values', () => {
  const who = { name: 'who', title: 'Who', unit: 'text', most: 5, usual: 'A' } as const;
  const lesson = { ...run.lesson, parameters: [...run.lesson.parameters, who] };
  current.setState({ run: { ...run, lesson } });
  void vary(() => ({ seed: 1 }));
  expect(setText('who', ' 7')).toMatchObject({ ok: true });
  expect(setText('who', 'too long')).toEqual({
    ok: false,
    error: '“who” (Who) should have at most 5 characters, not 8.',
  });
  expect(setText('whom', '')).toMatchObject({ error: expect.stringMatching(/Did you mean who/) });
  expect(setText('who', 'A')).toMatchObject({ ok: true });
  const requested = requests.map(({ spec }) => [spec.seed, spec.parameters]);
  expect(requested).toEqual([
    [1, {}],
    [1, { who: ' 7' }],
    [1, {}],
  ]);
});

it('keeps the previous run after an edit, until another run is requested', async () => {
  const arrive = async (request: RunRequest, shown: RunPayload) => {
    request.settle({ ok: true, value: shown });
    await Promise.resolve();
    await Promise.resolve();
  };
  const computeRun = (interventions: RunSpec['interventions']) => {
    const shown = buildRunPayload(SCENARIOS, { ...run.spec, interventions });
    if (!shown.ok) throw new Error(shown.error);
    return shown.value;
  };
  void intervene((before) => withIntervention(before, drop));
  await arrive(requests[0]!, computeRun([drop]));
  expect(current.getState().previousRun).toBe(run);
  const { before, run: now } = current.getState();
  expect(describeEdit(before!, now as OpenRun)).toMatch(/^Added: Drop .* \(connection reset\)\. /);
  // An undo returns to the original run, which has no overlay.
  void undo();
  await arrive(requests[1]!, computeRun([]));
  expect(current.getState().previousRun).toBeNull();
  void redoLast();
  await arrive(requests[2]!, computeRun([drop]));
  expect(current.getState().previousRun).not.toBeNull();
  // Undoing a replaced edit leaves the list the same length.
  void intervene(() => [other]);
  await arrive(requests[3]!, computeRun([other]));
  void undo();
  await arrive(requests[4]!, computeRun([drop]));
  expect(current.getState().previousRun).toBeNull();
  void vary(({ seed }) => ({ seed }));
  await arrive(requests.at(-1)!, computeRun([]));
  expect(current.getState()).toMatchObject({ previousRun: null, before: null });
});

it('cancels a seed search when another run is requested or the lab is left', async () => {
  for (const leave of [
    () => void vary(() => ({ variant: 'both-put' })),
    () => current.setState(enterGallery),
    () => void follow('#/store/counter'),
  ]) {
    current.setState({ run, place: 'lab', pending: null });
    requests.length = 0;
    const message = findNextOccurrence();
    leave();
    const requested = requests.length;
    requests[0]!.settle({ ok: false, error: 'Too late.' });
    expect(await message).toBe('');
    expect(requests).toHaveLength(requested);
  }
});

it('continues a seed search at 0 after the highest, and reports errors', async () => {
  const message = findNextOccurrence();
  expect(requests[0]!.spec.seed).toBe(0);
  requests[0]!.settle({ ok: false, error: 'It cannot be run.' });
  expect(await message).toBe('It cannot be run.');
});

it('closes a context menu when its run is replaced', async () => {
  void vary(() => ({ seed: 7 }));
  editorStore.setState(openMenu(run, { on: 'event', event: run.trace.length - 1 }, { x: 0, y: 0 }));
  const shown = buildRunPayload(SCENARIOS, requests[0]!.spec);
  requests[0]!.settle(shown);
  await vi.waitFor(() => expect(current.getState().run).not.toBe(run), { timeout: 600_000 });
  expect(getOpenMenu(editorStore.getState(), current.getState().run!)).toBeNull();
});

it('can undo an edit after switching to another variant', async () => {
  const mine = { before: [{ interventions: [] }], after: [] };
  const changed = { ...run, spec: { ...run.spec, interventions: [drop] } };
  current.setState({ run: changed, history: mine });
  void vary(() => ({ variant: 'both-put' }));
  requests[0]!.settle(buildRunPayload(SCENARIOS, requests[0]!.spec));
  await vi.waitFor(() => expect(current.getState().run).not.toBe(changed), { timeout: 600_000 });
  expect(current.getState().history).toEqual(mine);
  void undo();
  expect(requests[1]!.spec).toMatchObject({ variant: 'both-put', interventions: [] });
});
