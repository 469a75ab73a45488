/** Entry point of the language service's worker. */
import type { LanguageMessage, LanguageReply } from './client.ts';
import { answer } from './service.ts';

addEventListener('message', ({ data: { id, method, request } }: MessageEvent<LanguageMessage>) => {
  answer(method, request).then(
    (value) => postMessage({ id, value } satisfies LanguageReply),
    () => postMessage({ id, value: null } satisfies LanguageReply),
  );
});
