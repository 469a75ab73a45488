/**
 * Requests of the live screen. One is in flight at a time, and tasks run in the order in which the
 * user gave them. A response becomes the store's view, and moves the playhead.
 */
import { assert } from '../../../sim-core/base/assert.ts';
import { err, type Result } from '../../../sim-core/base/result.ts';
import { applyView } from '../../../sim-core/run/live/view.ts';
import type { LiveRequest, LiveView } from '../../../sim-core/run/live/view.ts';
import { WINDOW_SECONDS } from '../../model/axis/window.ts';
import { reportPageError } from '../../ui/failures/page-error.ts';
import { onReset } from '../../ui/page/state.ts';
import { requestLiveView } from '../client.ts';
import { player } from '../player.ts';
import { live, type LiveSnapshot } from './live.ts';
import { openView } from './open-view.ts';
import { findRunStop } from '../course.ts';

interface Queue {
  last: Promise<unknown>;
  length: number;
  cancel: () => void;
}

const createQueue = (): Queue => ({ last: Promise.resolve(), length: 0, cancel: () => undefined });
let queue = createQueue();
onReset(cancelTasks);

/** Runs a task after all earlier ones. An internal error pauses the run, and is reported. */
export function enqueue<T>(task: () => Promise<Result<T>>): Promise<Result<T>> {
  const own = queue;
  own.length++;
  const run = async (): Promise<Result<T>> => {
    try {
      return own === queue ? await task() : CLOSED;
    } catch (thrown) {
      live.setState({ isPlaying: false });
      reportPageError(thrown);
      return err('Lightcone failed.');
    } finally {
      own.length--;
    }
  };
  const result = own.last.then(run);
  own.last = result;
  return result;
}

/** The result of a task whose run has closed. Callers compare it by identity. */
export const CLOSED = err('No live run is open.');

export function hasTasks(): boolean {
  return queue.length > 0;
}

/** Drops the waiting tasks. The request in flight never settles. */
export function cancelTasks(): void {
  queue.cancel();
  queue = createQueue();
  live.setState({ isComputing: false });
}

export function fetchView(request: LiveRequest): Promise<Result<LiveView>> {
  const hidden = findRunStop(request.spec)?.hide ?? [];
  const pending = requestLiveView({ span: { seconds: WINDOW_SECONDS }, ...request }, hidden);
  queue.cancel = pending.stop;
  return pending.answer;
}

/** Returns the request for a time, which continues the run if the time is after its end. */
export function toRequest({ spec, at }: LiveSnapshot): LiveRequest {
  const ends = spec.ends ?? 0;
  if (at < ends) return { spec, at };
  return { spec: at > ends ? { ...spec, ends: at, open: true } : spec };
}

/** @param at the playhead, which stays before the view's next event */
export function showView(request: LiveRequest, view: LiveView, at: number = view.at): void {
  const state = live.getState();
  const setup = view.setup ?? state.setup;
  assert(setup !== null, 'the first view of a run has its setup');
  const spec = applyView(request.spec, view);
  const before = !view.setup && state.view && state.run && { view: state.view, run: state.run };
  const run = openView(view, { spec, setup }, before || null);
  const isAtLimit = view.limit !== null && view.at === view.ends;
  const isOver = isAtLimit || (!spec.open && view.at === view.ends);
  const latest = isOver ? view.at : Math.max(view.at, (view.nextAt ?? Infinity) - 1);
  // A selection is an index into the previous window.
  player.setState({ at: Math.min(at, latest), stepped: null, selected: null });
  // Only a run's first view lists its actions that had no effect.
  const notApplied = view.notApplied ?? state.view?.notApplied ?? [];
  live.setState({
    spec,
    setup,
    view: { ...view, notApplied },
    run,
    ...(isOver && { isPlaying: false }),
  });
}

/** Requests a view and shows it. */
export async function moveTo(request: LiveRequest): Promise<Result<LiveView>> {
  const view = await fetchView(request);
  if (view.ok) showView(request, view.value);
  return view;
}

/** Shows a run that does not continue the present one. */
export function replaceRun(request: LiveRequest): Promise<Result<LiveView>> {
  return moveTo({ ...request, needsSetup: true });
}
