/** Grades a source in a worker of its own, which ends when the request changes. */
import { useEffect, useState } from 'react';
import { trackPending } from '../../../ui/page/loads.ts';
import type { Grading, GradingRequest } from '../../../worker/assignment-messages.ts';

const STARTING: Grading = { status: 'working', text: 'Loading the grader' };
const NOT_LOADED: Grading = { status: 'error', text: 'Check the connection, and try again.' };

export function useGrading(request: GradingRequest | null): Grading | null {
  const [latest, setLatest] = useState<{ request: GradingRequest; grading: Grading } | null>(null);
  useEffect(() => {
    if (!request) return undefined;
    const worker = new Worker(new URL('../../../worker/assignment-worker.ts', import.meta.url), {
      type: 'module',
    });
    const update = (grading: Grading): void => {
      if (grading.status !== 'working') worker.terminate();
      setLatest({ request, grading });
    };
    worker.addEventListener('message', ({ data }: MessageEvent<Grading>) => update(data));
    worker.addEventListener('error', () => update(NOT_LOADED));
    worker.postMessage(request);
    return () => worker.terminate();
  }, [request]);
  const shown = request && (latest?.request === request ? latest.grading : STARTING);
  const isWorking = shown?.status === 'working';
  useEffect(() => (isWorking ? trackPending() : undefined), [isWorking]);
  return shown;
}
