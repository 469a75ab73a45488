/**
 * The code that this user has typed or confirmed, and that a link may therefore start without a
 * click. Code counts only once it has given a run, so code that hangs or crashes the tab does not
 * restart by itself. The code itself is stored, because a short hash could be matched on purpose.
 */
import { upgradeCode } from '../../../sim-core/spec/protocol-link.ts';
import { StoredValue } from '../../ui/page/storage.ts';
import { createTabFlag } from '../../ui/page/tab-storage.ts';
import { onReset } from '../../ui/page/state.ts';

/** The oldest code is forgotten when the total length exceeds this. */
const MAX_STORED_LENGTH = 200_000;

/** Newest first. */
const confirmed = new StoredValue<readonly string[]>({
  key: 'lightcone.confirmed-code',
  empty: () => [],
  parse: (text) => text.split(' '),
  serialise: (codes) => codes.join(' '),
});

/** Set while a sandbox works. If it is set when the page loads, the tab has crashed. */
const busyFlag = createTabFlag('lightcone.sandbox-busy');
let hasCrashed = busyFlag.isSet();
onReset(() => (hasCrashed = false));
let busySandboxes = 0;
/** Confirmed code that is loading, and has not failed. */
let suspended: string | null = null;
onReset(() => (suspended = null));

addEventListener('pagehide', () => busyFlag.set(hasCrashed));

export function isConfirmed(code: string): boolean {
  return !hasCrashed && confirmed.getState().some((one) => isSameSource(one, code));
}

/** True until code has run again. */
export function hasTabCrashed(): boolean {
  return hasCrashed;
}

/** Withdraws the consent while the code loads. A user who only moves on gets it back at once. */
export function suspendCode(code: string, visit: AbortSignal): void {
  const wasConfirmed = isConfirmed(code);
  forgetCode(code);
  suspended = wasConfirmed ? code : null;
  visit.addEventListener('abort', () => suspended === code && rememberCode(code));
}

/** Keeps the consent withdrawn, because the load has failed or was stopped. */
export function forgetSuspendedCode(): void {
  suspended = null;
}

export function rememberCode(code: string): void {
  hasCrashed = false;
  if (suspended === code) suspended = null;
  confirmed.update((codes) => {
    let length = 0;
    return [...new Set([code, ...codes])].filter((one) => {
      length += one.length;
      return length <= MAX_STORED_LENGTH;
    });
  });
}

export function forgetCode(code: string): void {
  if (suspended === code) suspended = null;
  confirmed.update((codes) => codes.filter((one) => !isSameSource(one, code)));
}

/** The user confirms a source, whichever rules it runs by. */
function isSameSource(code: string, other: string): boolean {
  return upgradeCode(code) === upgradeCode(other);
}

export function trackBusySandbox(isBusy: boolean): void {
  busySandboxes += isBusy ? 1 : -1;
  busyFlag.set(busySandboxes > 0 || hasCrashed);
}
