/** Tests of the initial view, which zooms to the story in a long and busy run. */
import { expect, it } from 'vitest';
import { advance, playOrPause, SCREENFUL, type Player } from '../session/player.ts';
import { sampleRun } from '../testing/sample-run.ts';
import { arriveByLink } from '../session/arrive.ts';
import { storyStretch } from './stretch.ts';

const long = sampleRun({ scenario: 'raft/forgotten-vote', variant: 'in-memory', seed: 1 });
const beats = long.beats.flatMap(({ event }) => (event < 0 ? [] : [long.trace.at(event)]));
const stretch = storyStretch(long, 'physical')!;

it('zooms to the beats, with a margin, if they are a small part of a busy run', () => {
  expect(stretch.from).toBeLessThan(Math.min(...beats));
  expect(stretch.until).toBeGreaterThan(Math.max(...beats));
  expect(stretch.until - stretch.from).toBeLessThan(0.4 * long.trace.ends);
});

it('shows the whole run if it is readable or the story fills it', () => {
  expect(storyStretch(sampleRun(), 'physical')).toBeNull();
  const wide = [{ event: 0 }, { event: long.trace.length - 1 }];
  const told = wide.map(({ event }) => ({ event, text: '' }));
  expect(storyStretch({ ...long, beats: told }, 'physical')).toBeNull();
  expect(storyStretch({ ...long, beats: told.slice(1) }, 'physical')).toBeNull();
});

it('plays the story on a first visit, then pauses until the user continues', () => {
  let { player } = arriveByLink(long, {}, false);
  expect(player).toMatchObject({ playing: true, view: stretch });
  expect(player.at).toBeGreaterThanOrEqual(stretch.from - 1);
  player = played(player, SCREENFUL * 0.9);
  expect(player.playing).toBe(true);
  player = played(player, SCREENFUL);
  expect(player).toMatchObject({ playing: false, at: Math.ceil(stretch.until) });
  player = { ...player, ...playOrPause(long.trace)(player) };
  expect(played(player, SCREENFUL / 10)).toMatchObject({ playing: true, pauseAt: null });
});

it('prefers the view that a link specifies', () => {
  const { player } = arriveByLink(long, { from: 0, until: 1_000_000 }, false);
  expect(player.view?.until).toBeCloseTo(1_000_000, -1);
  expect(arriveByLink(long, { at: 700 }, false).player).toMatchObject({ view: null });
  expect(arriveByLink(long, {}, true).player).toMatchObject({ playing: false, view: stretch });
});

function played(before: Player, millis: number): Player {
  return { ...before, ...advance(millis, long.trace)(before) };
}
