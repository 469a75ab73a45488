/** What the live screen shows. A small or magnified screen leaves parts out, and More has them. */
import { isLiveId } from '../../../sim-core/lesson/live.ts';
import { hasStatechart } from '../../model/run/diagram-settings.ts';
import { countLogs } from '../../model/trace-index/logs/log-parts.ts';
import type { LiveState } from '../../session/live/live.ts';
import { findStoredData } from '../../session/tabs.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { createStore } from '../../ui/page/state.ts';
import type { Size } from '../../ui/page/use-size.ts';

export type ScreenMode = 'page' | 'present' | 'embed';

/**
 * `full` has the cluster, the timeline and the state side by side, and `tall` has the cluster above
 * the other two. `pair` has the cluster beside one of them, and `phone` stacks what it has.
 */
type ScreenLayout = 'full' | 'tall' | 'pair' | 'phone';

export interface ScreenProps {
  readonly mode: ScreenMode;
  readonly layout: ScreenLayout;
}

export function chooseLayout(mode: ScreenMode, { width, height }: Size): ScreenLayout {
  if (width < 640) return 'phone';
  if (mode !== 'page') return 'pair';
  if (height > width) return 'tall';
  return width < 1080 ? 'pair' : 'full';
}

interface ScreenChoices {
  /** True if a pair has the picture that its system does not start with. */
  readonly isSwapped: boolean;
  /** True if the timeline folds no message. */
  readonly showsAll: boolean;
  readonly dialog: 'help' | 'share' | 'state' | null;
}

export const screen = createStore<ScreenChoices>(() => ({
  isSwapped: false,
  showsAll: false,
  dialog: null,
}));

/**
 * `calls` is a live system whose cluster is one column, and whose timeline tells the most.
 * `threads` is a single process.
 */
type Subject = 'logs' | 'ring' | 'calls' | 'threads' | 'other';

const subjects = new WeakMap<object, Subject>();

export function findSubject({ run, setup }: LiveState): Subject {
  if (!run || !setup) return 'other';
  return memoize(subjects, setup, () => {
    if (findStoredData(run.trace)?.shape === 'ring') return 'ring';
    if (countLogs(run.trace) > 0) return 'logs';
    if (run.trace.nodes.length === 1) return 'threads';
    return isLiveId(setup.lesson.id) ? 'calls' : 'other';
  });
}

/** Returns the picture that a pair has beside the cluster. */
export function choosePicture(subject: Subject, isSwapped: boolean): 'state' | 'timeline' {
  const startsWithState = subject === 'logs' || subject === 'ring';
  return startsWithState === isSwapped ? 'timeline' : 'state';
}

/**
 * Returns the lane whose statechart is shown, or -1. A screen with room opens on a user's machine.
 */
export function chooseChart({ run }: LiveState, chosen: number | null, hasRoom: boolean): number {
  if (!run) return -1;
  if (chosen !== null) return hasStatechart(run, chosen) ? chosen : -1;
  if (!hasRoom || !run.trace.data.guide?.words?.isLiteral) return -1;
  return run.trace.nodes.findIndex((_, lane) => hasStatechart(run, lane));
}
