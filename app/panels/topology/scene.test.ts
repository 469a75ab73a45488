import { describe, expect, it } from 'vitest';
import { labelsOf } from './labels.ts';
import { legendAt } from './legend-words.ts';
import { trafficAt } from './scene.ts';
import { toldScene } from './testing/told.ts';
import { runOf, worldAt } from './testing/world.ts';

const STORE = runOf('store/put-versus-update', 'both-update');
const ELECTION = runOf('raft/election', 'nearly-equal');
const BLOCKED = runOf('rpc/blocked-forever', 'no-time-out', { seed: 11 });
const MINORITY = runOf('raft/leader-in-the-minority', 'keeps-on');

describe('the world at a moment', () => {
  it('of two clients and their server is as it was written down', async () => {
    const at = 32_000;
    const world = worldAt(STORE, STORE.trace.lastBefore(at));
    await expect(toldScene(world, at)).toMatchFileSnapshot('testdata/store.txt');
  });

  it('of an election is as it was written down', async () => {
    const at = 771_800;
    const world = worldAt(ELECTION, ELECTION.trace.lastBefore(at));
    await expect(toldScene(world, at)).toMatchFileSnapshot('testdata/election.txt');
  });

  it('of a request that waits for a server is as it was written down', async () => {
    const at = 430_000;
    const world = worldAt(BLOCKED, BLOCKED.trace.lastBefore(at));
    await expect(toldScene(world, at)).toMatchFileSnapshot('testdata/queues.txt');
  });

  it('of a leader behind a wall is as it was written down', async () => {
    const at = 884_116;
    const world = worldAt(MINORITY, MINORITY.trace.lastBefore(at));
    await expect(toldScene(world, at)).toMatchFileSnapshot('testdata/minority.txt');
  });
});

describe('what was lost', () => {
  const lost = MINORITY.spans.journeys.find(({ why }) => why === 'partition')!;
  const when = MINORITY.trace.at(lost.until);

  it('is crossed out for a moment, and then gone', () => {
    const shown = (at: number) =>
      trafficAt(worldAt(MINORITY, MINORITY.trace.lastBefore(at)), at).losses.filter(
        ({ event }) => event === lost.until,
      );
    expect(shown(when)).toEqual([expect.objectContaining({ ink: 1, words: 'lost: partition' })]);
    expect(shown(when + 20_000)[0]!.ink).toBeLessThan(1);
    expect(shown(when + 1_000_000)).toEqual([]);
  });

  it('stops where it was going when the wall took it', () => {
    const before = worldAt(MINORITY, lost.until - 1);
    const going = trafficAt(before, when).messages.find(({ event }) => event === lost.from)!;
    const { losses } = trafficAt(worldAt(MINORITY, lost.until), when);
    const mark = losses.find(({ event }) => event === lost.until);
    expect(mark!.at).toEqual(going.at);
  });
});

it('a timer runs down from full to nothing, and then is gone', () => {
  const [timer] = ELECTION.spans.timers.filter(({ ended }) => ended > 0);
  const { trace } = ELECTION;
  const share = (at: number) => {
    const { timers } = trafficAt(worldAt(ELECTION, trace.lastBefore(at)), at);
    return timers.find(({ event }) => event === timer!.set)?.share;
  };
  const [from, until] = [trace.at(timer!.set), trace.at(timer!.ended)];
  expect(share(from)).toBeGreaterThan(share((from + until) / 2)!);
  expect(share(until)).toBeUndefined();
});

it('the legend explains what is there', () => {
  const at = 884_116;
  const world = worldAt(MINORITY, MINORITY.trace.lastBefore(at));
  expect(legendAt(world, at).map(({ words }) => words)).toEqual([
    'message',
    'reply',
    'lost',
    'partition',
    'electionTimeout, think',
    'heartbeat',
  ]);
});

it('the legend explains nothing that is not there: no loss of long ago, no endless timer', () => {
  const { trace } = MINORITY;
  const quiet = legendAt(worldAt(MINORITY, trace.length - 1), trace.ends + 1_000_000);
  expect(quiet.map(({ mark }) => mark)).not.toContain('lost');
  const waits = STORE.spans.timers.find(({ name }) => name === 'store/timeout')!;
  const at = STORE.trace.at(waits.set);
  const asks = legendAt(worldAt(STORE, waits.set), at).map(({ words }) => words);
  expect(asks.join()).not.toContain('timeout');
});

it('tells each reason of a loss once, however many it took', () => {
  const at = 884_116;
  const world = worldAt(MINORITY, MINORITY.trace.lastBefore(at));
  const traffic = trafficAt(world, at);
  expect(traffic.losses.length).toBeGreaterThan(2);
  const told = labelsOf(traffic, world.layout).filter(({ of }) => of === 'loss');
  expect(told.map(({ label }) => label.text)).toEqual(['lost: partition']);
});

it('words beside messages never cover each other', () => {
  const at = 771_800;
  const world = worldAt(ELECTION, ELECTION.trace.lastBefore(at));
  const labels = labelsOf(trafficAt(world, at), world.layout);
  const boxes = labels.map(({ label }) => `${Math.round(label.x)},${Math.round(label.y)}`);
  expect(labels.length).toBeGreaterThan(0);
  expect(new Set(boxes).size).toBe(boxes.length);
});
