/** Loading, updating and cancelling the compared run, and its errors. */
import { beforeEach, expect, it, vi } from 'vitest';
import { ok, wrong, type Result } from '../../sim-core/base/result.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { player, START } from './player.ts';
import { linkOf } from './link-now.ts';
import { sampleRun, shownSample } from '../testing/sample-run.ts';
import { bringOther, compareWith, stopComparing, turnToOther } from './beside.ts';
import { current } from './current.ts';
import { NO_HISTORY } from './history.ts';
import type { ShownRun } from '../worker/messages.ts';
import { vary } from './visit.ts';

interface Question {
  readonly spec: RunSpec;
  readonly settle: (answer: Result<ShownRun>) => void;
  stopped: boolean;
}

const questions = vi.hoisted((): Question[] => []);

vi.mock('./client.ts', () => ({
  askRun: (spec: RunSpec) => {
    const question: Question = { spec, settle: () => undefined, stopped: false };
    const answer = new Promise((settle) => questions.push(Object.assign(question, { settle })));
    return { answer, stop: () => (question.stopped = true) };
  },
}));

const run = sampleRun({ variant: 'both-put' });

beforeEach(() => {
  questions.length = 0;
  player.setState(START);
  const still = { pending: null, problem: null, history: NO_HISTORY, previousRun: null };
  current.setState({ run, place: 'lab', against: null, comparedSpec: null, ...still });
});

it('requests the compared run with the shared fields, and adds it to the link', async () => {
  const done = compareWith({ variant: 'both-update' });
  expect(questions[0]!.spec).toEqual({ ...run.spec, variant: 'both-update' });
  expect(current.getState().against).toBeNull();
  questions[0]!.settle(ok(shownSample(questions[0]!.spec)));
  await done;
  expect(current.getState().against?.spec.variant).toBe('both-update');
  player.setState({ apart: true, viewThere: { from: 3, until: 9 }, under: true });
  expect(linkOf(run, player.getState()).view.against).toEqual({
    variant: 'both-update',
    apart: true,
    from: 3,
    until: 9,
    under: true,
  });
  stopComparing();
  expect(current.getState().against).toBeNull();
  expect(linkOf(run, player.getState()).view.against).toBeUndefined();
});

it('applies a new seed to both runs', async () => {
  void compareWith({ variant: 'both-update' });
  void vary(() => ({ seed: 9 }));
  const wish = questions.at(-1)!;
  expect(wish.spec).toMatchObject({ variant: 'both-put', seed: 9 });
  wish.settle(ok(shownSample(wish.spec)));
  await vi.waitFor(() => expect(questions.length).toBe(3), { timeout: 600_000 });
  expect(questions[0]!.stopped).toBe(true);
  expect(questions[2]!.spec).toMatchObject({ variant: 'both-update', seed: 9 });
});

it('shows an error and keeps the active run if the compared run is invalid', async () => {
  const done = compareWith({ variant: 'nonsense' });
  questions[0]!.settle(wrong('There is no such variant.'));
  await done;
  expect(current.getState()).toMatchObject({ run, against: null, comparedSpec: null });
  expect(current.getState().problem?.sentence).toBe('There is no such variant.');
});

it('keeps each run’s edit history across swaps', async () => {
  const done = compareWith({ variant: 'both-update' });
  questions[0]!.settle(ok(shownSample(questions[0]!.spec)));
  await done;
  const history = { before: [[]], after: [] };
  current.setState({ history });
  turnToOther(null);
  expect(current.getState().history).toEqual(NO_HISTORY);
  turnToOther(4);
  expect(current.getState()).toMatchObject({ run, history });
  expect(player.getState()).toMatchObject({ selected: 4, under: false });
});

it('requests nothing when there is no comparison', async () => {
  await bringOther();
  expect(questions).toEqual([]);
});

it('swaps the runs when the user switches to the compared variant', async () => {
  current.setState({ comparedSpec: { variant: 'both-update' } });
  void vary(() => ({ variant: 'both-update' }));
  questions[0]!.settle(ok(shownSample(questions[0]!.spec)));
  await vi.waitFor(() => expect(questions).toHaveLength(2), { timeout: 600_000 });
  expect(questions[1]!.spec).toEqual(run.spec);
});
