/** A sandbox's worker: the engine with one user's protocol and no lessons. */
import { assert } from '../../sim-core/base/assert.ts';
import { toProblem, type Result } from '../../sim-core/base/result.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { unpackCode } from '../../sim-core/spec/protocol-code.ts';
import type { WorkerResponse } from './messages.ts';
import { createWork, serve } from './serve.ts';

type Loader = (source: string, code: string) => Result<Scenario> | Promise<Result<Scenario>>;

/** Waits for a port from `public/sandbox.html`. Its first message is the packed source. */
export function serveProtocol(load: Loader): void {
  addEventListener('message', ({ ports: [port] }) => port && awaitCode(port, load), { once: true });
}

function awaitCode(port: MessagePort, load: Loader): void {
  // Tells the page that the worker has started.
  port.postMessage(null);
  port.onmessage = ({ data }: MessageEvent<string>) => {
    let loading: Promise<Result<Scenario>> | null = null;
    serve(port, async (request) => {
      assert(
        request.type !== 'grade' && request.type !== 'introduction',
        'only lessons have these',
      );
      const scenario = await (loading ??= loadScenario(data, load));
      if (scenario.ok) return createWork(request, [scenario.value]);
      const problem = toProblem(scenario);
      return [{ type: 'inputError', id: request.id, ...problem } satisfies WorkerResponse].values();
    });
  };
}

async function loadScenario(code: string, load: Loader): Promise<Result<Scenario>> {
  const source = unpackCode(code);
  return source.ok ? load(source.value, code) : source;
}
