/** Wording of the offline copy's state. */
import type { OfflineFailure, OfflineState } from './offline-state.ts';

const FAILURES: Readonly<Record<OfflineFailure, string>> = {
  network: 'The server could not be reached. Check the connection, and try again.',
  changed:
    'The server’s files do not match this version. If the site is being updated, try again in a ' +
    'few minutes.',
  quota: 'The browser’s storage is full. Free some disk space, and try again.',
  insecure: 'Browsers save only pages from an https:// address or from localhost.',
  development: 'The development server has no build to save. Use “npm start”.',
  refused:
    'The browser does not allow it here. Open the page in an ordinary window, and allow its ' +
    'site data.',
  deleted: 'The browser has deleted the copy’s files. Save it again.',
};

/** @param build this tab's build */
export function describeCopy(state: OfflineState, build: string | undefined): string {
  const { saved, progress, failure, hasUpdate, isPersistent } = state;
  if (progress !== null) return saved === null ? 'Saving …' : 'Saving a new version …';
  if (saved === null) return failure === null ? '' : `Not saved. ${FAILURES[failure]}`;
  if (failure) return `The saved copy works, but its update failed. ${FAILURES[failure]}`;
  if (hasUpdate) return 'Saved for offline use, in a newer version than this tab’s.';
  if (saved !== build) return 'Saved for offline use, in another version than this tab’s.';
  const warning = isPersistent ? '' : ' The browser may delete the copy if space runs low.';
  return `Saved for offline use.${warning}`;
}
