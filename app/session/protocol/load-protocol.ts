/** Loads a protocol into the sandbox. No code runs unless `loadProtocol` was given it. */
import { toProblem, type Problem, type Result } from '../../../sim-core/base/result.ts';
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import { PROTOCOL_ID, upgradeCode } from '../../../sim-core/spec/protocol-link.ts';
import { hasSpec, type OpenRun } from '../../model/run/open-run.ts';
import { closeSpareFrame, loadEngine, prepareSpareFrame } from '../../worker/sandbox/frame.ts';
import { Sandbox, type EngineKind } from '../../worker/sandbox/sandbox.ts';
import { registerSandbox } from '../../worker/start-worker.ts';
import { closeIdleSandboxes, requestLesson, type PendingRequest } from '../client.ts';
import { current, type SessionState } from '../current.ts';
import { live } from '../live/live.ts';
import { forgetCode, forgetSuspendedCode, rememberCode } from './consent.ts';
import { suspendCode, trackBusySandbox } from './consent.ts';
import { NO_PROTOCOL, protocolStore } from '../protocol-store.ts';
import { onReset } from '../../ui/page/state.ts';

/** The code that may run, and its engine. A key has today's mark, and stands for the old too. */
const engines = new Map<string, EngineKind>();
onReset(() => {
  engines.clear();
  closeIdleSandboxes();
});

registerSandbox(
  (code) =>
    new Sandbox({
      code,
      engine: engines.get(upgradeCode(code)) ?? null,
      onBusy: trackBusySandbox,
      onFailure: () => forgetCode(code),
    }),
);

current.subscribe((now, before) => {
  if (showsProtocol(before) && !showsProtocol(now)) closeProtocol();
});
live.subscribe((_, before) => {
  if (before.spec?.code !== undefined && !showsProtocol(current.getState())) closeProtocol();
});

function closeProtocol(): void {
  protocolStore.setState(NO_PROTOCOL);
  closeIdleSandboxes();
  closeSpareFrame();
}

function showsProtocol(state: SessionState): boolean {
  if (state.place === 'live') return live.getState().spec?.code !== undefined;
  return state.place === 'playground' || getProtocolRun(state) !== null;
}

/** Returns the run on the screen, if it is that of a user's protocol. */
export function getProtocolRun({ run, place } = current.getState()): OpenRun | null {
  const isShown = run !== null && (place === 'lab' || place === 'explore');
  return isShown && hasSpec(run) && run.spec.code !== undefined ? run : null;
}

/** Resolves to null if the visit is abandoned. */
export async function loadProtocol(
  code: string,
  engine: EngineKind,
  visit: AbortSignal,
): Promise<Result<Lesson> | null> {
  await loadEngine();
  if (visit.aborted) return null;
  if (engine === 'confirmed') suspendCode(code, visit);
  // A sandbox keeps the engine that it started with.
  if ((engines.get(upgradeCode(code)) ?? engine) !== engine) closeIdleSandboxes();
  engines.set(upgradeCode(code), engine);
  return awaitAnswer(requestLesson(PROTOCOL_ID, code), visit);
}

/** Resolves to null, and cancels the request, if the visit is abandoned. */
export function awaitAnswer<T>(
  request: PendingRequest<T>,
  visit: AbortSignal,
): Promise<Result<T> | null> {
  return new Promise((resolve, reject) => {
    request.answer.then((answer) => resolve(visit.aborted ? null : answer), reject);
    visit.addEventListener('abort', () => {
      request.stop();
      resolve(null);
    });
  });
}

/** Records that confirmed code has given a run. */
export function markRunning(code: string): void {
  rememberCode(code);
  protocolStore.setState({ status: 'running', error: null });
  closeIdleSandboxes(code);
  prepareSpareFrame();
}

export function markFailed(error: string | Problem): void {
  forgetSuspendedCode();
  protocolStore.setState({ status: 'failed', error: toProblem(error) });
  closeIdleSandboxes(getProtocolRun()?.spec.code);
  prepareSpareFrame();
}
