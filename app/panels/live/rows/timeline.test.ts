/** What the live timeline shows. */
import { expect, it } from 'vitest';
import { unwrap } from '../../../../scenarios/shared/live/testing/play.ts';
import { between } from '../../../model/canvas/geometry.ts';
import { placeRows } from '../../../model/run/row-places.ts';
import { findClickTarget } from '../../../timeline/aim.ts';
import { describeCuts } from '../../../timeline/marks/partitions.ts';
import { findStepNumber } from './steps.ts';
import { look, play } from './testing/watch.ts';

const SPLIT = ['A write 1', 200, 'partition S3 S4 A; A write 2; B write 3', 600];

const listTexts = (marks) => marks.flatMap(({ label }) => label?.text ?? []);
const listNames = ({ plot }) => plot.rows.map(({ name }) => name).join(' ');

it('orders the rows by side, with one strip at the shared height', () => {
  const scene = look(play('raft', SPLIT));
  expect(listNames(scene)).toBe('B S1 S2 S5 S4 S3 A');
  const { dividers } = placeRows(scene.figure.sides, scene.plot.height);
  expect(scene.partitions.map(({ top, bottom }) => (top + bottom) / 2)).toEqual(dividers);
});

it('keeps the order after a heal, so that the strip is one line', () => {
  const player = play('raft', [...SPLIT, 'heal', 300]);
  const scene = look(player);
  expect(listNames(scene)).toBe('B S1 S2 S5 S4 S3 A');
  expect(scene.partitions).toHaveLength(1);
  unwrap(player.advance(20 * player.setup.pace));
  expect(listNames(look(player, unwrap(player.act('B read'))))).toBe('A S1 S2 S3 S4 S5 B');
});

it('counts the votes and the copies on each side, and names who misses an entry', () => {
  const { arrows } = look(play('raft', SPLIT));
  expect(listTexts(arrows)).toEqual(
    expect.arrayContaining(['3 of 5 votes', 'x=3 is on 3 of 5', 'x=2 is on 2 of 5', 'again']),
  );
  expect(arrows.flatMap(({ reason }) => reason?.text ?? [])).toEqual(['lost: S1, S2, S5']);
});

it('names the entry in every form of a count', () => {
  const forms = [...look(play('raft', SPLIT)).figure.tallies.values()].flat();
  const copies = forms.filter((text) => !text.endsWith('votes'));
  expect(copies).toContain('x=2: 2/5');
  expect(copies.filter((text) => !/^(?:x=\d|no-op)/.test(text))).toEqual([]);
});

it('counts the members that have caught up, and marks each loss', () => {
  const { bands, crosses, arrows } = look(
    play('ring', ['X batch 12; Y add D', 420, 'crash B', 400]),
  );
  expect(listTexts(bands)).toContain('phase 2: 3 of 4 have caught up');
  expect(crosses).toHaveLength(3);
  expect(arrows.find(({ end }) => end === 'lost').reason.text).toBe('lost 4 times');
});

it.each([
  ['A chain; B launch', 0],
  ['B launch', 3],
  ['A chain; B launch; pause rank1', 3],
])('after “%s”, draws %i replies to the writer', (line, count) => {
  const { arrows, plot } = look(play('kvs', [line, 220]));
  expect(arrows.filter(({ sent }) => plot.peerRowOf(sent).name === 'B')).toHaveLength(count);
});

it.each([
  ['colour', 'no value'],
  ['job.latest', 'none'],
])('shows the key %s, which no client has committed', (key, text) => {
  expect(listTexts(look(play('kvs', [`A get ${key}`, 100])).held)).toEqual([text]);
});

it('shows the state before a fault in an idle cluster, and says why it has no arrow', () => {
  const { held, figure } = look(play('store', ['A put car red', 2000, 'crash server', 2000]));
  expect(listTexts(held)).toEqual(['car = red']);
  expect(figure.notes[0]).toMatch(/No message was sent/);
});

it('starts early enough for the disc of the current caption', () => {
  const player = play('raft', [
    'A write 1',
    150,
    'A write 2',
    90,
    'A write 3',
    90,
    'A write 4',
    90,
  ]);
  const { view } = player;
  const current = view.narration.history.find((one) => findStepNumber(view, one) === 1);
  expect(look(player).steps[0].step.number).toBeGreaterThan(1);
  const { steps } = look(player, { ...view, narration: { ...view.narration, current } });
  expect(steps[0].step.number).toBe(1);
});

it.each(['drop', 'hold'])('keeps a message on its side of a partition after a %s', (verb) => {
  const { arrows, partitions } = look(
    play('store', ['isolate A; A get car', 5, `${verb} A server`, 20]),
  );
  const sides = arrows.flatMap(({ points }) => points.map(({ y }) => y < partitions[0].top));
  expect(new Set(sides).size).toBe(1);
});

