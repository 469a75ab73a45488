/** Tests of the initial view, which zooms to the story in a long and busy run. */
import { expect, it } from 'vitest';
import { advance, playOrPause, SCREENFUL, type Player } from '../session/player.ts';
import { sampleRun } from '../testing/sample-run.ts';
import { arriveByLink } from '../session/arrive.ts';
import { findStoryView } from './story-view.ts';

const long = sampleRun({ scenario: 'raft/forgotten-vote', variant: 'in-memory', seed: 1 });
const beats = long.beats.flatMap(({ event }) => (event < 0 ? [] : [long.trace.at(event)]));
const storyView = findStoryView(long, 'physical')!;

it('zooms to the beats, with a margin, if they are a small part of a busy run', () => {
  expect(storyView.from).toBeLessThan(Math.min(...beats));
  expect(storyView.until).toBeGreaterThan(Math.max(...beats));
  expect(storyView.until - storyView.from).toBeLessThan(0.4 * long.trace.ends);
});

it('shows the whole run if it is readable or the story fills it', () => {
  expect(findStoryView(sampleRun(), 'physical')).toBeNull();
  const wide = [{ event: 0 }, { event: long.trace.length - 1 }];
  const wideBeats = wide.map(({ event }) => ({ event, text: '' }));
  expect(findStoryView({ ...long, beats: wideBeats }, 'physical')).toBeNull();
  expect(findStoryView({ ...long, beats: wideBeats.slice(1) }, 'physical')).toBeNull();
});

it('plays the story on a first visit, then pauses until the user continues', () => {
  let { player } = arriveByLink(long, {}, false);
  expect(player).toMatchObject({ playing: true, view: storyView });
  expect(player.at).toBeGreaterThanOrEqual(storyView.from - 1);
  player = playFor(player, SCREENFUL * 0.9);
  expect(player.playing).toBe(true);
  player = playFor(player, SCREENFUL);
  expect(player).toMatchObject({ playing: false, at: Math.ceil(storyView.until) });
  player = { ...player, ...playOrPause(long.trace)(player) };
  expect(playFor(player, SCREENFUL / 10)).toMatchObject({ playing: true, pauseAt: null });
});

it('prefers the view that a link specifies', () => {
  const { player } = arriveByLink(long, { from: 0, until: 1_000_000 }, false);
  expect(player.view?.until).toBeCloseTo(1_000_000, -1);
  expect(arriveByLink(long, { at: 700 }, false).player).toMatchObject({ view: null });
  expect(arriveByLink(long, {}, true).player).toMatchObject({ playing: false, view: storyView });
});

function playFor(before: Player, millis: number): Player {
  return { ...before, ...advance(millis, long.trace)(before) };
}
