/** Controls of the live run: actions, playback, rewind and undo. They take effect in order. */
import { count } from '../../../sim-core/base/text/format.ts';
import { ok, type Result } from '../../../sim-core/base/result.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import type { LiveAction } from '../../../sim-core/run/live/actions.ts';
import { rewindSpec, toFinishRequest } from '../../../sim-core/run/live/view.ts';
import type { LiveRequest, LiveView } from '../../../sim-core/run/live/view.ts';
import { withoutEdits, type RunSpec } from '../../../sim-core/spec/spec.ts';
import type { EventKind } from '../../../sim-core/trace/event.ts';
import { openTrace, type Trace } from '../../../sim-core/trace/trace.ts';
import { isShown } from '../../model/axis/steps.ts';
import { onReset } from '../../ui/page/state.ts';
import { replaceAddress } from '../address.ts';
import { toFullUrl } from '../build-link.ts';
import { addNotices, current } from '../current.ts';
import { player } from '../player.ts';
import { notifyNavigated } from '../visit.ts';
import { storeUndoHistory, type UndoHistory } from './left-runs.ts';
import { buildLiveHash, getLiveSnapshot, live, type LiveSnapshot } from './live.ts';
import { CLOSED, enqueue, fetchView, moveTo, replaceRun, showView, toRequest } from './requests.ts';
import { isLiveId } from '../../../sim-core/lesson/live.ts';

/** Acts at the playhead, as one step of Undo. An error is a hint, and changes nothing. */
export function perform(...actions: readonly (LiveAction | string)[]): Promise<Result<LiveView>> {
  return withRun(async (now) => {
    const before = live.getState().isPlaying ? roundPlayhead(now) : now;
    const spec = before.at < (before.spec.ends ?? 0) ? rewindSpec(before.spec, before.at) : null;
    const request = { spec: spec ?? before.spec, actions };
    const dropped = before.spec.interventions.length - request.spec.interventions.length;
    if (dropped > 0) replaceAddress();
    const view = await fetchView(request);
    if (!view.ok) {
      if (view.code === 'live-limit') live.setState({ isPlaying: false, refusal: view.error });
      return view;
    }
    showView(request, view.value);
    record(before);
    if (dropped > 0) {
      current.setState(addNotices([describeDropped(dropped)]));
      // The old run keeps its entry in the browser's history.
      notifyNavigated();
    }
    return view;
  });
}

export function playLive(): void {
  const { view, spec } = live.getState();
  if (!view || !spec || (view.limit !== null && view.at === view.ends)) return;
  const isFinished = !spec.open && view.at === view.ends;
  if (!isFinished) return live.setState({ isPlaying: true });
  void control(async (now) => {
    const reopened = await moveTo({ spec: { ...now.spec, open: true } });
    live.setState({ isPlaying: reopened.ok });
    return reopened;
  });
}

/** Resolves when the view, the spec and the URL have caught up with the playhead. */
export async function pauseLive(): Promise<void> {
  const { isPlaying } = live.getState();
  live.setState({ isPlaying: false });
  await control(async (now) => (isPlaying ? moveTo(toRequest(roundPlayhead(now))) : ok(null)));
}

/** Stops the clock until the returned function is called. */
export function holdLive(): () => void {
  let isReleased = false;
  live.setState(({ holds }) => ({ holds: holds + 1 }));
  return () => {
    if (!isReleased) live.setState(({ holds }) => ({ holds: Math.max(0, holds - 1) }));
    isReleased = true;
  };
}

let wanted: Micros | null = null;
onReset(() => (wanted = null));

/** Pauses, and shows a time of the run so far. Of the calls during a drag, the latest counts. */
export async function seekLive(at: Micros): Promise<void> {
  live.setState({ isPlaying: false });
  wanted = at;
  await control(async ({ spec }) => {
    const time = wanted;
    wanted = null;
    if (time === null) return ok(null);
    return moveTo(toRequest({ spec, at: Math.max(0, Math.min(Math.round(time), spec.ends ?? 0)) }));
  });
}

/** Pauses, and goes forward to a time unless the playhead has passed it. */
export async function skipLive(to: Micros): Promise<void> {
  live.setState({ isPlaying: false });
  await control(({ spec, at }) => moveTo(toRequest({ spec, at: Math.max(at, to) })));
}

