/** Test helpers that watch a live system's timeline, frame by frame. */
import { kvs } from '../../../../../scenarios/kvs/live/system.ts';
import { raft } from '../../../../../scenarios/raft/live/system.ts';
import { ring } from '../../../../../scenarios/ring/live/system.ts';
import { rpc } from '../../../../../scenarios/rpc/live/system.ts';
import { store } from '../../../../../scenarios/store/live/system.ts';
import { toScenario } from '../../../../../scenarios/shared/live/system.ts';
import { startLive, unwrap } from '../../../../../scenarios/shared/live/testing/play.ts';
import type { LivePlayer } from '../../../../../sim-core/run/live/player.ts';
import type { LiveView } from '../../../../../sim-core/run/live/view.ts';
import type { RunSpec } from '../../../../../sim-core/spec/spec.ts';
import { WINDOW_SECONDS } from '../../../../model/axis/window.ts';
import { openView, type ShownView } from '../../../../session/live/open-view.ts';
import { computeFrame, type Frame } from '../motion.ts';
import type { LiveScene } from '../scene.ts';

export const SYSTEMS = { raft, store, kvs, rpc, ring };

const SIZE = { width: 622, height: 583 };
const FRAMES_PER_SECOND = 30;

/** @param script console lines, and waits in simulated milliseconds */
export function play(
  id: keyof typeof SYSTEMS,
  script: readonly (string | number)[],
  spec: Partial<RunSpec> = {},
): LivePlayer {
  const player = startLive(toScenario(SYSTEMS[id]), spec);
  for (const step of script)
    unwrap(typeof step === 'string' ? player.act(step) : player.advance(1000 * step));
  return player;
}

/** Returns the scene that a link to the view opens. */
export function look(
  player: LivePlayer,
  view: LiveView = player.view,
  showsAll = false,
): LiveScene {
  const run = openView(view, player, null);
  return computeFrame({ run, at: view.at, size: SIZE, showsAll, isPlaying: false, now: null }, null)
    .scene;
}

/** Replays a run at normal speed. Like the clock, it asks for a view only at the next event. */
export function* watch(
  player: LivePlayer,
  from = player.setup.starts,
  showsAll = false,
): Iterable<Frame> {
  const { pace } = player.setup;
  let shown: ShownView | null = null;
  let frame: Frame | null = null;
  for (let at = from; at <= player.view.ends; at += pace / FRAMES_PER_SECOND) {
    if (!shown || at >= (shown.view.nextAt ?? Infinity)) {
      const view = unwrap(player.look(at, WINDOW_SECONDS * pace));
      shown = { view, run: openView(view, player, shown) };
    }
    const now = (1000 * at) / pace;
    frame = computeFrame({ run: shown.run, at, size: SIZE, showsAll, isPlaying: true, now }, frame);
    yield frame;
  }
}
