/** Image of two compared runs, stacked as on the page. */
import { likeOf, pairOf, type RunPair, type HalfName } from '../session/pair.ts';
import { sharedPace } from '../session/shared-pace.ts';
import type { Player } from '../session/player.ts';
import type { OpenRun, OpenRecording } from '../run/open-run.ts';
import { moved, pictureOf, type Picture, type PictureChoice } from './picture.ts';

/** Returns the image of the single run if there is no comparison. */
export function pictureBeside(
  run: OpenRecording,
  against: OpenRun | null,
  state: Player,
  choice: PictureChoice,
): Picture {
  const pair = pairOf({ run, against }, state);
  if (!pair) return pictureOf(run, state, choice);
  const [upper, lower] = [
    halfOf(pair, 'upper', state, choice),
    halfOf(pair, 'lower', state, choice),
  ];
  return {
    width: upper.width,
    height: upper.height + lower.height,
    title: `${upper.title}, and below it ${lower.title}`,
    draw(brush, palette) {
      upper.draw(brush, palette);
      moved(brush, 0, upper.height, () => lower.draw(brush, palette));
    },
  };
}

function halfOf(pair: RunPair, place: HalfName, state: Player, choice: PictureChoice): Picture {
  const { first, differsA, differsB } = pair.comparison;
  const differs = first && (place === 'upper' ? differsA : differsB);
  const seen = pair.looked === place ? state : otherSeen(pair, state);
  return pictureOf(pair[place], seen, choice, {
    pace: sharedPace(pair, place, state.axis),
    differs,
  });
}

/** Returns the view state of the inactive run, with the selected event's counterpart selected. */
function otherSeen(pair: RunPair, state: Player): Player {
  const { selected, apart, view, viewThere } = state;
  return {
    ...state,
    selected: selected === null ? null : likeOf(pair, pair.looked, selected),
    cone: false,
    view: apart ? viewThere : view,
  };
}