it('names the nodes of a single cut', () => {
  const { partitions, cuts } = look(play('raft', ['partition S3 | S1', 100]));
  expect(partitions).toEqual([]);
  expect(listTexts(cuts)).toEqual(['S1 is cut off from S3']);
  expect(describeCuts({ partitions, cuts })).toMatch(/^ From \d+ ms on, S1 is cut off from S3\.$/);
});

it('counts a queue in the whole run, also while the picture rests', () => {
  const countAfter = (wait) => look(play('raft', ['pause S4', wait])).inbox.surplus[0].text;
  expect([countAfter(1000), countAfter(3000)]).toEqual(['20 queued', '60 queued']);
});

it('draws the commit of a broker that must first ask for the version, and says why', () => {
  const { arrows, figure, plot } = look(
    play('kvs', ['crash rank1', 200, 'restart rank1', 400, 'A launch', 400]),
  );
  const toLeader = arrows.filter(({ sent }) => plot.peerRowOf(sent).name === 'rank0');
  expect(toLeader).toHaveLength(4);
  expect(figure.notes[0]).toMatch(/rank1 restarted earlier/);
});

it('orders a tree from client to client, and puts a single server in the middle', () => {
  const tree = look(play('kvs', [], { parameters: { size: 7 } }));
  expect(listNames(tree)).toBe('B rank6 rank2 rank5 rank0 rank3 rank4 rank1 A');
  expect(listNames(look(play('rpc', [])))).toBe('A B S C');
});

it('folds heartbeats and redirects, unless it shows all', () => {
  const player = play('raft', ['A write 1', 150]);
  expect(look(player).arrows).toHaveLength(10);
  expect(look(player, player.view, true).arrows.length).toBeGreaterThan(30);
});

it('counts the tries of a call, and claims no count across a cut', () => {
  expect(listTexts(look(play('raft', SPLIT)).bars)).toContain(
    'write 2, sent 7 times, no result yet',
  );
  expect(listTexts(look(play('raft', [...SPLIT, 1000])).bars).join()).toMatch(/write 2, retried/);
  expect(listTexts(look(play('raft', [...SPLIT, 'heal', 300])).bars).join()).toMatch(
    /write 2: ok, retried/,
  );
});

it('counts the retries of an RPC, and keeps them in view when an idle node crashes', () => {
  const { bars } = look(play('rpc', ['A audit', 8000, 'crash C', 500]));
  expect(listTexts(bars).join()).toMatch(/sent twice/);
});

it('numbers the discs as the caption bar does', () => {
  const player = play('raft', SPLIT);
  const numbers = player.view.narration.history.flatMap(
    (one) => findStepNumber(player.view, one) ?? [],
  );
  expect(numbers.slice(0, 3)).toEqual([1, 2, 3]);
  expect(look(player).steps.map(({ step }) => step.number)).toEqual(numbers);
});

it('shows the values and the margin of the latest race', () => {
  const race = (key) => [`A put ${key} roadster; B update ${key} sedan`, 200];
  const { held, margin } = look(play('store', [...race('car'), ...race('van')]));
  expect([held[0].text, held.at(-1).text]).toEqual(['no van', 'van = sedan']);
  expect(margin).not.toBeNull();
});

it('puts the disc of each arrival on its caller’s side', () => {
  const { steps } = look(play('store', ['A put car roadster; B update car sedan', 40]));
  expect(steps.map(({ y, anchor }) => Math.sign(y - anchor.y))).toEqual([1, -1]);
});

it('shows which value a cache had when a watch arrived', () => {
  const { held, margin } = look(play('kvs', ['A chain; B launch', 220]));
  const own = held.filter(({ top }) => top === margin.path[0].y);
  expect(listTexts(own)).toEqual(['reserved', 'running', 'complete']);
  expect(own[1].left).toBeCloseTo(margin.path[0].x);
});

it('gives the Deputy a row once it leads', () => {
  expect(listNames(look(play('ring', ['X submit', 500])))).toBe('Master A B C');
  expect(listNames(look(play('ring', ['crash Master', 1500])))).toBe('Master Deputy A B C');
});

it('lets the user click a message in flight', () => {
  const scene = look(play('store', ['A put car red', 6]));
  const [{ points, sent, end }] = scene.arrows;
  expect(end).toBe('underway');
  expect(findClickTarget(scene, between(...points, 0.7))).toEqual({ on: 'event', event: sent });
});

it('stops a message in flight before a partition', () => {
  const { arrows, partitions } = look(play('raft', [...SPLIT.slice(0, -1), 40]));
  const ends = arrows.filter(({ end }) => end === 'underway').map(({ points }) => points.at(-1).y);
  expect(ends.length).toBeGreaterThan(1);
  expect(Math.min(...ends)).toBeGreaterThan(partitions[0].bottom);
});

it('shows after a rewind what it showed at the time', () => {
  const then = play('raft', SPLIT);
  const later = play('raft', [...SPLIT, 'heal', 500]);
  const { arrows, steps, bars, bands } = look(then);
  expect(look(later, unwrap(later.look(then.view.at)))).toMatchObject({
    arrows,
    steps,
    bars,
    bands,
  });
});
