/** The pictures of each system's main race. */
import { PICTURED_LESSONS } from '../../manual/pictured-lessons.ts';
import { findDiagram, openLink, type Picture, type PictureList } from '../picture.ts';

const HEIGHTS = {
  'ask-the-database': 640,
  'blocked-forever': 580,
  'expired-lease': 700,
  'fast-worker': 620,
  'forgotten-vote': 660,
  'put-versus-update': 600,
  'ring-resize': 760,
  'two-phase-commit': 600,
  'watch-chaining': 700,
};

export const SYSTEMS: PictureList = Object.fromEntries(
  Object.entries(HEIGHTS).map(([name, height]) => [name, showRace(name, height)]),
);

/** The diagram of the run with which a lesson opens. The pages quote its step numbers. */
function showRace(name: string, height: number): Picture {
  return {
    window: [960, height],
    async show(page) {
      await openLink(page, `#/${PICTURED_LESSONS[name]}?show`);
      // The canvas alone would cut through the logs that Raft has beside its lanes.
      return findDiagram(page).locator('../..');
    },
  };
}
