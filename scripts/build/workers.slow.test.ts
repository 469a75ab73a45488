/** The built worker, on a thread of Node. Minifying must keep the name of every rule. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { expect, it, onTestFinished } from 'vitest';
import { describeMachines } from '../../app/worker/machines.ts';
import { SCENARIOS } from '../../scenarios/all.ts';
import { createSpec } from '../../scenarios/testing/sweep/lesson-runs.ts';

const HOST = `
  const { parentPort, workerData } = require('node:worker_threads');
  Object.assign(globalThis, { name: '', postMessage: (data) => parentPort.postMessage(data) });
  import(workerData).then(() => parentPort.on('message', (data) => onmessage({ data })));`;

it('describes the state machines of every lesson as the sources do', async () => {
  execFileSync(process.execPath, ['scripts/prepare.js']);
  const file = readdirSync('dist/assets').find((name) => /^worker-.{8}\.js$/.test(name));
  const workerData = pathToFileURL(`dist/assets/${file}`).href;
  const worker = new Worker(HOST, { eval: true, workerData });
  onTestFinished(() => worker.terminate());
  for (const [id, scenario] of SCENARIOS.entries()) {
    const spec = createSpec(scenario, scenario.lesson.variants.at(-1).id);
    const request = { type: 'machines', id, spec };
    worker.postMessage(request);
    const [response] = await once(worker, 'message');
    expect(response.type).toBe('machines');
    expect(response, spec.scenario).toEqual(describeMachines([scenario], request));
  }
});