/** Pauses, and goes to the next caption, or to `until` if that comes first. */
export async function skipToNextCaption(until: Micros = Infinity): Promise<void> {
  live.setState({ isPlaying: false });
  await control(async (now) => {
    const request: LiveRequest = { ...toRequest(now), toNextCaption: true };
    if (until === Infinity) return moveTo(request);
    const next = await fetchView(request);
    if (!next.ok) return next;
    const at = Math.max(now.at, Math.min(until, next.value.at));
    return moveTo(toRequest({ spec: now.spec, at }));
  });
}

/** Pauses, and looks back at the previous caption. */
export async function rewindToCaption(): Promise<void> {
  live.setState({ isPlaying: false });
  await control(({ spec, at }) => {
    const earlier = live.getState().view?.narration.history.findLast((one) => one.at < at);
    return moveTo(toRequest({ spec, at: earlier?.at ?? 0 }));
  });
}

/** A step gives up after this many instants at which nothing can be seen. */
const MAX_SILENT_INSTANTS = 200;

/** Pauses, and goes to the next time at which something can be seen to happen. */
export async function stepLive(): Promise<void> {
  live.setState({ isPlaying: false });
  await control(async ({ spec, at }) => {
    let { view } = live.getState();
    let request: LiveRequest | null = null;
    const end = spec.open && view?.limit === null ? Infinity : (spec.ends ?? 0);
    for (let tries = 0; view?.nextAt && view.at < end && tries < MAX_SILENT_INSTANTS; tries++) {
      request = toRequest({ spec, at: Math.min(end, view.nextAt) });
      const next = await fetchView(request);
      if (!next.ok) return next;
      view = next.value;
      if (findVisibleTime(openTrace(view.trace), Infinity) > at) break;
    }
    if (request && view) showView(request, view);
    else if (end === Infinity) current.setState(addNotices([NOTHING_NEXT]));
    return ok(null);
  });
}

const NOTHING_NEXT = 'Nothing more happens until you act.';

/** That notice is about one moment, which the next control may leave. */
function dismissNothingNext(): void {
  const { notices } = current.getState();
  if (notices.includes(NOTHING_NEXT))
    current.setState({ notices: notices.filter((one) => one !== NOTHING_NEXT) });
}

/** Pauses, and looks back at the previous time at which something can be seen to happen. */
export async function stepBackLive(): Promise<void> {
  live.setState({ isPlaying: false });
  await control(async ({ spec, at }) => {
    const { run } = live.getState();
    return moveTo(toRequest({ spec, at: run ? findVisibleTime(run.trace, at) : 0 }));
  });
}

/**
 * Starts a new run of the same system, with the same settings except for `changes`. The old run
 * keeps its entry in the browser's history.
 */
export function restartLive(
  changes: Partial<RunSpec> = {},
  actions?: readonly string[],
): Promise<void> {
  return control(async (now) => {
    replaceAddress();
    const view = await replace(now, {
      spec: { ...withoutEdits(now.spec), ...changes },
      ...(actions && { actions }),
    });
    if (view.ok) notifyNavigated();
    return view;
  });
}

/**
 * Repeats the actions so far in another variant, or with another seed or other features.
 * @param change gets the spec that the earlier controls have left
 */
export function replayLive(
  change: (spec: RunSpec) => Partial<Pick<RunSpec, 'variant' | 'seed' | 'parameters'>>,
): Promise<void> {
  return control((now) => {
    const spec = { ...now.spec, ...change(now.spec) };
    if (spec.open || isLiveId(spec.scenario)) return replace(now, toRequest({ ...now, spec }));
    // The other run of a finished lesson may need longer.
    const times = spec.interventions.map((one) => ('at' in one ? one.at : 0));
    const ends = Math.min(spec.ends ?? 0, Math.max(0, ...times));
    return replace(now, toFinishRequest({ ...spec, ends }));
  });
}

/** Lets the cluster settle and ends the run. */
export async function finishLive(): Promise<void> {
  live.setState({ isPlaying: false });
  await control(async (now) => {
    if (!now.spec.open) return ok(null);
    const view = await moveTo(toFinishRequest(now.spec));
    if (view.ok) record(now);
    return view;
  });
}

/** Returns to the moment before the last change. A run from a link loses its last action. */
export async function undoLive(): Promise<void> {
  await control(async (now) => {
    const { undo, redo } = live.getState();
    const earlier = undo.at(-1) ?? removeLastAction(now.spec);
    return restore(earlier, { undo: undo.slice(0, -1), redo: [...redo, now] });
  });
}

