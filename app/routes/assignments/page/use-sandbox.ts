/** Loads and runs an assignment's code in QuickJS, so that a link needs no confirmation. */
import { useEffect, useState } from 'react';
import { err, ok, type Problem, type Result } from '../../../../sim-core/base/result.ts';
import type { Lesson } from '../../../../sim-core/lesson/lesson.ts';
import { findPackingError, packCode } from '../../../../sim-core/spec/protocol-code.ts';
import { reportPageError } from '../../../ui/failures/page-error.ts';
import { trackPending } from '../../../ui/page/loads.ts';
import { openRun, type OpenRun } from '../../../model/run/open-run.ts';
import { closeIdleSandboxes, requestRun } from '../../../session/client.ts';
import { awaitAnswer, loadProtocol } from '../../../session/protocol/load-protocol.ts';

/** Returns null while the code loads. */
export function useLesson(code: string): Result<Lesson> | null {
  const [lesson, setLesson] = useState<Result<Lesson> | null>(null);
  useEffect(
    () => startWork(0, (signal) => loadProtocol(code, 'isolated', signal), setLesson),
    [code],
  );
  return lesson;
}

export interface OwnRun {
  /** The last run, which may be of an earlier text. */
  readonly run: OpenRun | null;
  /** The last text that has run or failed, and why it has failed. */
  readonly source: string | null;
  readonly error: Problem | null;
}

/** In milliseconds. */
const TYPING_PAUSE = 400;

/** @param seed null for the protocol's own */
export function useOwnRun(source: string, seed: number | null): OwnRun {
  const [own, setOwn] = useState<OwnRun>({ run: null, source: null, error: null });
  const [first] = useState(source);
  useEffect(() => {
    const show = (result: Result<OpenRun>): void => {
      setOwn(({ run }) => ({
        source,
        run: result.ok ? result.value : run,
        error: result.ok ? null : result,
      }));
    };
    const delay = source === first ? 0 : TYPING_PAUSE;
    return startWork(delay, (signal) => runIsolated(source, seed, signal), show);
  }, [source, seed, first]);
  return own;
}

async function runIsolated(
  source: string,
  seed: number | null,
  signal: AbortSignal,
): Promise<Result<OpenRun> | null> {
  const sizeError = findPackingError(source);
  if (sizeError !== null) return err(sizeError);
  const code = packCode(source);
  closeIdleSandboxes(code);
  const lesson = await loadProtocol(code, 'isolated', signal);
  if (!lesson?.ok) return lesson;
  const { id: scenario, variants, seed: usual } = lesson.value;
  // A lesson's first variant has its bug, whatever the student writes.
  const variant = lesson.value.defaultVariant ?? variants[0]?.id ?? '';
  const spec = { scenario, code, variant, seed: seed ?? usual, parameters: {}, interventions: [] };
  const payload = await awaitAnswer(requestRun(spec), signal);
  return payload?.ok ? ok(openRun(payload.value)) : payload;
}

/** The page is not idle until the work ends. Returns a function that abandons it. */
function startWork<Value>(
  delay: number,
  work: (signal: AbortSignal) => Promise<Result<Value> | null>,
  onResult: (result: Result<Value>) => void,
): () => void {
  const controller = new AbortController();
  const release = trackPending();
  const finish = (result: Result<Value> | null): void => {
    if (result && !controller.signal.aborted) onResult(result);
  };
  const start = () => void work(controller.signal).then(finish, reportPageError).finally(release);
  const timer = setTimeout(start, delay);
  return () => {
    clearTimeout(timer);
    controller.abort();
    release();
  };
}
