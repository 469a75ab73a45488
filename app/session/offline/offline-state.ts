/** State of the offline copy. `saved-copy.ts` manages it, and loads on demand. */
import { createStore } from '../../ui/page/state.ts';
import type { DownloadFailure } from '../../worker/offline/messages.ts';

export type OfflineFailure = DownloadFailure | 'insecure' | 'development' | 'refused' | 'deleted';

export interface OfflineState {
  /** The saved build, or null. */
  readonly saved: string | null;
  /** The fraction that has been downloaded, or null without a download. */
  readonly progress: number | null;
  readonly failure: OfflineFailure | null;
  /** True if the saved build is later than this tab's. */
  readonly hasUpdate: boolean;
  /** True if the user has closed the notice about the update. */
  readonly isDismissed: boolean;
  /** True if the browser has promised to keep the copy. */
  readonly isPersistent: boolean;
}

export const offline = createStore<OfflineState>(() => ({
  saved: null,
  progress: null,
  failure: null,
  hasUpdate: false,
  isDismissed: false,
  isPersistent: false,
}));
