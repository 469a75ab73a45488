/** Tests of the opening axis and view, and of views that reveal events. */
import { expect, it } from 'vitest';
import { advance, playOrPause, SCREENFUL, type Player } from '../../session/player.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { arriveByLink } from '../../session/arrive.ts';
import { getTimeScale } from '../axis/time-scale.ts';
import type { TimeView } from '../axis/view.ts';
import type { OpenRun } from './open-run.ts';
import { findStoryView, revealEvents } from './story-view.ts';

const long = sampleRun({ scenario: 'raft/forgotten-vote', variant: 'in-memory', seed: 1 });
const beats = long.beats.flatMap(({ event }) => (event < 0 ? [] : [long.trace.at(event)]));
const storyView = findStoryView(long, 'story')!;

it('zooms to the beats, with a margin, if they are a small part of a busy run', () => {
  expect(storyView.from).toBeLessThan(Math.min(...beats));
  expect(storyView.until).toBeGreaterThan(Math.max(...beats));
  expect(storyView.until - storyView.from).toBeLessThan(0.4 * long.trace.ends);
});

it('opens on the Elastic axis, or on true time if the lesson asks for it', () => {
  expect(arriveByLink(long, {}, true).player.axis).toBe('story');
  const lesson = { ...long.lesson, picture: { axis: 'physical' } } as const;
  expect(arriveByLink({ ...long, lesson } as OpenRun, {}, true).player.axis).toBe('physical');
});

it.each([
  { at: 700 },
  { time: 1000 },
  { selected: 700 },
  { from: 0, until: 1_000_000 },
  { claim: long.verdicts[0]!.claim },
  { against: { variant: long.spec.variant } },
])('opens a link that says where to look, %j, on true time', (view) => {
  expect(arriveByLink(long, view, true).player.axis).toBe('physical');
});

it('shows the whole of a short run for a link that names only another axis', () => {
  const short = sampleRun({ scenario: 'locks/lease', variant: 'lease', seed: 2 });
  expect(arriveByLink(short, {}, true).player.view).not.toBeNull();
  expect(arriveByLink(short, { axis: 'logical' }, true).player).toMatchObject({
    view: null,
    at: short.trace.ends,
  });
});

it('keeps a view that shows the events, and otherwise returns to the figure', () => {
  const events = long.beats.map(({ event }) => event).filter((event) => event >= 0);
  const reveal = (view: TimeView | null) =>
    revealEvents(long.trace, events, { view, axis: 'story', isNarrow: false });
  expect(reveal(storyView)).toBe(storyView);
  expect(reveal({ from: long.trace.ends - 1000, until: long.trace.ends })).toEqual(storyView);
});

it('zooms in on an event on a narrow screen', () => {
  const { event } = long.beats.find((beat) => beat.event >= 0)!;
  const view = revealEvents(long.trace, [event], {
    view: storyView,
    axis: 'story',
    isNarrow: true,
  })!;
  const { toAxis, position } = getTimeScale(long.trace, 'story');
  const span = ({ from, until }: TimeView) => toAxis(until) - toAxis(from);
  expect(span(view)).toBeLessThan(span(storyView) / 2);
  expect(position(event)).toBeGreaterThan(toAxis(view.from));
  expect(position(event)).toBeLessThan(toAxis(view.until));
});

it('widens a view on true time until it holds all the events', () => {
  const narrow = { view: { from: 0, until: 1000 }, axis: 'physical', isNarrow: false } as const;
  const view = revealEvents(long.trace, [300, 900], narrow)!;
  expect(view.from).toBeLessThan(long.trace.at(300));
  expect(view.until).toBeGreaterThan(long.trace.at(900));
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
