/** Worker client, tested with a fake worker. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { WorkerRequest, WorkerResponse } from '../worker/messages.ts';

const spec: RunSpec = {
  scenario: 'store/counter',
  variant: 'get-and-update',
  parameters: {},
  seed: 1,
  interventions: [],
};

let workers: FakeWorker[] = [];
let now = 0;

beforeEach(() => {
  workers = [];
  now = 0;
  vi.resetModules();
  vi.stubGlobal('Worker', FakeWorker);
  vi.spyOn(performance, 'now').mockImplementation(() => now);
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

it('matches responses to requests in any order', async () => {
  const { requestRun } = await import('./client.ts');
  const { pendingLoads } = await import('../ui/page/loads.ts');
  const first = requestRun(spec);
  const second = requestRun(spec);
  expect(pendingLoads()).toBe(2);
  workers[0]!.say({ type: 'inputError', id: 2, error: 'Second.' });
  workers[0]!.say({ type: 'inputError', id: 1, error: 'First.' });
  expect(await first.answer).toEqual({ ok: false, error: 'First.' });
  expect(await second.answer).toEqual({ ok: false, error: 'Second.' });
  expect(pendingLoads()).toBe(0);
});

it('requests a run’s state machines and the transitions of its steps', async () => {
  const { requestMachines, requestSteps } = await import('./client.ts');
  const machines = requestMachines(spec);
  const steps = requestSteps(spec, [3, 8]);
  expect(workers[0]!.heard).toEqual([
    { type: 'machines', id: 1, spec },
    { type: 'steps', id: 2, spec, events: [3, 8] },
  ]);
  const step = { step: 3, microsteps: [], input: null };
  workers[0]!.say({ type: 'steps', id: 2, steps: [step] });
  workers[0]!.say({ type: 'machines', id: 1, machines: [] });
  expect(await machines.answer).toEqual({ ok: true, value: [] });
  expect(await steps.answer).toEqual({ ok: true, value: [step] });
});

it('ignores the response to a cancelled request', async () => {
  const { requestRun } = await import('./client.ts');
  const { onLoads, pendingLoads } = await import('../ui/page/loads.ts');
  const counts: number[] = [];
  onLoads(() => counts.push(pendingLoads()));
  const stale = requestRun(spec);
  stale.stop();
  expect(workers[0]!.heard.at(-1)).toEqual({ type: 'stop', id: 1 });
  workers[0]!.say({ type: 'inputError', id: 1, error: 'Stale.' });
  expect(await Promise.race([stale.answer, Promise.resolve('nothing')])).toBe('nothing');
  expect(counts).toEqual([1, 0]);
});

it('replaces a worker that is stuck on a cancelled run, and resends the rest', async () => {
  const { requestJob, requestRun } = await import('./client.ts');
  const long = requestRun(spec);
  const other = requestJob({ job: 'check', spec, seeds: 3 });
  now = 10_000;
  long.stop();
  expect(workers[0]!.terminated).toBe(true);
  expect(workers[1]!.heard).toEqual([{ type: 'job', job: 'check', id: 2, spec, seeds: 3 }]);
  workers[1]!.say({ type: 'job', id: 2, result: { rows: [] }, isOver: true });
  expect(await other.answer).toEqual({ ok: true, value: { rows: [] } });
});

it('rejects on an internal error, a worker crash and a load failure', async () => {
  const { requestRun } = await import('./client.ts');
  const broken = requestRun(spec);
  workers[0]!.say({ type: 'internalError', id: 1, error: 'Broken invariant: it holds' });
  await expect(broken.answer).rejects.toThrow('it holds');
  const orphan = requestRun(spec);
  workers[0]!.fail('no memory left');
  await expect(orphan.answer).rejects.toThrow('no memory left');
  const lost = requestRun(spec);
  workers[1]!.fail();
  await expect(lost.answer).rejects.toThrow('could not be fetched');
});

type Listener = (event: { readonly data?: WorkerResponse }) => void;

class FakeWorker {
  readonly heard: WorkerRequest[] = [];
  terminated = false;
  private readonly listeners = new Map<
    string,
    (event: { data?: WorkerResponse; message?: string }) => void
  >();

  constructor() {
    workers.push(this);
  }

  addEventListener(type: string, listener: Listener) {
    this.listeners.set(type, listener);
  }

  postMessage(request: WorkerRequest) {
    this.heard.push(request);
  }

  terminate() {
    this.terminated = true;
  }

  say(data: WorkerResponse) {
    this.listeners.get('message')?.({ data });
  }

  /** @param message the error message; omitted if the worker's script failed to load */
  fail(message?: string) {
    this.listeners.get('error')?.(message === undefined ? {} : { message });
  }
}
