/**
 * Sandboxed frames. Each has an origin of its own and one worker, and removing the frame ends that
 * worker. A spare frame is started ahead, so that an edit need not wait for the engine to load.
 */
import { load } from '../../ui/page/loads.ts';
import { readBuild } from '../../ui/page/site.ts';
import { isOwnWorker } from '../offline/messages.ts';

export interface Frame {
  /** Leads to the frame's worker. Messages wait until it has started. */
  readonly port: MessagePort;
  close(): void;
}

/** The engine is one script, because a sandbox can fetch nothing. */
const loadScript = load(() => import('../serve-protocol.ts?script'));

let script = '';
let spare: Frame | null = null;

/** Must have resolved before a frame is taken. */
export async function loadEngine(): Promise<void> {
  script ||= (await loadScript()).default;
}

export function takeFrame(): Frame {
  const frame = spare ?? openFrame();
  spare = null;
  return frame;
}

export function prepareSpareFrame(): void {
  if (script !== '') spare ??= openFrame();
}

export function closeSpareFrame(): void {
  spare?.close();
  spare = null;
}

/**
 * A frame with the `sandbox` attribute bypasses the service worker. With an offline copy, a header
 * in the worker's response therefore sandboxes the frame (`offline/requests.ts`). If the server
 * answered instead, the frame gets no code, and one with the attribute replaces it.
 */
function openFrame(): Frame {
  const { port1: port, port2 } = new MessageChannel();
  const start = (): void => {
    // The page can read the document only if the frame has the page's origin.
    if (element.contentDocument) {
      element.remove();
      element = appendFrame('allow-scripts', './sandbox.html', start);
    }
    // An opaque origin cannot be named as the target.
    else element.contentWindow?.postMessage(script, '*', [port2]);
  };
  let element = hasOfflineCopy()
    ? appendFrame(null, `./sandbox.html?build=${readBuild()?.id}`, start)
    : appendFrame('allow-scripts', './sandbox.html', start);
  return {
    port,
    close() {
      port.onmessage = null;
      port.close();
      element.remove();
    },
  };
}

function appendFrame(sandbox: string | null, src: string, onLoad: () => void): HTMLIFrameElement {
  const element = document.createElement('iframe');
  if (sandbox !== null) element.setAttribute('sandbox', sandbox);
  element.hidden = true;
  element.src = src;
  element.addEventListener('load', onLoad, { once: true });
  document.body.append(element);
  return element;
}

function hasOfflineCopy(): boolean {
  try {
    return isOwnWorker(navigator.serviceWorker.controller, new URL('.', location.href).href);
  } catch {
    return false; // The origin is insecure, or its storage is blocked.
  }
}
