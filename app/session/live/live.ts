/**
 * Live store: the run on the live screen. The playhead is `player.at`, as in the lab. This file is
 * in the first load; `controls.ts` changes the store, and loads with the screen.
 */
import type { Micros } from '../../../sim-core/base/time.ts';
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';
import { isLiveId } from '../../../sim-core/lesson/live.ts';
import type { LiveSetup, LiveView } from '../../../sim-core/run/live/view.ts';
import { writeRunLink, type LinkView } from '../../../sim-core/spec/link.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { theme } from '../../ui/controls/theme.ts';
import { createStore } from '../../ui/page/state.ts';
import { current } from '../current.ts';
import { player } from '../player.ts';
import { presenting } from '../presenting.ts';
import { LAB_STAGE } from '../../model/run/stage.ts';

export interface LiveState {
  /** The whole run so far. It is null, like the next three, unless the live screen is open. */
  readonly spec: RunSpec | null;
  readonly setup: LiveSetup | null;
  readonly view: LiveView | null;
  /** The view's window. Its messages in flight have `due`. */
  readonly run: OpenRecording | null;
  /** The user's choice. It stays true while `holds` stop the clock. */
  readonly isPlaying: boolean;
  /** True while an action or a control waits for the worker. */
  readonly isComputing: boolean;
  readonly speed: number;
  /** Number of open menus and drags that stop the clock. */
  readonly holds: number;
  /** A time at which the clock pauses, such as the next step of a suggestion. */
  readonly stopsAt: Micros | null;
  /** The systems that the user can switch between. */
  readonly systems: readonly LessonCard[];
  /** The limit that refused the last action, or null. */
  readonly refusal: string | null;
  /** Newest last. */
  readonly undo: readonly LiveSnapshot[];
  /** The next one to redo is last. */
  readonly redo: readonly LiveSnapshot[];
}

export interface LiveSnapshot {
  readonly spec: RunSpec;
  /** The playhead. It is before the spec's end if the user was looking back. */
  readonly at: Micros;
}

export const NO_LIVE_RUN = {
  spec: null,
  setup: null,
  view: null,
  run: null,
  isPlaying: false,
  refusal: null,
  undo: [],
  redo: [],
} as const;

export const live = createStore<LiveState>(() => ({
  ...NO_LIVE_RUN,
  isComputing: false,
  speed: 1,
  holds: 0,
  stopsAt: null,
  systems: [],
}));

/**
 * Returns the run up to the playhead or beyond it, or null if none is open. The playhead may be
 * after the worker's end, because nothing happens in between.
 */
export function getLiveSnapshot(): LiveSnapshot | null {
  const { spec } = live.getState();
  if (!spec) return null;
  const at = Math.floor(player.getState().at);
  return { spec: at > (spec.ends ?? 0) ? { ...spec, ends: at, open: true } : spec, at };
}

/** Returns the fields that restore the screen. Only these keep `opensLive` true by themselves. */
export function getLiveFields(): LinkView {
  const snapshot = getLiveSnapshot();
  const { speed } = live.getState();
  const { fixed } = theme.getState();
  return {
    ...(snapshot && !isLiveId(snapshot.spec.scenario) && { screen: 'live' }),
    ...(snapshot && snapshot.at !== snapshot.spec.ends && { time: snapshot.at }),
    ...(speed !== 1 && { speed }),
    ...(current.getState().embed && { embed: true, ...(fixed && { theme: fixed }) }),
    ...(presenting.getState().on && { present: true }),
  };
}

/** Returns the URL fragment of the live run, or null if none is open. */
export function buildLiveHash(fields: LinkView = getLiveFields()): string | null {
  const snapshot = getLiveSnapshot();
  const { view } = live.getState();
  if (!snapshot || !view) return null;
  return writeRunLink({ spec: snapshot.spec, fingerprint: view.fingerprint }, withStage(fields));
}

/** A lesson for students stays one, so that no link of the screen opens the editor. */
export function withStage(fields: LinkView): LinkView {
  return current.getState().forStudents ? { ...fields, stage: LAB_STAGE } : fields;
}
