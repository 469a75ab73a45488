/** Minimal WebDriver client (W3C, "WebDriver", 2018). It evaluates, clicks and types. */
import { setTimeout as pause } from 'node:timers/promises';
import { WINDOW, type Evaluator, type Tab } from './engine.ts';

const TIMEOUT_MILLISECONDS = 600_000;
const START_MILLISECONDS = 20_000;

/** @param address the URL of a driver that is starting or has started */
export async function openSession(address: string): Promise<{ evaluator: Evaluator; tab: Tab }> {
  await waitUntilReady(address);
  const timeouts = { script: TIMEOUT_MILLISECONDS };
  const capabilities = { alwaysMatch: { timeouts } };
  const session = (await request('POST', `${address}/session`, { capabilities })) as Session;
  const path = `${address}/session/${session.sessionId}`;
  const evaluator: Evaluator = {
    version: session.capabilities.browserVersion,
    async evaluate(expression) {
      const script = `return ${expression}`;
      return String(await request('POST', `${path}/execute/sync`, { script, args: [] }));
    },
    close: async () => void (await request('DELETE', path)),
  };
  return { evaluator, tab: createTab(path) };
}

/** WebDriver's code for the Enter key. */
const ENTER = '\uE007';

function createTab(path: string): Tab {
  const perform = async (type: 'pointer' | 'key', actions: readonly object[]) => {
    await request('POST', `${path}/actions`, { actions: [{ type, id: type, actions }] });
  };
  return {
    async visit(url) {
      await request('POST', `${path}/window/rect`, WINDOW);
      await request('POST', `${path}/url`, { url });
    },
    click: (x, y) =>
      perform('pointer', [
        { type: 'pointerMove', x, y },
        { type: 'pointerDown', button: 0 },
        { type: 'pointerUp', button: 0 },
      ]),
    type(text) {
      const keys = Array.from(text.replaceAll('\n', ENTER));
      const press = (value: string) => ['keyDown', 'keyUp'].map((type) => ({ type, value }));
      return perform('key', keys.flatMap(press));
    },
    screenshot: async () =>
      Buffer.from(String(await request('GET', `${path}/screenshot`)), 'base64'),
  };
}

interface Session {
  readonly sessionId: string;
  readonly capabilities: { readonly browserVersion: string };
}

async function waitUntilReady(address: string): Promise<void> {
  const deadline = performance.now() + START_MILLISECONDS;
  for (;;) {
    try {
      await request('GET', `${address}/status`);
      return;
    } catch (error) {
      if (performance.now() > deadline) throw error;
      await pause(50);
    }
  }
}

async function request(method: string, address: string, body?: object): Promise<unknown> {
  const response = await fetch(address, {
    method,
    headers: { 'content-type': 'application/json' },
    ...(body ? { body: JSON.stringify(body) } : {}),
  });
  const { value } = (await response.json()) as { readonly value: unknown };
  if (response.ok) return value;
  const { error, message } = value as { readonly error: string; readonly message: string };
  throw new Error(`${error}: ${message}`);
}
