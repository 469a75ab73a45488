/** A sandbox's worker: the engine with one user's protocol and no lessons. */
import { loadProtocolSource } from '../../quickjs/load-source.ts';
import { addToday } from '../../quickjs/load-today.ts';
import { assert } from '../../sim-core/base/assert.ts';
import { realm } from '../../sim-core/conventions/realm.ts';
import { toProblem, type Result } from '../../sim-core/base/result.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { unpackCode } from '../../sim-core/spec/protocol-code.ts';
import type { SandboxCode, WorkerResponse } from './messages.ts';
import { createWork, serve } from './serve.ts';

realm.isShared = false;

// The port comes from `public/sandbox.html`.
addEventListener('message', ({ ports: [port] }) => port && awaitCode(port), { once: true });

function awaitCode(port: MessagePort): void {
  // Tells the page that the worker has started.
  port.postMessage(null);
  port.onmessage = ({ data }: MessageEvent<SandboxCode>) => {
    let loading: Promise<Result<Scenario>> | null = null;
    let asked: Promise<Scenario> | null = null;
    serve(port, async (request) => {
      assert(
        request.type !== 'grade' && request.type !== 'introduction',
        'only lessons have these',
      );
      const scenario = await (loading ??= loadScenario(data));
      if (scenario.ok && request.type === 'run' && request.asks)
        return createWork(request, [await (asked ??= addToday(scenario.value, data.isConfirmed))]);
      if (scenario.ok) return createWork(request, [scenario.value]);
      const problem = toProblem(scenario);
      return [{ type: 'inputError', id: request.id, ...problem } satisfies WorkerResponse].values();
    });
  };
}

async function loadScenario({ code, isConfirmed }: SandboxCode): Promise<Result<Scenario>> {
  const source = unpackCode(code);
  return source.ok ? loadProtocolSource(source.value, code, isConfirmed) : source;
}
