/** The live run for a panel that need not follow every view. */
import { useState, useSyncExternalStore } from 'react';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { live } from '../../../session/live/live.ts';
import { player } from '../../../session/player.ts';

/** While the run plays, the least number of milliseconds between two changes. */
const INTERVAL = 100;

export function useRun(): OpenRecording | null {
  const [{ subscribe, read }] = useState(createRunStore);
  return useSyncExternalStore(subscribe, read);
}

function createRunStore() {
  let { run } = live.getState();
  let shownAt = 0;
  const subscribe = (changed: () => void) => {
    const update = (): void => {
      const next = live.getState().run;
      const now = performance.now();
      if (next === run || (player.getState().playing && now - shownAt < INTERVAL)) return;
      run = next;
      shownAt = now;
      changed();
    };
    const stops = [live.subscribe(update), player.subscribe(update)];
    update();
    return () => stops.forEach((stop) => stop());
  };
  return { subscribe, read: () => run };
}
