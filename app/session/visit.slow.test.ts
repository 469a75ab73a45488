/** Navigation while runs are pending. The latest request wins, and cancels a seed search. */
import { beforeEach, expect, it, vi } from 'vitest';
import { HIGHEST_SEED } from '../../sim-core/base/luck.ts';
import type { Result } from '../../sim-core/base/result.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { holding, menuOver, openMenu } from '../editing/holding.ts';
import { withIntervention } from '../editing/offers/interventions.ts';
import { player, START } from './player.ts';
import { SCENARIOS } from '../../scenarios/all.ts';
import { dropAt, sampleRun } from '../testing/sample-run.ts';
import { current, enterGallery } from './current.ts';
import { NO_HISTORY } from './history.ts';
import type { ShownRun } from '../worker/messages.ts';
import { findStrike, seedAfter } from './seeds.ts';
import { showRun } from '../worker/shown-run.ts';
import { follow, intervene, redoLast, setText, undo, vary } from './visit.ts';
import { doneSentence } from '../editing/done.ts';
import type { OpenRun } from '../run/open-run.ts';

interface Question {
  readonly spec: RunSpec;
  readonly settle: (answer: Result<ShownRun>) => void;
}

const questions = vi.hoisted((): Question[] => []);

vi.mock('./client.ts', () => ({
  askRun: (spec: RunSpec) => ({
    answer: new Promise((settle) => questions.push({ spec, settle })),
    stop: () => undefined,
  }),
}));

const run = sampleRun({ seed: HIGHEST_SEED });
const drop = dropAt(run.trace, run.spans.messages[0]!.sent);
const other = dropAt(run.trace, run.spans.messages[1]!.sent);

beforeEach(() => {
  questions.length = 0;
  player.setState(START);
  const still = { pending: null, problem: null, history: NO_HISTORY };
  current.setState({ run, place: 'lab', ...still });
});

it('derives the next seed from the latest request, and wraps around', () => {
  for (let presses = 0; presses < 3; presses++) {
    void vary(({ seed }) => ({ seed: seedAfter(seed) }));
  }
  expect(questions.map(({ spec }) => spec.seed)).toEqual([0, 1, 2]);
});

it('builds edits and undo on the pending run, and skips no-op edits', () => {
  void intervene((before) => withIntervention(before, drop));
  void intervene((before) => withIntervention(before, drop));
  void intervene((before) => withIntervention(before, other));
  void undo();
  const asked = questions.map(({ spec }) => spec.interventions);
  expect(asked).toEqual([[drop], [drop, other], [drop]]);
  expect(current.getState().pending?.history).toEqual({ before: [[]], after: [[drop, other]] });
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
  const asked = questions.map(({ spec }) => [spec.seed, spec.parameters]);
  expect(asked).toEqual([
    [1, {}],
    [1, { who: ' 7' }],
    [1, {}],
  ]);
});

it('keeps the previous run after an edit, until another run is requested', async () => {
  const arrive = async (question: Question, shown: ShownRun) => {
    question.settle({ ok: true, value: shown });
    await Promise.resolve();
    await Promise.resolve();
  };
  const shownOf = (interventions: RunSpec['interventions']) => {
    const shown = showRun(SCENARIOS, { ...run.spec, interventions });
    if (!shown.ok) throw new Error(shown.error);
    return shown.value;
  };
  void intervene((before) => withIntervention(before, drop));
  await arrive(questions[0]!, shownOf([drop]));
  expect(current.getState().previousRun).toBe(run);
  const { before, run: now } = current.getState();
  expect(doneSentence(before!, now as OpenRun)).toMatch(/^Reset the connection at .*\. /);
  // An undo returns to the original run, which has no overlay.
  void undo();
  await arrive(questions[1]!, shownOf([]));
  expect(current.getState().previousRun).toBeNull();
  void redoLast();
  await arrive(questions[2]!, shownOf([drop]));
  expect(current.getState().previousRun).not.toBeNull();
  // Undoing a replaced edit leaves the list the same length.
  void intervene(() => [other]);
  await arrive(questions[3]!, shownOf([other]));
  void undo();
  await arrive(questions[4]!, shownOf([drop]));
  expect(current.getState().previousRun).toBeNull();
  void vary(({ seed }) => ({ seed }));
  await arrive(questions.at(-1)!, shownOf([]));
  expect(current.getState()).toMatchObject({ previousRun: null, before: null });
});

it('cancels a seed search when another run is requested or the lab is left', async () => {
  for (const leave of [
    () => void vary(() => ({ variant: 'both-put' })),
    () => current.setState(enterGallery),
    () => void follow('#/store/counter'),
  ]) {
    current.setState({ run, place: 'lab', pending: null });
    questions.length = 0;
    const said = findStrike();
    leave();
    const asked = questions.length;
    questions[0]!.settle({ ok: false, error: 'Too late.' });
    expect(await said).toBe('');
    expect(questions).toHaveLength(asked);
  }
});

it('continues a seed search at 0 after the highest, and reports errors', async () => {
  const said = findStrike();
  expect(questions[0]!.spec.seed).toBe(0);
  questions[0]!.settle({ ok: false, error: 'It cannot be run.' });
  expect(await said).toBe('It cannot be run.');
});

it('closes a context menu when its run is replaced', async () => {
  void vary(() => ({ seed: 7 }));
  holding.setState(openMenu(run, { on: 'event', event: run.trace.length - 1 }, { x: 0, y: 0 }));
  const shown = showRun(SCENARIOS, questions[0]!.spec);
  questions[0]!.settle(shown);
  await vi.waitFor(() => expect(current.getState().run).not.toBe(run), { timeout: 600_000 });
  expect(menuOver(holding.getState(), current.getState().run!)).toBeNull();
});

it('can undo an edit after switching to another variant', async () => {
  const mine = { before: [[]], after: [] };
  const changed = { ...run, spec: { ...run.spec, interventions: [drop] } };
  current.setState({ run: changed, history: mine });
  void vary(() => ({ variant: 'both-put' }));
  questions[0]!.settle(showRun(SCENARIOS, questions[0]!.spec));
  await vi.waitFor(() => expect(current.getState().run).not.toBe(changed), { timeout: 600_000 });
  expect(current.getState().history).toEqual(mine);
  void undo();
  expect(questions[1]!.spec).toMatchObject({ variant: 'both-put', interventions: [] });
});
