/** Tests of the outcome table, with a fake worker that reports outcomes without simulating. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { withChoices } from '../../../scenarios/testing/with-choices.ts';
import { addTallies, NO_RUNS, tallyVerdicts } from '../../../sim-core/explore/seeds/tally.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { current } from '../../session/current.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import type { WorkerRequest, WorkerResponse } from '../../worker/messages.ts';
import { countAll, counts, getRows, SEEDS, stopCounting } from './outcome-counts.ts';

const { lesson } = withChoices;
const table = lesson.outcomes!;
const open = { ...sampleRun({ scenario: lesson.id, variant: 'get-and-update' }), lesson };

let requests: WorkerRequest[] = [];
let waiting: (() => void)[] = [];

beforeEach(() => {
  vi.useFakeTimers();
  requests = [];
  waiting = [];
  vi.stubGlobal('Worker', TallyingWorker);
  vi.stubGlobal('navigator', { hardwareConcurrency: 2 });
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  current.setState({ run: open, place: 'lab' });
});

afterEach(() => {
  stopCounting();
  vi.runAllTimers();
  vi.useRealTimers();
  vi.unstubAllGlobals();
  current.setState({ run: null, place: 'gallery' });
});

/** Every seventh seed loses an update, if the clients start together without compare-and-swap. */
function isLost({ variant, parameters }: RunSpec, seed: number): boolean {
  return parameters['start'] === 0 && variant !== 'compare-and-swap' && seed % 7 === 0;
}

/** Fake worker that replies when the test asks it to, newest request first. */
class TallyingWorker {
  private listener: (event: { readonly data: WorkerResponse }) => void = () => undefined;
  private isOver = false;

  addEventListener(type: string, listener: (event: { readonly data: WorkerResponse }) => void) {
    if (type === 'message') this.listener = listener;
  }

  postMessage(request: WorkerRequest) {
    requests.push(request);
    if (request.job !== 'sample') throw new Error('expected only sample requests');
    const { id, spec, seeds } = request;
    waiting.push(() => {
      let tally = NO_RUNS;
      for (let seed = seeds.first; seed <= seeds.last; seed++) {
        const outcome = isLost(spec, seed) ? 'violated' : 'holds';
        const verdict = { claim: table.claim, kind: 'never', outcome, premises: 1 } as const;
        tally = addTallies(tally, tallyVerdicts(seed, [{ ...verdict, sentence: '', witness: [] }]));
      }
      if (!this.isOver) this.listener({ data: { type: 'job', id, result: tally, isOver: true } });
    });
  }

  terminate() {
    this.isOver = true;
  }
}

async function replyToAll() {
  for (let next = waiting.pop(); next; next = waiting.pop()) {
    next();
    await vi.advanceTimersByTimeAsync(0);
  }
}

function cells(of = open) {
  return getRows(of, table, counts.getState()).flatMap((row) => row.cells);
}

it('starts with an empty row per choice and a column per variant', () => {
  const rows = getRows(open, table, counts.getState());
  expect(rows.map(({ choice }) => choice)).toEqual(['together', 'as usual', 'far apart']);
  expect(rows.map((row) => row.cells.map(({ variant }) => variant))).toEqual(
    rows.map(() => lesson.variants.map(({ id }) => id)),
  );
  expect(rows.map((row) => row.cells[0]?.parameters)).toEqual([{ start: 0 }, {}, { start: 2 }]);
  expect(cells().every(({ runs }) => runs === 0)).toBe(true);
});

it('counts every cell and records the first violating seed', async () => {
  countAll(open, table);
  expect(counts.getState().isRunning).toBe(true);
  await replyToAll();
  expect(counts.getState()).toMatchObject({ isRunning: false, trouble: null });
  expect(cells().map(({ runs }) => runs)).toEqual(Array.from({ length: 9 }, () => SEEDS));
  const [together, noticed, swapped, ...others] = cells();
  for (const cell of [together, noticed]) expect(cell).toMatchObject({ violated: 7, first: 7 });
  for (const cell of [swapped, ...others]) expect(cell).toMatchObject({ violated: 0, first: null });
});

it('uses separate counts when another parameter changes', async () => {
  const changed = { ...open, spec: { ...open.spec, parameters: { think: 9, start: 2 } } };
  countAll(changed, table);
  expect(requests[0]).toMatchObject({ spec: { parameters: { think: 9, start: 0 } } });
  await replyToAll();
  expect(cells(changed)[0]?.runs).toBe(SEEDS);
  expect(cells()[0]?.runs).toBe(0);
});

it('keeps partial counts when it is stopped or the lesson is closed', async () => {
  for (const leave of [stopCounting, () => current.setState({ place: 'gallery' })]) {
    current.setState({ place: 'lab' });
    countAll(open, table);
    waiting.shift()?.();
    await vi.advanceTimersByTimeAsync(0);
    leave();
    await replyToAll();
    expect(counts.getState().isRunning).toBe(false);
    expect(cells().reduce((sum, { runs }) => sum + runs, 0)).toBe(10);
  }
});
