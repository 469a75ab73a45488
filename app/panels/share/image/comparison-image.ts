/** Image of two compared runs, stacked on one axis as on the page, with one legend. */
import {
  findCounterpart,
  getPartingTime,
  getRunPair,
  HALVES,
  type RunPair,
  type HalfName,
} from '../../../session/compare/pair.ts';
import { findSharedView, sharedTimeScale } from '../../../session/compare/shared-time-scale.ts';
import type { Player } from '../../../session/player.ts';
import type { OpenRun, OpenRecording } from '../../../model/run/open-run.ts';
import { mergeLegends } from '../../../timeline/legend.ts';
import { alignLanes, divideWidth, sharesAxis } from '../../compare/arrange-pair.ts';
import { nameRun } from '../../compare/compare-text.ts';
import { createImage, layOutLegend, layOutRun, toImage } from './image.ts';
import type { RunImage, ImageOptions } from './image.ts';
import { getHalfSelection } from '../../compare/select-pair.ts';

/** Returns the image of the single run if there is no comparison. */
export function createComparisonImage(
  run: OpenRecording,
  against: OpenRun | null,
  state: Player,
  choice: ImageOptions,
): RunImage {
  const pair = getRunPair({ run, against }, state);
  if (!pair) return createImage(run, state, choice);
  const halves = HALVES.map((half) => layOutHalf(pair, half, state, choice));
  return toImage(`${pair.upper.title}, and below it ${pair.lower.title}`, choice.width, [
    ...halves.map(({ figure }) => figure),
    ...halves.map(({ notes }) => notes),
    layOutLegend(mergeLegends(halves.map(({ legend }) => legend)), choice.width),
  ]);
}

function layOutHalf(pair: RunPair, half: HalfName, state: Player, choice: ImageOptions) {
  const { first, differsA, differsB } = pair.comparison;
  const differs = first && (half === 'upper' ? differsA : differsB);
  const halfState = pair.looked === half ? state : getInactiveState(pair, state);
  const isScreen = choice.of === 'screen';
  // A frame has its own axis and window.
  const hasOneAxis =
    (isScreen && state.step !== null) || sharesAxis({ ...state, apart: isScreen && state.apart });
  const isArranged = state.lanes?.lanes.length === pair[half].trace.nodes.length;
  const lanes = isArranged ? state.lanes : alignLanes(pair, half);
  return layOutRun(pair[half], { ...halfState, lanes }, choice, {
    ...divideWidth(pair, choice.width),
    name: nameRun(pair, half),
    hasAxis: half === 'lower' || !hasOneAxis,
    timeScale: sharedTimeScale(pair, half, state.axis),
    differs,
    shown: getHalfSelection(pair, half),
    figure: findSharedView(pair, state.axis),
    parting: getPartingTime(pair, state.axis),
  });
}

/** Returns the view state of the inactive run, with the selected event's counterpart selected. */
function getInactiveState(pair: RunPair, state: Player): Player {
  const { selected, apart, view, viewThere } = state;
  return {
    ...state,
    selected: selected === null ? null : findCounterpart(pair, pair.looked, selected),
    cone: false,
    view: apart ? viewThere : view,
  };
}