export async function redoLive(): Promise<void> {
  await control(async (now) => {
    const { undo, redo } = live.getState();
    return restore(redo.at(-1), { undo: [...undo, now], redo: redo.slice(0, -1) });
  });
}

/** Returns the full URL of the run and of the screen's view. */
export function getLiveLink(): string {
  return toFullUrl(buildLiveHash() ?? location.hash);
}

/** Runs a task in its turn, and then writes the URL. */
function withRun<T>(task: (now: LiveSnapshot) => Promise<Result<T>>): Promise<Result<T>> {
  return enqueue(async () => {
    const now = getLiveSnapshot();
    if (!now) return CLOSED;
    dismissNothingNext();
    live.setState({ isComputing: true });
    const result = await task(now).finally(() => live.setState({ isComputing: false }));
    replaceAddress();
    return result;
  });
}

/** Runs a task whose caller has no place for a hint. */
async function control(task: (now: LiveSnapshot) => Promise<Result<unknown>>): Promise<void> {
  await withRun(async (now) => {
    const result = await task(now);
    if (!result.ok) current.setState(addNotices([result.error]));
    return result;
  });
}

async function replace(now: LiveSnapshot, request: LiveRequest): Promise<Result<LiveView>> {
  const view = await replaceRun(request);
  if (!view.ok) return view;
  record(now);
  current.setState(addNotices(describeNotApplied(view.value)));
  return view;
}

/** Returns a notice if some of a run's actions had no effect. */
export function describeNotApplied({ notApplied = [] }: LiveView): string[] {
  if (notApplied.length === 0) return [];
  const named = notApplied.slice(0, MAX_NAMED).map(({ sentence }) => sentence);
  return [`${count(notApplied.length, 'action')} had no effect in this run. ${named.join(' ')}`];
}

const MAX_NAMED = 2;

async function restore(snapshot: LiveSnapshot | undefined, history: UndoHistory) {
  if (!snapshot) return ok(null);
  const view = await replaceRun(toRequest(snapshot));
  if (view.ok) setHistory(history);
  return view;
}

function record(before: LiveSnapshot): void {
  setHistory({ undo: [...live.getState().undo, before], redo: [] });
}

/** The notices were about the run before the change, and a problem would freeze the URL. */
function setHistory(history: UndoHistory): void {
  live.setState({ ...history, refusal: null });
  storeUndoHistory(history);
  const { notices, replay, problem } = current.getState();
  if (notices.length > 0 || replay || problem)
    current.setState({ notices: [], replay: null, problem: null });
}

function removeLastAction(spec: RunSpec): LiveSnapshot | undefined {
  const last = spec.interventions.at(-1);
  if (!last) return undefined;
  const end = spec.ends ?? 0;
  const ends = 'at' in last ? Math.max(0, Math.min(end, last.at - 1)) : end;
  const interventions = spec.interventions.slice(0, -1);
  return { spec: { ...spec, interventions, ends, open: true }, at: ends };
}

function describeDropped(actions: number): string {
  const dropped = count(actions, 'later action');
  return `You acted in the past, so the run lost ${dropped}. Undo restores the old run.`;
}

/**
 * Moves the playhead to a whole millisecond, so that a saved test is readable. It stays where it is
 * if the move would pass an event, or would be a visible jump.
 */
function roundPlayhead(now: LiveSnapshot): LiveSnapshot {
  const { view, setup } = live.getState();
  if (!view || !setup) return now;
  const before = now.at - (now.at % 1000);
  const end = now.spec.open && view.limit === null ? Infinity : view.ends;
  const at = [before, before + 1000].find((time) => {
    const isSameView = view.at <= time && time <= end && time < (view.nextAt ?? Infinity);
    return isSameView && Math.abs(time - now.at) <= setup.pace / 4;
  });
  if (at !== undefined) player.setState({ at });
  return getLiveSnapshot() ?? now;
}

function findVisibleTime(trace: Trace, until: number): Micros {
  const event = findVisibleEvent(trace, until);
  return event < 0 ? 0 : trace.at(event);
}

/** Returns the last event before a time that shows in the topology, or -1. */
export function findVisibleEvent(trace: Trace, until: number): number {
  for (let event = trace.lastBefore(until - 1); event >= 0; event--) {
    const kind = trace.kind(event);
    if (isShown(kind, false) && !UNSEEN.includes(kind)) return event;
  }
  return -1;
}

const UNSEEN: readonly EventKind[] = ['fact', 'timerFired'];
