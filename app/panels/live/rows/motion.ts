/**
 * The frames of the live timeline. The run and the time decide where the axis and the rows belong.
 * If those places change suddenly, the difference fades away, so nothing jumps.
 */
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { placeRows } from '../../../model/run/row-places.ts';
import type { Size } from '../../../ui/page/use-size.ts';
import { planLiveFigure, type LiveFigure } from './figure.ts';
import type { Pose } from './plot.ts';
import { fitRange } from './range.ts';
import { layOutLiveScene, type LiveScene } from './scene.ts';
import { approachLayout } from './transitions.ts';

export interface FrameInput {
  readonly run: OpenRecording;
  /** The playhead. */
  readonly at: number;
  readonly size: Size;
  readonly showsAll: boolean;
  readonly isPlaying: boolean;
  /** Real time in milliseconds, or null to take new places at once. */
  readonly now: number | null;
}

export interface Frame {
  readonly scene: LiveScene;
  /** The scene once its texts have glided to their places. */
  readonly layout: LiveScene;
  /** True if another frame must follow, even if the run is paused. */
  readonly isMoving: boolean;
  readonly now: number | null;
  readonly at: number;
  readonly pose: Pose;
  /** The pose in which the easing ends. */
  readonly goal: Pose;
  readonly easings: readonly Easing[];
  /** The last scene before a new episode or the removal of a row. It fades out. */
  readonly faded: LiveScene | null;
}

/** A sudden change of the goal. */
interface Easing {
  readonly before: Pose;
  readonly after: Pose;
  readonly since: number;
}

/** In milliseconds. The cluster's nodes and the state's rows take as long. */
const DURATION = 400;
const CUT_WIDTH = 26;
/** The length of an axis that follows the heartbeats, at normal speed. */
const ROLLING_SECONDS = 4;

/** Returns `last` itself if nothing has changed. */
export function computeFrame(input: FrameInput, last: Frame | null): Frame {
  const { run, at, size, isPlaying, now } = input;
  const figure = planLiveFigure(run, input, last?.scene.figure);
  const goal = findGoal(figure, at > figure.episode.until ? null : at, size);
  if (!last || !continues(last, input)) {
    const scene = layOutLiveScene(figure, goal, size);
    return {
      scene,
      layout: scene,
      isMoving: false,
      now,
      at,
      pose: goal,
      goal,
      easings: [],
      faded: null,
    };
  }
  const old = last.scene.figure;
  if (old === figure && !last.isMoving && isSame(goal, last.goal)) return last;
  // The axis cannot glide from a time that the window no longer has.
  const isReplaced = figure.isRolling
    ? !old.isRolling
    : old.episode.starts !== figure.episode.starts;
  const isFar = isReplaced && last.pose.from < figure.episode.starts;
  const expected = findGoal(old, last.goal.cut > 0 ? null : Math.min(at, old.episode.until), size);
  const before = isFar ? { ...goal, rows: last.pose.rows } : expected;
  const easings =
    now === null || isFar ? [] : last.easings.filter(({ since }) => now - since < DURATION);
  if (now !== null && !isSame(before, goal)) easings.push({ before, after: goal, since: now });
  const pose = easings.reduce((sum, easing) => addRest(sum, easing, now ?? 0), goal);
  const isStill = hasSameRows(pose, last.pose);
  const isPinned = !isReplaced && (isStill || now !== null) && isNear(goal, last, easings);
  // A picture at rest is exactly the one that its link opens.
  const isAtRest = easings.length === 0 && (!isPlaying || goal.cut > 0);
  const layout = layOutLiveScene(
    figure,
    pose,
    size,
    isPinned && !isAtRest ? last.layout : undefined,
  );
  const scene =
    isPinned && now !== null
      ? approachLayout(layout, last.scene, now - (last.now ?? now), isAtRest)
      : layout;
  const isMoving = easings.length > 0 || scene !== layout || (isPinned && !isStill);
  // A node that leaves the cluster takes its row and its arrows with it.
  const losesRow = [...last.goal.rows.keys()].some((lane) => !goal.rows.has(lane));
  const faded = (isReplaced || losesRow) && now !== null ? last.scene : last.faded;
  return { scene, layout, isMoving, now, at, pose, goal, easings, faded };
}

/** @param at null once the episode is over */
function findGoal(figure: LiveFigure, at: number | null, size: Size): Pose {
  const { pace, sides, isRolling } = figure;
  const until = at ?? figure.until;
  const from = isRolling ? until - ROLLING_SECONDS * pace : figure.from;
  const range = fitRange({ from, until }, figure);
  const { rows } = placeRows(sides, size.height);
  return { ...range, cut: at === null ? CUT_WIDTH : 0, rows };
}

/** False after a rewind, a change of size or a new run. */
function continues(
  { scene: { plot, figure }, at: before }: Frame,
  { run, size, at }: FrameInput,
): boolean {
  const hasSize = plot.width === size.width && plot.height === size.height;
  return hasSize && figure.traceIndex.trace.nodes === run.trace.nodes && at > before - 1;
}

/** After a skip, the old places of the texts are no better than any others. */
function isNear({ until }: Pose, { goal, scene }: Frame, easings: readonly Easing[]): boolean {
  return easings.length > 0 || until - goal.until < scene.figure.pace;
}

function isSame(a: Pose, b: Pose): boolean {
  return a.from === b.from && a.until === b.until && a.cut === b.cut && hasSameRows(a, b);
}

function hasSameRows(a: Pose, b: Pose): boolean {
  return a.rows.size === b.rows.size && [...a.rows].every(([lane, y]) => b.rows.get(lane) === y);
}

/** Adds the part of a change that is still to be made. */
function addRest(pose: Pose, { before, after, since }: Easing, now: number): Pose {
  const rest = (1 + Math.cos((Math.PI * (now - since)) / DURATION)) / 2;
  const ease = (value: number, from?: number, to?: number): number =>
    from === undefined || to === undefined ? value : value + rest * (from - to);
  const rows = [...pose.rows].map(([lane, y]) => {
    return [lane, ease(y, before.rows.get(lane), after.rows.get(lane))] as const;
  });
  return {
    from: ease(pose.from, before.from, after.from),
    until: ease(pose.until, before.until, after.until),
    cut: ease(pose.cut, before.cut, after.cut),
    rows: new Map(rows),
  };
}
