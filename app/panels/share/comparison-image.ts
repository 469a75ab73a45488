/** Image of two compared runs, stacked as on the page. */
import {
  findCounterpart,
  getParting,
  getRunPair,
  type RunPair,
  type HalfName,
} from '../../session/pair.ts';
import { findPartingTime } from '../../model/run/parting.ts';
import { findSharedView, sharedTimeScale } from '../../session/shared-time-scale.ts';
import type { Player } from '../../session/player.ts';
import type { OpenRun, OpenRecording } from '../../model/run/open-run.ts';
import { createImage, type RunImage, type ImageOptions } from './image.ts';
import { withOffset } from './offset.ts';

/** Returns the image of the single run if there is no comparison. */
export function createComparisonImage(
  run: OpenRecording,
  against: OpenRun | null,
  state: Player,
  choice: ImageOptions,
): RunImage {
  const pair = getRunPair({ run, against }, state);
  if (!pair) return createImage(run, state, choice);
  const [upper, lower] = [
    createHalfImage(pair, 'upper', state, choice),
    createHalfImage(pair, 'lower', state, choice),
  ];
  return {
    width: upper.width,
    height: upper.height + lower.height,
    title: `${upper.title}, and below it ${lower.title}`,
    draw(brush, palette) {
      upper.draw(brush, palette);
      withOffset(brush, 0, upper.height, () => lower.draw(brush, palette));
    },
  };
}

function createHalfImage(
  pair: RunPair,
  half: HalfName,
  state: Player,
  choice: ImageOptions,
): RunImage {
  const { first, differsA, differsB } = pair.comparison;
  const differs = first && (half === 'upper' ? differsA : differsB);
  const halfState = pair.looked === half ? state : getInactiveState(pair, state);
  const parting = getParting(pair);
  return createImage(pair[half], halfState, choice, {
    timeScale: sharedTimeScale(pair, half, state.axis),
    differs,
    figure: findSharedView(pair, state.axis),
    parting: parting && findPartingTime(parting, state.axis),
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
