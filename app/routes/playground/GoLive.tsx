/** The editor's link to the live screen, while its protocol runs. */
import { useStore } from 'zustand';
import { hasSpec } from '../../model/run/open-run.ts';
import { current } from '../../session/current.ts';
import { protocolStore } from '../../session/protocol-store.ts';
import { GoLiveLink } from '../../panels/story/GoLiveLink.tsx';

export function GoLive() {
  const run = useStore(current, (state) => state.run);
  const isRunning = useStore(protocolStore, ({ status }) => status === 'running');
  if (!isRunning || !run || !hasSpec(run) || run.spec.code === undefined) return null;
  return <GoLiveLink run={run} />;
}
