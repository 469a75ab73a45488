/** Loader of the code for the offline copy. Only users who have asked for a copy load it. */
import { load } from '../../ui/page/loads.ts';

/** Loads the messages too, because the server may be gone or updated when they are needed. */
export const loadSavedCopy = load(async () => {
  const [copy] = await Promise.all([
    import('../../session/offline/saved-copy.ts'),
    import('./OfflineStatus.tsx'),
    import('../notices/UpdateNotice.tsx'),
  ]);
  return copy;
});

/** Follows a copy that exists, or that another tab saves later. */
export async function startOffline(): Promise<void> {
  // A tab that is older than the server and the copy cannot load the code, and continues without.
  const follow = (): Promise<void> =>
    loadSavedCopy().then(
      ({ followCopy }) => followCopy(),
      () => {},
    );
  try {
    navigator.serviceWorker.addEventListener('controllerchange', follow, { once: true });
    if (!(await navigator.serviceWorker.getRegistration())) return;
  } catch {
    return; // The origin is insecure or opaque, or its storage is blocked.
  }
  await follow();
}
