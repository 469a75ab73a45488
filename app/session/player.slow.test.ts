/** Player actions, tested on a real run. */
import { expect, it } from 'vitest';
import { sampleRun } from '../testing/sample-run.ts';
import {
  advance,
  clearSelection,
  currentEvent,
  goTo,
  inspectedEvent,
  isAtEnd,
  keepPinned,
  playOrPause,
  seek,
  selectNode,
  showOrder,
  showWitness,
  START,
  SCREENFUL,
  type PlayerChange,
  type Player,
} from './player.ts';
import { findNeighbour, findNeighbourOnLane, listVisibleEvents } from '../model/axis/steps.ts';
import { findOtherEnd } from '../model/axis/other-end.ts';

const { trace, spans } = sampleRun();
const shown = listVisibleEvents(trace, false);

it('plays a whole run in ten seconds at speed 1, and stops at the end', () => {
  let state = after(START, playOrPause(trace));
  for (let frame = 0; frame < 99; frame++) state = after(state, advance(SCREENFUL / 100, trace));
  expect(state.playing).toBe(true);
  expect(state.at / trace.ends).toBeCloseTo(0.99, 6);
  state = after(state, advance(SCREENFUL / 100, trace), advance(SCREENFUL / 100, trace));
  expect(state).toMatchObject({ playing: false, at: trace.ends });
  expect(isAtEnd(state, trace)).toBe(true);
});

it('restarts from the beginning when played at the end', () => {
  const over = after(START, seek(trace.ends, trace));
  expect(after(over, playOrPause(trace))).toMatchObject({ playing: true, at: 0 });
});

it('inspects the selected event’s node while the run plays', () => {
  const lane = trace.lane(shown[0]!);
  const state = after(START, goTo(shown[0]!, trace), playOrPause(trace), advance(SCREENFUL, trace));
  expect(trace.lane(inspectedEvent({ ...state, lane: null }, trace))).not.toBe(lane);
  expect(trace.lane(inspectedEvent(state, trace))).toBe(lane);
});

it('keeps a node that was selected by name while stepping, until an event is clicked', () => {
  const other = shown.find((event) => trace.lane(event) > 0)!;
  const stepped = after(START, selectNode(0), keepPinned(goTo(other, trace)));
  expect(stepped).toMatchObject({ lane: 0, selected: other, isInspecting: true });
  const clicked = after(stepped, goTo(other, trace));
  expect(clicked).toMatchObject({ lane: trace.lane(other), isPinned: false });
});

it('clears the selection on play and keeps it on pause', () => {
  const withVerdict = after(START, showWitness('silent-conflict', [3, 9], trace));
  const playing = after(withVerdict, playOrPause(trace));
  expect(playing).toMatchObject({ playing: true, at: withVerdict.at, claim: null, selected: null });
  const chosen = after({ ...playing, selected: 3 }, playOrPause(trace));
  expect(chosen).toMatchObject({ playing: false, selected: 3 });
});

it('clamps the playhead to the run', () => {
  expect(after(START, seek(-5, trace)).at).toBe(0);
  expect(after(START, seek(1e12, trace)).at).toBe(trace.ends);
});

it('distinguishes simultaneous events after stepping to one', () => {
  const simultaneous = shown.find((event) => trace.at(event) === trace.at(event + 1)) ?? -1;
  const there = after(START, goTo(simultaneous, trace));
  expect(currentEvent(there, trace)).toBe(simultaneous);
  expect(currentEvent(after(there, seek(trace.at(simultaneous), trace)), trace)).toBeGreaterThan(
    simultaneous,
  );
});

it('inspects the selection, or else the last shown event', () => {
  const selected = after(START, goTo(shown[4] ?? 0, trace), seek(trace.ends, trace));
  expect(inspectedEvent(selected, trace)).toBe(shown[4]);
  expect(inspectedEvent(after(selected, clearSelection()), trace)).toBe(shown.at(-1));
});

it('goes from a verdict to the last event of its witness', () => {
  const state = after(START, showWitness('silent-conflict', [3, 9], trace));
  expect(state).toMatchObject({ claim: 'silent-conflict', selected: 9, at: trace.at(9) });
});

it('clears the selection for a verdict without a witness', () => {
  const state = after({ ...START, selected: 9, at: 5 }, showWitness('exactly-once', [], trace));
  expect(state).toMatchObject({ claim: 'exactly-once', selected: null, at: 5 });
});

it('shows a verdict’s first order until another is chosen', () => {
  const second = after(START, showWitness('store-is-linearizable', [3], trace), showOrder(1));
  expect(second.order).toBe(1);
  expect(after(second, showWitness('silent-conflict', [3, 9], trace)).order).toBe(0);
  expect(after(second, clearSelection()).order).toBe(0);
  expect(after(second, goTo(3, trace)).order).toBe(1);
});

it('scrolls to the event that it goes to', () => {
  const view = { from: 0, until: trace.ends / 10 };
  const last = trace.length - 1;
  const there = after({ ...START, view }, goTo(last, trace));
  expect(there.view?.until).toBeGreaterThanOrEqual(trace.at(last));
});

it('steps to every shown event once, in both directions', () => {
  const forth: number[] = [];
  for (let at = findNeighbour(shown, -1, 1); at !== null; at = findNeighbour(shown, at, 1))
    forth.push(at);
  const back: number[] = [];
  for (let at = findNeighbour(shown, 1e9, -1); at !== null; at = findNeighbour(shown, at, -1))
    back.push(at);
  expect(forth).toEqual(shown);
  expect(back.reverse()).toEqual(shown);
});

it('can step within one lane', () => {
  const from = shown[6] ?? 0;
  const next = findNeighbourOnLane(trace, shown, from, 1) ?? -1;
  expect(trace.lane(next)).toBe(trace.lane(from));
  expect(shown.filter((event) => event > from && event < next)).not.toContainEqual(
    expect.toSatisfy((event: number) => trace.lane(event) === trace.lane(from)),
  );
});

it('follows a message to its delivery and back', () => {
  const { sent, until } = spans.messages[0]!;
  expect(findOtherEnd(trace, spans.messages, sent, 1)).toBe(until);
  expect(findOtherEnd(trace, spans.messages, until, -1)).toBe(sent);
  expect(findOtherEnd(trace, spans.messages, sent, -1)).toBeNull();
});

function after(state: Player, ...changes: readonly PlayerChange[]): Player {
  return changes.reduce((now, change) => ({ ...now, ...change(now) }), state);
}
