/**
 * Sandboxed frames. Each has an origin of its own and one worker, and removing the frame ends that
 * worker. A spare frame is started ahead, so that an edit need not wait for the engine to load.
 */
import { load } from '../page/loads.ts';

export interface Frame {
  /** Leads to the frame's worker. Messages wait until it has started. */
  readonly port: MessagePort;
  close(): void;
}

let engine = '';
let spare: Frame | null = null;

/** Must have resolved before a frame is opened. */
export async function loadEngine(): Promise<void> {
  engine ||= (await load(() => import('../worker/sandboxed.ts?script'))()).default;
}

export function takeFrame(): Frame {
  const frame = spare ?? openFrame();
  spare = null;
  return frame;
}

export function prepareSpareFrame(): void {
  if (engine !== '') spare ??= openFrame();
}

export function closeSpareFrame(): void {
  spare?.close();
  spare = null;
}

function openFrame(): Frame {
  const { port1: port, port2 } = new MessageChannel();
  const element = document.createElement('iframe');
  element.setAttribute('sandbox', 'allow-scripts');
  element.hidden = true;
  element.src = './sandbox.html';
  // An opaque origin cannot be named as the target.
  const start = (): void => element.contentWindow?.postMessage(engine, '*', [port2]);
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
