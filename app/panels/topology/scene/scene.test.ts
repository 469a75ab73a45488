import { describe, expect, it } from 'vitest';
import { placeLabels } from './labels.ts';
import { computeLegend } from './legend-items.ts';
import { computeGround, computeTraffic, createStage } from './scene.ts';
import { formatScene } from './testing/format-scene.ts';
import { getRun, worldAt } from './testing/world.ts';

const STORE = getRun('store/put-versus-update', 'both-update');
const ELECTION = getRun('raft/election', 'nearly-equal');
const BLOCKED = getRun('rpc/blocked-forever', 'no-time-out', { seed: 11 });
const MINORITY = getRun('raft/leader-in-the-minority', 'keeps-on');

describe('the scene matches its golden file', () => {
  it('for two clients and a server', async () => {
    const at = 32_000;
    const world = worldAt(STORE, STORE.trace.lastBefore(at));
    await expect(formatScene(world, at)).toMatchFileSnapshot('testdata/store.txt');
  });

  it('for an election', async () => {
    const at = 771_800;
    const world = worldAt(ELECTION, ELECTION.trace.lastBefore(at));
    await expect(formatScene(world, at)).toMatchFileSnapshot('testdata/election.txt');
  });

  it('for a request that waits for a server', async () => {
    const at = 430_000;
    const world = worldAt(BLOCKED, BLOCKED.trace.lastBefore(at));
    await expect(formatScene(world, at)).toMatchFileSnapshot('testdata/queues.txt');
  });

  it('for a partitioned leader', async () => {
    const at = 884_116;
    const world = worldAt(MINORITY, MINORITY.trace.lastBefore(at));
    await expect(formatScene(world, at)).toMatchFileSnapshot('testdata/minority.txt');
  });
});

it('labels a message in its family’s words, as the timeline does', () => {
  const run = getRun('ring/resize', 'repaired');
  const { sent } = run.spans.messages.find((one) => {
    const { phase, said } = run.trace.event(one.sent).data as Record<string, unknown>;
    return phase === 0 && said !== undefined;
  })!;
  const { messages } = computeTraffic(worldAt(run, sent), run.trace.at(sent) + 1);
  expect(messages.find(({ event }) => event === sent)?.words).toEqual(['alive']);
});

it('calls the terms of Paxos ballots', () => {
  const run = getRun('classics/paxos', 'retries-at-once');
  const notes = worldAt(run, run.trace.length - 1).looks.flatMap(({ note }) => note.texts);
  expect(notes.join()).toMatch(/ballot \d/);
  expect(notes.join()).not.toContain('term');
});

it('gives an hour both of its owners’ colours only during a resize', () => {
  const run = getRun('ring/resize', 'repaired');
  const listShared = (event: number) => {
    const { hours = [] } = createStage(run, worldAt(run, event).layout, event);
    return hours.filter(({ formerColor }) => formerColor !== null);
  };
  const during = run.spans.messages.find(({ sent }) => listShared(sent).length > 0)!;
  for (const { color, formerColor } of listShared(during.sent)) expect(formerColor).not.toBe(color);
  expect(listShared(run.trace.length - 1)).toEqual([]);
});

describe('a lost message', () => {
  const lost = MINORITY.spans.messages.find(({ why }) => why === 'partition')!;
  const when = MINORITY.trace.at(lost.until);

  it('is marked with a cross that fades out', () => {
    const shown = (at: number) =>
      computeTraffic(worldAt(MINORITY, MINORITY.trace.lastBefore(at)), at).losses.filter(
        ({ event }) => event === lost.until,
      );
    expect(shown(when)).toEqual([expect.objectContaining({ ink: 1, words: 'lost: partition' })]);
    expect(shown(when + 20_000)[0]!.ink).toBeLessThan(1);
    expect(shown(when + 1_000_000)).toEqual([]);
  });

  it('is marked where the partition stopped it', () => {
    const before = worldAt(MINORITY, lost.until - 1);
    const going = computeTraffic(before, when).messages.find(({ event }) => event === lost.from)!;
    const { losses } = computeTraffic(worldAt(MINORITY, lost.until), when);
    const mark = losses.find(({ event }) => event === lost.until);
    expect(mark!.at).toEqual(going.at);
  });
});

it('a timer counts down and then disappears', () => {
  const [timer] = ELECTION.spans.timers.filter(({ ended }) => ended > 0);
  const { trace } = ELECTION;
  const share = (at: number) => {
    const { timers } = computeTraffic(worldAt(ELECTION, trace.lastBefore(at)), at);
    return timers.find(({ event }) => event === timer!.set)?.fraction;
  };
  const from = trace.at(timer!.set);
  const until = trace.at(timer!.ended);
  expect(share(from)).toBeGreaterThan(share((from + until) / 2)!);
  expect(share(until)).toBeUndefined();
});

it('the legend lists the visible marks', () => {
  const at = 884_116;
  const world = worldAt(MINORITY, MINORITY.trace.lastBefore(at));
  expect(computeLegend(world, at).map(({ words }) => words)).toEqual([
    'message',
    'reply',
    'lost',
    'partition',
    'electionTimeout, think',
    'heartbeat',
  ]);
});

it('the legend omits old losses and very long timers', () => {
  const { trace } = MINORITY;
  const quiet = computeLegend(worldAt(MINORITY, trace.length - 1), trace.ends + 1_000_000);
  expect(quiet.map(({ mark }) => mark)).not.toContain('lost');
  const waits = STORE.spans.timers.find(({ name }) => name === 'store/timeout')!;
  const at = STORE.trace.at(waits.set);
  const asks = computeLegend(worldAt(STORE, waits.set), at).map(({ words }) => words);
  expect(asks.join()).not.toContain('timeout');
});

it('labels each reason for a loss only once', () => {
  const at = 884_116;
  const world = worldAt(MINORITY, MINORITY.trace.lastBefore(at));
  const traffic = computeTraffic(world, at);
  expect(traffic.losses.length).toBeGreaterThan(2);
  const labels = placeLabels(world, computeGround(world), traffic).filter(
    ({ of }) => of === 'loss',
  );
  expect(labels.map(({ label }) => label.text)).toEqual(['lost: partition']);
});

it('message labels never overlap', () => {
  const at = 771_800;
  const world = worldAt(ELECTION, ELECTION.trace.lastBefore(at));
  const labels = placeLabels(world, computeGround(world), computeTraffic(world, at));
  const boxes = labels.map(({ label }) => `${Math.round(label.x)},${Math.round(label.y)}`);
  expect(labels.length).toBeGreaterThan(0);
  expect(new Set(boxes).size).toBe(boxes.length);
});
