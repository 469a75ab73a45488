/** The live screen's cluster. It fills its cell. */
import { useStore } from 'zustand';
import { live } from '../../../session/live/live.ts';
import { BareTopology } from '../../topology/BareTopology.tsx';

export function LiveCluster() {
  const run = useStore(live, (state) => state.run);
  return run && <BareTopology run={run} />;
}
