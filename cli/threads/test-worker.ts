/** The thread that tests a program in virtual time. It posts lines of progress, and then a part. */
import { parentPort } from 'node:worker_threads';
import type { TestTask } from '../../programs/job.ts';
import { openTest, type TestRequest } from '../../programs/prepare.ts';
import { completeWork } from '../../programs/setup/work.ts';
import { assert } from '../../sim-core/base/assert.ts';
import { throttleProgress } from '../terminal/terminal.ts';

const post = (reply: unknown): void => parentPort?.postMessage(reply);
const show = throttleProgress({ progress: post });
let opening: ReturnType<typeof openTest> | undefined;

// An error ends the thread, and reaches the pool as an `error` event.
parentPort?.on('message', ({ request, task }: { request: TestRequest; task: TestTask }) => {
  void (opening ??= openTest(request)).then(async (job) => {
    assert(job.ok, 'a test that the main thread has opened also opens in a worker');
    const part = await completeWork(job.value.run(task), show);
    // A thread's output waits for the main thread, and would be lost when the pool closes.
    if (request.printsLog) await new Promise((resolve) => process.stderr.write('', resolve));
    post({ part, isFinal: job.value.isFinal?.(part) ?? false });
  });
});
