/** Waiting for a test's condition, in simulated time. */
import { formatTime, type Micros } from '../../../sim-core/base/time.ts';
import { InputError } from '../../input-error.ts';
import { VacantAliasError } from './names.ts';
import type { TestRun } from './test-run.ts';

/** A message can come and go between two polls, so a condition on messages sees every event. */
export function advanceUntil(
  run: TestRun,
  condition: () => boolean,
  { within, every }: { readonly within: Micros; readonly every: Micros },
): void {
  if (typeof condition !== 'function')
    throw new InputError('A condition should be a function. Put “() =>” in front of it.');
  if (every === 0) throw new InputError('“every” should be longer than zero.');
  const deadline = run.getNow() + within;
  run.hasListedMessages = false;
  for (;;) {
    const result = evaluate(condition);
    if (result === true) return;
    if (run.getNow() >= deadline) {
      const reason = result ? ` ${result.message}` : '';
      throw new Error(`The condition was still false at ${formatTime(deadline)}.${reason}`);
    }
    const next = Math.min(run.getNow() + every, deadline);
    if (run.hasListedMessages) run.advanceToEvent(next);
    else run.advanceTo(next);
  }
}

function evaluate(condition: () => unknown): boolean | VacantAliasError {
  try {
    const isMet = condition();
    if (typeof isMet === 'boolean') return isMet;
    if (isMet instanceof Promise) {
      // Its own error would only repeat this one, after the test has ended.
      isMet.catch(() => undefined);
      throw new InputError('A condition should return true or false at once. Remove “async”.');
    }
    throw new InputError(
      'A condition should return true or false. Write a comparison, such as “list.length > 0”.',
    );
  } catch (error) {
    if (error instanceof VacantAliasError) return error;
    throw error;
  }
}
