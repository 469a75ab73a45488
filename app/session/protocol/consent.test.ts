/** Consent while confirmed code loads. */
import { expect, test, vi } from 'vitest';

vi.stubGlobal('addEventListener', () => undefined);
const { forgetCode, forgetSuspendedCode, isConfirmed, rememberCode, suspendCode } =
  await import('./consent.ts');

const CODE = '2.AAAA';

/** Returns whether the code has consent after a load that the user has left. */
function interruptLoad(meanwhile?: () => void): boolean {
  const visit = new AbortController();
  suspendCode(CODE, visit.signal);
  expect(isConfirmed(CODE)).toBe(false);
  meanwhile?.();
  visit.abort();
  return isConfirmed(CODE);
}

test('an interrupted load returns the consent at once', () => {
  rememberCode(CODE);
  expect(interruptLoad()).toBe(true);
});

test('an interrupted load confirms no new code', () => {
  forgetCode(CODE);
  expect(interruptLoad()).toBe(false);
});

test('code that has failed or was stopped needs consent again', () => {
  for (const fail of [forgetSuspendedCode, () => forgetCode(CODE)]) {
    rememberCode(CODE);
    expect(interruptLoad(fail)).toBe(false);
  }
});
