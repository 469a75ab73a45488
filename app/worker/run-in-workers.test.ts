/** The web-worker executor and the reuse of workers, tested with fake workers. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { runAllInWorkers, runInWorkers } from './run-in-workers.ts';
import { nextWorker } from './start-worker.ts';

class FakeWorker extends EventTarget {
  heard = [];
  isTerminated = false;

  postMessage(message) {
    this.heard.push(message);
  }

  terminate() {
    this.isTerminated = true;
  }

  async say(data) {
    this.dispatchEvent(new MessageEvent('message', { data }));
    await vi.advanceTimersByTimeAsync(0);
  }

  /** Answers the latest request with its own spec. */
  finish() {
    const { id, spec } = this.heard.at(-1);
    return this.say({ type: 'job', id, isOver: true, result: spec.scenario });
  }
}

const request = (scenario) => ({ job: 'models', spec: { scenario } });

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('Worker', FakeWorker);
});

afterEach(() => {
  vi.runAllTimers();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('reports several jobs in order, whichever worker is faster', async () => {
  const slow = nextWorker();
  const fast = nextWorker();
  const results = [];
  runAllInWorkers(['a', 'b', 'c'].map(request), [slow, fast], ({ result }) => results.push(result));
  await fast.finish();
  await fast.finish();
  expect(results).toEqual([]);
  await slow.finish();
  expect(results).toEqual(['a', 'b', 'c']);
});

it('gives an idle worker to the next job, and then ends it', async () => {
  const worker = nextWorker();
  const responses = [];
  for (const name of ['first', 'second']) {
    const stop = runInWorkers(request(name), [worker], ({ result }) => responses.push(result));
    await worker.finish();
    stop();
    if (name === 'first') expect(nextWorker()).toBe(worker);
    expect(worker.isTerminated).toBe(false);
    vi.runAllTimers();
  }
  expect(responses).toEqual(['first', 'second']);
  expect(worker.isTerminated).toBe(true);
  expect(nextWorker()).not.toBe(worker);
});

it.each([
  ['is busy', (worker) => worker.say({ type: 'job', isOver: false })],
  ['has failed', (worker) => worker.say({ type: 'internalError', error: 'Failed to fetch' })],
  ['did not load', (worker) => worker.dispatchEvent(new Event('error'))],
])('ends a worker that %s at once', async (_, act) => {
  const workers = [nextWorker(), nextWorker()];
  const responses = [];
  const stop = runInWorkers(request('a'), workers, (response) => responses.push(response));
  await act(workers[0]);
  stop();
  expect(responses).toHaveLength(1);
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true]);
  expect(workers).not.toContain(nextWorker());
});
