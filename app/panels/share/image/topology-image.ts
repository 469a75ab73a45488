/**
 * Exported image of the topology at the playhead, with the stored state beside it. It uses the
 * panel's layout, scene and painter. The stored state has painters in this folder.
 */
import { withOffset } from './offset.ts';
import { getWindow } from '../../../model/axis/window.ts';
import { line } from '../../../model/canvas/geometry.ts';
import { strokePath } from '../../../model/canvas/brush.ts';
import { listSteps } from '../../../model/figure/steps.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { currentEvent, type Player } from '../../../session/player.ts';
import { formatClock } from '../../../model/text/format-clock.ts';
import type { LiveView } from '../../../../sim-core/run/live/view.ts';
import { formatTime } from '../../../../sim-core/base/time.ts';
import {
  arrangements,
  arrangeNodes,
  planNodes,
  getArrangement,
  getArrangementKey,
} from '../../topology/scene/arrangement.ts';
import { placeLabels } from '../../topology/scene/labels.ts';
import { paintGround, paintTraffic } from '../../topology/scene/paint.ts';
import {
  computeGround,
  computeTraffic,
  createStage,
  getMoment,
} from '../../topology/scene/scene.ts';
import type { Stage } from '../../topology/scene/scene.ts';
import type { StageSize } from '../../topology/scene/layout.ts';
import { layOutCluster } from '../../live/cluster/layout.ts';
import { planCluster, readPresent } from '../../live/cluster/plan.ts';
import { createLiveStage } from '../../live/cluster/stage.ts';
import { layOutLiveTimeline } from '../../live/rows/image.ts';
import { findStepNumber } from '../../live/rows/steps.ts';
import { EDGE, layOutText } from './image-text.ts';
import type { ImageExtras } from './image-extras.ts';
import {
  layOutLegend,
  layOutNotes,
  layOutRun,
  layOutTitle,
  stackParts,
  toImage,
  WIDTHS,
} from './image.ts';
import type { ImageOptions, RunImage } from './image.ts';
import { listLegendItems } from './topology-legend.ts';
import { layOutLogs } from './topology-logs.ts';
import { layOutRing } from './topology-ring.ts';
import { layOutLiveState } from './topology-state.ts';

export interface TopologyOptions extends Pick<
  ImageOptions,
  'width' | 'title' | 'steps' | 'legend'
> {
  /** True to draw the timeline's window below the topology. */
  readonly timeline?: boolean;
}

/** With a title and a legend, the topology fills a 16:9 slide. */
const MIN_HEIGHT = 600;
const SIDE_WIDTH = 520;

/** @param state gives the moment, and the timeline's window and axis */
export function createTopologyImage(
  run: OpenRecording,
  state: Player,
  options: TopologyOptions,
): RunImage {
  const { width } = options;
  const { part, items, event } = layOutTopology(run, state, width);
  const below = { of: 'screen', width, title: false, steps: false, legend: true } as const;
  const window = getWindow(run.trace);
  const time = `at ${window ? formatClock(state.at) : formatTime(Math.floor(state.at))}`;
  const verdicts = run.verdicts.filter(({ code }) => code !== 'pending');
  const decided = window ? { ...run, verdicts } : run;
  const timeline = options.timeline && !window ? layOutRun(run, state, below, null) : null;
  const steps = listSteps(run).filter((step) => !step.isMinor && step.event <= event);
  const legend = [...items, ...(timeline?.legend ?? [])].filter(({ label }, index, all) => {
    return all.findIndex((item) => item.label === label) === index;
  });
  return toImage(`${run.title}, ${time}`, width, [
    ...(options.title ? [layOutTitle(run, listKnownVerdicts(decided, event), width, time)] : []),
    ...(options.title && window ? [layOutCaption(window.view, options)] : []),
    part,
    ...(timeline ? [timeline.figure, timeline.notes] : []),
    ...(options.timeline && window ? [layOutLiveTimeline(run, state.at, width)] : []),
    layOutNotes('', '', options.steps ? steps : [], width),
    layOutLegend(options.legend ? legend : [], width),
  ]);
}

/** The caption has the number of its disc, if the image has the timeline. */
function layOutCaption(view: LiveView, { width, timeline }: TopologyOptions): ImageExtras {
  const { current, intro } = view.narration;
  const { text, reason } = current ?? intro;
  const number = current && timeline ? findStepNumber(view, current) : null;
  const heading = number === null ? text : `${number}. ${text}`;
  return stackParts(
    [layOutText(heading, 'title', width), layOutText(reason, 'sentence', width)],
    EDGE / 2,
  );
}

/** A verdict whose witness is still to come would show the future. */
function listKnownVerdicts({ verdicts }: OpenRecording, event: number) {
  return verdicts.slice(0, 1).filter(({ witness }) => witness.every((one) => one <= event));
}

function layOutTopology(run: OpenRecording, state: Player, width: number) {
  const event = currentEvent(state, run.trace);
  // A narrow image has the stored state below the topology.
  const isWide = width >= WIDTHS.slide;
  const sideWidth = isWide ? SIDE_WIDTH : width;
  const least = { width: isWide ? width - SIDE_WIDTH : width, height: MIN_HEIGHT };
  const hasDial = buildStage(run, least, event).layout.dial !== undefined;
  const sides = getWindow(run.trace)
    ? [layOutLiveState(run, { width: sideWidth, height: MIN_HEIGHT })]
    : [layOutRing(run, event, sideWidth, !hasDial), layOutLogs(run, event, sideWidth)];
  const side = stackParts(sides.filter((one) => one !== null));
  const isBeside = isWide && side.height > 0;
  const room = isBeside
    ? { width: width - SIDE_WIDTH, height: Math.max(MIN_HEIGHT, side.height) }
    : { width, height: MIN_HEIGHT };
  const stage = buildStage(run, room, event);
  const ground = computeGround(stage);
  const traffic = computeTraffic(stage, state.at);
  const shown = { playing: false, marked: null, labels: placeLabels(stage, ground, traffic) };
  const part: ImageExtras = {
    height: room.height,
    paint(brush, palette) {
      paintGround(brush, ground, palette);
      paintTraffic(brush, traffic, ground, { ...shown, palette });
      if (!isBeside) return;
      const pen = { color: palette.rule, width: 1 };
      strokePath(brush, line(room.width, 8, room.width, room.height - 8), pen);
      withOffset(brush, room.width, 0, () => side.paint(brush, palette));
    },
  };
  return {
    part: isBeside ? part : stackParts([part, side]),
    event,
    items: listLegendItems(stage, state.at),
  };
}

function buildStage(run: OpenRecording, room: StageSize, event: number): Stage {
  const arrangement = getArrangement(arrangements.getState(), getArrangementKey(run));
  if (getWindow(run.trace)) {
    const present = readPresent(run);
    const plan = planCluster(present, room.height, []);
    return createLiveStage(present, layOutCluster(plan, room, arrangement.moved));
  }
  const plan = planNodes(run.trace, getMoment(run, event));
  return createStage(run, arrangeNodes(run, arrangement, room, plan), event);
}
