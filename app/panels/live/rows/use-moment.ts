/** The live run for the panels that need not follow every frame of the topology. */
import { useState, useSyncExternalStore } from 'react';
import type { LiveView } from '../../../../sim-core/run/live/view.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { live } from '../../../session/live/live.ts';
import { hasTasks } from '../../../session/live/requests.ts';
import { player } from '../../../session/player.ts';

interface Moment {
  readonly run: OpenRecording | null;
  readonly view: LiveView | null;
  readonly at: number;
}

/** A frame that receives a view is expensive, so a panel waits this many milliseconds more. */
const PATIENCE = 36;
/** The milliseconds after a view that count as its frame. */
const FRAME = 12;

/**
 * @param interval while the run plays, the least number of milliseconds between two changes
 * @param hasPlayhead false if only a new view is a change
 */
export function useMoment(interval: number, hasPlayhead: boolean): Moment {
  const [{ subscribe, read }] = useState(() => createMomentStore(interval, hasPlayhead));
  return useSyncExternalStore(subscribe, read);
}

function createMomentStore(interval: number, hasPlayhead: boolean) {
  const readNow = (): Moment => {
    const { run, view } = live.getState();
    return { run, view, at: hasPlayhead ? player.getState().at : 0 };
  };
  let [moment, shown] = [readNow(), 0];
  let [latest, received] = [moment.run, 0];
  const subscribe = (changed: () => void) => {
    const update = (): void => {
      const [next, now] = [readNow(), performance.now()];
      if (next.run !== latest) [latest, received] = [next.run, now];
      if (next.run === moment.run && next.at === moment.at) return;
      const isBusy = hasTasks() || now - received < FRAME;
      const isSoon = now - shown < interval + (isBusy ? PATIENCE : 0);
      // A new view sets the playhead and then the run, and both must count.
      const isSameView = hasPlayhead && next.at === moment.at;
      if (isSoon && !isSameView && player.getState().playing) return;
      [moment, shown] = [next, now];
      changed();
    };
    const stops = [live.subscribe(update), player.subscribe(update)];
    update();
    return () => stops.forEach((stop) => stop());
  };
  return { subscribe, read: () => moment };
}
