/** Hook for the two compared runs. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { current } from '../../session/current.ts';
import { getRunPair, type RunPair } from '../../session/compare/pair.ts';
import { player } from '../../session/player.ts';

/** Returns null while the other run is computed. */
export function usePair(run: OpenRecording): RunPair | null {
  const against = useStore(current, (state) => state.against);
  const under = useStore(player, (state) => state.under);
  return useMemo(() => getRunPair({ run, against }, { under }), [run, against, under]);
}
