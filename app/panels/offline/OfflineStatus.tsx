/** The offline copy's progress, success or failure, beside its button. */
import { useStore } from 'zustand';
import { describeCopy } from '../../session/offline/describe-copy.ts';
import { offline } from '../../session/offline/offline-state.ts';
import { readBuild } from '../../ui/page/site.ts';

export function OfflineStatus() {
  const state = useStore(offline);
  return (
    <>
      {state.progress !== null && <progress aria-label="Download" value={state.progress} />}
      <span data-failed={state.failure ?? undefined}>{describeCopy(state, readBuild()?.id)}</span>
    </>
  );
}
