/** The worker that reads and grades a class's download. Untrusted code runs only in QuickJS. */
import type { ClassRequest, ClassResponse, StopRequest } from './messages.ts';

// The page may start this worker before it has the files. Grading needs most of this code too.
const recogniser = import('./recognise.ts');
recogniser.catch(respondWithError);

const stopper = new AbortController();

addEventListener('message', ({ data }: MessageEvent<ClassRequest | StopRequest>) => {
  if (data.type === 'stop') stopper.abort();
  else serve(data).then(respond, respondWithError);
});

function respond(response: ClassResponse): void {
  postMessage(response);
}

function respondWithError(error: unknown): void {
  respond({ type: 'error', error: String(error) });
}

async function serve(request: ClassRequest): Promise<ClassResponse> {
  if (request.type === 'grade')
    return (await import('./grade.ts')).grade(request, respond, stopper.signal);
  const { isDownload } = await recogniser;
  return { type: 'recognised', isDownload: await isDownload(request) };
}
