/** The pictures of each system's main race. */
import { findDiagram, openLink, type Picture, type PictureList } from '../picture.ts';

export const SYSTEMS: PictureList = {
  'ask-the-database': showRace('queries/ask-the-database', 640),
  'blocked-forever': showRace('rpc/blocked-forever', 580),
  'expired-lease': showRace('locks/lease', 700),
  'fast-worker': showRace('proxy/fast-worker', 620),
  'forgotten-vote': showRace('raft/forgotten-vote', 660),
  'put-versus-update': showRace('store/put-versus-update', 600),
  'ring-resize': showRace('ring/resize', 760),
  'two-phase-commit': showRace('classics/two-phase-commit', 600),
  'watch-chaining': showRace('kvs/watch-chaining', 700),
};

/** The diagram of the run with which a lesson opens. The pages quote its step numbers. */
function showRace(lesson: string, height: number): Picture {
  return {
    window: [960, height],
    async show(page) {
      await openLink(page, `#/${lesson}?show`);
      // The canvas alone would cut through the logs that Raft has beside its lanes.
      return findDiagram(page).locator('../..');
    },
  };
}
