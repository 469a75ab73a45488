/**
 * Sandboxed frames. Each has an origin of its own and one worker, and removing the frame ends that
 * worker. A spare frame is started ahead, so that an edit need not wait for the engine to load.
 */
import { load } from '../../ui/page/loads.ts';

export interface Frame {
  /** Leads to the frame's worker. Messages wait until it has started. */
  readonly port: MessagePort;
  close(): void;
}

/** `confirmed` code runs natively. `isolated` code runs in QuickJS, with capped memory. */
export type EngineKind = 'confirmed' | 'isolated';

/** Each engine is one script, because a sandbox can fetch nothing. */
const LOADERS = {
  confirmed: load(() => import('../confirmed-engine.ts?script')),
  isolated: load(() => import('../isolated-engine.ts?script')),
} as const;

const scripts = { confirmed: '', isolated: '' };
let spare: Frame | null = null;

/** Must have resolved before a frame is taken. */
export async function loadEngine(kind: EngineKind): Promise<void> {
  scripts[kind] ||= (await LOADERS[kind]()).default;
}

export function takeFrame(kind: EngineKind): Frame {
  if (kind === 'isolated' || !spare) return openFrame(scripts[kind]);
  const frame = spare;
  spare = null;
  return frame;
}

export function prepareSpareFrame(): void {
  if (scripts.confirmed !== '') spare ??= openFrame(scripts.confirmed);
}

export function closeSpareFrame(): void {
  spare?.close();
  spare = null;
}

function openFrame(script: string): Frame {
  const { port1: port, port2 } = new MessageChannel();
  const element = document.createElement('iframe');
  element.setAttribute('sandbox', 'allow-scripts');
  element.hidden = true;
  element.src = './sandbox.html';
  // An opaque origin cannot be named as the target.
  const start = (): void => element.contentWindow?.postMessage(script, '*', [port2]);
  element.addEventListener('load', start, { once: true });
  document.body.append(element);
  return {
    port,
    close() {
      port.onmessage = null;
      port.close();
      element.remove();
    },
  };
}
