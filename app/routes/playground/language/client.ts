/** The page's side of the language service. TypeScript is large, so it is fetched on request. */
import type { LanguageAnswers, LanguageRequest } from './service.ts';
import { trackWork } from '../../../ui/page/loads.ts';
import { createStore, onReset } from '../../../ui/page/state.ts';

export type LanguageStatus = 'off' | 'loading' | 'ready' | 'failed';

export const languageStatus = createStore<LanguageStatus>(() => 'off');

/** Starts the worker unless it is running. After a failed download, this tries again. */
export function startLanguageService(): void {
  if (languageStatus.getState() !== 'ready') languageStatus.setState('loading');
  if (worker) return;
  worker = new Worker(new URL('./typescript.ts', import.meta.url), { type: 'module' });
  worker.addEventListener('message', ({ data: { id, value } }: MessageEvent<LanguageReply>) => {
    if (waiting.has(id)) languageStatus.setState('ready');
    waiting.get(id)?.(value);
    waiting.delete(id);
  });
  worker.addEventListener('error', (event) => {
    event.preventDefault();
    worker?.terminate();
    worker = null;
    languageStatus.setState('failed');
    abandonRequests();
  });
}

function abandonRequests(): void {
  for (const resolve of waiting.values()) resolve(null);
  waiting.clear();
}

/** Resolves to null if the service is not running, or cannot analyse the text. */
export function askLanguageService<Method extends keyof LanguageAnswers>(
  method: Method,
  request: LanguageRequest,
): Promise<LanguageAnswers[Method] | null> {
  const answer = new Promise<LanguageAnswers[Method] | null>((resolve) => {
    if (!worker || languageStatus.getState() === 'off') return resolve(null);
    const id = ++lastId;
    // The reply with this id answers this method.
    waiting.set(id, (value) => resolve(value as LanguageAnswers[Method] | null));
    worker.postMessage({ id, method, request } satisfies LanguageMessage);
  });
  return trackWork(answer);
}

export interface LanguageMessage {
  readonly id: number;
  readonly method: keyof LanguageAnswers;
  readonly request: LanguageRequest;
}

export interface LanguageReply {
  readonly id: number;
  readonly value: unknown;
}

let worker: Worker | null = null;
let lastId = 0;
const waiting = new Map<number, (value: unknown) => void>();
onReset(abandonRequests);
