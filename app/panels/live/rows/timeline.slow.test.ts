/** The live timeline in long and random runs: its arrows, its motion and its cost. */
import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../../scenarios/all.ts';
import { startLive, unwrap } from '../../../../scenarios/shared/live/testing/play.ts';
import { byDepth, chooseLessons, chooseShare } from '../../../../sim-core/testing/depth.ts';
import { countArrows, measureMotion, playRandomRun } from './testing/measure.ts';
import { look, play, SYSTEMS, watch } from './testing/watch.ts';

const SMOOTH = { vanished: 0, jumps: 0, lost: 0, appeared: 0, blinks: 0 };

describe.each(Object.keys(SYSTEMS))('%s', (id) => {
  it('has at most 30 arrows in 85% of its windows', () => {
    const counts = range(1, byDepth(7, 21)).flatMap((seed) => countArrows(id, seed));
    expect(counts.filter((count) => count <= 30).length / counts.length).toBeGreaterThan(0.85);
  });

  it.each(chooseShare(`motion of ${id}`, range(1, 9)))('plays smoothly with seed %i', (seed) => {
    const motion = measureMotion(watch(playRandomRun(id, seed, 6)));
    expect(motion).toMatchObject(SMOOTH);
    expect(motion.rowStep).toBeLessThan(80);
  });
});

it('eases the rows to their sides, and keeps the texts in place', () => {
  const motion = measureMotion(
    watch(play('raft', ['A write 1', 50, 'partition S1 S3 A; B write 3', 800])),
  );
  expect(motion).toMatchObject(SMOOTH);
  expect(motion.rowStep).toBeGreaterThan(0);
  expect(Math.max(motion.rowStep, motion.axisStep)).toBeLessThan(70);
  expect(motion.glides).toBeLessThan(motion.texts);
});

it('comes to rest in the picture of its link', () => {
  const player = play('raft', ['crash leader', 1000]);
  const { arrows, steps, bands } = look(player);
  expect([...watch(player)].at(-1).scene).toMatchObject({ arrows, steps, bands });
});

it('keeps an election for an hour, and lays nothing out meanwhile', () => {
  const player = play('raft', ['crash leader', 1000]);
  const { arrows } = look(player);
  const { ends } = unwrap(player.advance(3600 * player.setup.pace));
  expect(arrows.length).toBeGreaterThan(5);
  expect(look(player)).toMatchObject({ arrows, breaks: [{}] });
  expect(measureMotion(watch(player, ends - 5 * player.setup.pace)).layouts).toBe(0);
});

it('follows the heartbeats after an episode, if it shows all', () => {
  const player = play('raft', ['A write 1', 2000]);
  const frames = [...watch(player, player.view.ends - 10 * player.setup.pace, true)];
  for (const { scene, at, faded } of frames) {
    expect(scene.plot.view.until).toBeCloseTo(at);
    expect(scene.arrows.length).toBeGreaterThan(20);
    expect(faded).toBeNull();
  }
});

it('bounds the window of endless elections', () => {
  const player = play('raft', ['crash S1; crash S2; crash S3; A write 1', 60_000]);
  expect(player.view.episode.trace.length).toBeLessThan(1000);
  expect(look(player).arrows.length).toBeLessThanOrEqual(30);
});

it('shows that a lease is renewed, which happens without a fact', () => {
  const player = playRandomRun('ring', 15, 2);
  const { bands } = look(player, unwrap(player.advance(8 * player.setup.pace)));
  const latest = Math.max(...bands.map(({ right }) => right));
  const expired = bands.filter(({ stance }) => stance === null);
  expect(expired.length).toBeGreaterThan(0);
  expect(expired.filter(({ right }) => right === latest)).toEqual([]);
});

it('does not count a call’s different requests as tries', () => {
  const player = startLive(SCENARIOS.find(({ lesson }) => lesson.id === 'locks/lease'));
  const texts = range(40)
    .flatMap(() => look(player, unwrap(player.advance(player.setup.pace))).bars)
    .map(({ label }) => label?.text);
  expect(texts.join()).toMatch(/add 1/);
  expect(texts.join()).not.toMatch(/add 1[^,]*, sent/);
});

function playScript(id, spec) {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === id);
  const player = startLive(scenario, spec);
  unwrap(player.advance(player.setup.scriptEnds));
  return look(player);
}

it('draws a write that changes nothing, because it is rejected', () => {
  const { arrows, plot } = playScript('locks/lease', { variant: 'writes-checked' });
  const errors = arrows.filter(({ isError }) => isError);
  expect(errors.map(({ sent }) => plot.rowOf(sent).name)).toEqual(['file']);
});

it('puts Paxos’s proposers on both sides of the acceptors, and no quorum on a lane', () => {
  const { plot, annotations } = playScript('classics/paxos');
  expect([plot.rows[0].name, plot.rows.at(-1).name]).toEqual(['P1', 'P2']);
  const quorums = annotations.filter(({ kind }) => kind === 'quorum');
  expect(quorums.map(({ label }) => label?.text).join()).toMatch(/quorum: A\d, A\d/);
  expect(quorums.flatMap(({ boxes }) => boxes)).toEqual([]);
});

it('draws a lesson that runs live', () => {
  for (const scenario of chooseLessons(SCENARIOS, ({ lesson }) => lesson.id)) {
    const player = startLive(scenario);
    for (const seconds of [0, 3, 30]) {
      const { plot, arrows } = look(player, unwrap(player.advance(seconds * player.setup.pace)));
      const points = [...plot.rows, ...arrows.flatMap((arrow) => arrow.points)];
      expect(
        points.every(({ x = 0, y }) => Number.isFinite(x + y)),
        scenario.lesson.id,
      ).toBe(true);
    }
  }
});

it('keeps the numbers of its discs in an episode with many captions', () => {
  expect(measureMotion(watch(playRandomRun('rpc', 33002, 6)))).toMatchObject(SMOOTH);
});
