/** CPU time and memory of a page and its worker, as Chromium's developer tools report them. */
import type { CDPSession, Page } from '@playwright/test';
import { assert } from '../../../sim-core/base/assert.ts';
import type { Figures } from '../measure/figure.ts';

export interface FrameTimes {
  /** CPU milliseconds of the main thread, from the start of each frame to the next. */
  readonly page: readonly number[];
  /** CPU milliseconds of the worker during all those frames. */
  readonly worker: number;
}

interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  /** Microseconds: the start, and the thread's CPU time. */
  readonly ts: number;
  readonly tdur?: number;
  readonly args?: { readonly name?: string };
}

/** Uses the threads' own clocks, so other programs on the machine add little. */
export async function measureFrames(page: Page, frames: number): Promise<FrameTimes> {
  const browser = page.context().browser();
  assert(browser !== null, 'the page has a browser');
  const categories = ['disabled-by-default-devtools.timeline', 'blink.user_timing', '__metadata'];
  await browser.startTracing(page, { categories });
  await page.evaluate(async (count) => {
    for (let frame = 0; frame <= count; frame++) {
      await new Promise(requestAnimationFrame);
      performance.mark('frame');
    }
  }, frames);
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as {
    readonly traceEvents: readonly TraceEvent[];
  };
  const marks = traceEvents.filter(({ name }) => name === 'frame').sort((a, b) => a.ts - b.ts);
  const first = marks[0];
  const last = marks.at(-1);
  assert(first !== undefined && last !== undefined, 'the trace has the frames');
  const own = traceEvents.filter(({ pid }) => pid === first.pid);
  const workers = own.filter(({ args }) => args?.name === 'DedicatedWorker thread');
  const tasks = own.filter(({ name }) => name === 'RunTask');
  const sum = (threads: readonly TraceEvent[], from: number, until: number): number =>
    tasks
      .filter(({ tid, ts }) => from <= ts && ts < until && threads.some((one) => one.tid === tid))
      .reduce((total, { tdur = 0 }) => total + tdur / 1000, 0);
  return {
    page: marks.slice(1).map(({ ts }, index) => sum([first], marks[index]?.ts ?? ts, ts)),
    worker: sum(workers, first.ts, last.ts),
  };
}

interface HeapUsage {
  readonly usedSize: number;
  /** The typed arrays. */
  readonly backingStorageSize?: number;
}

export async function measureMemory(page: Page): Promise<Figures> {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const own: HeapUsage = await session.send('Runtime.getHeapUsage');
  const { targetInfos } = await session.send('Target.getTargets');
  const target = targetInfos.find(({ type }) => type === 'worker');
  assert(target !== undefined, 'the page has a worker');
  const { targetId } = target;
  const { sessionId } = await session.send('Target.attachToTarget', { targetId });
  await askWorker(session, sessionId, 'HeapProfiler.collectGarbage');
  const worker = (await askWorker(session, sessionId, 'Runtime.getHeapUsage')) as HeapUsage;
  const toMegabytes = ({ usedSize, backingStorageSize = 0 }: HeapUsage) =>
    (usedSize + backingStorageSize) / 1e6;
  return { pageMegabytes: toMegabytes(own), workerMegabytes: toMegabytes(worker) };
}

let lastId = 0;

function askWorker(session: CDPSession, sessionId: string, method: string): Promise<unknown> {
  return new Promise((done, fail) => {
    const id = ++lastId;
    session.on('Target.receivedMessageFromTarget', ({ message }) => {
      const reply = JSON.parse(message) as { readonly id?: number; readonly result: unknown };
      if (reply.id === id) done(reply.result);
    });
    const message = JSON.stringify({ id, method });
    session.send('Target.sendMessageToTarget', { sessionId, message }).catch(fail);
  });
}
