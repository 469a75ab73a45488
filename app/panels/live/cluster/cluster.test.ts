/** What the live cluster shows of real runs. */
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../../scenarios/live-scenarios.ts';
import { unwrap } from '../../../../scenarios/shared/live/testing/play.ts';
import { boxAround, contains, distance } from '../../../model/canvas/geometry.ts';
import { placeLiveRows } from '../../../model/run/row-places.ts';
import { openRun } from '../../../model/run/open-run.ts';
import { buildRunPayload } from '../../../worker/run-payload.ts';
import { worldAt } from '../../topology/scene/testing/world.ts';
import { hitTest } from '../../topology/scene/hit.ts';
import { followLabels, type PlayingLabels } from '../../topology/scene/labels.ts';
import { getCurve } from '../../topology/scene/link-curves.ts';
import { spreadOut } from '../../topology/scene/spread.ts';
import { listOutsiders } from '../../topology/scene/voters.ts';
import { chooseClusterItem } from './buttons.ts';
import { startCluster, type ClusterScene } from './testing/scenes.ts';

const listLinks = ({ links, names }: ClusterScene): string[] =>
  links.map(({ lanes }) => lanes.map((lane) => names[lane]).join('-'));
const findBody = ({ layout, names }: ClusterScene, name: string) => layout.at[names.indexOf(name)]!;

describe('a partition', () => {
  it('is one line, with the majority above it and each client on its side', () => {
    const scene = startCluster('raft').play('partition S3 S4 A; A write 2; B write 3', 800);
    expect(scene.partitions).toHaveLength(1);
    const below = scene.names.filter((name) => findBody(scene, name).y > scene.dividers[0]!);
    expect(below).toEqual(['A', 'S3', 'S4']);
    expect(scene.texts.slice(0, 4)).toEqual([
      '3 of 5: a majority',
      '2 of 5: no majority',
      'write 2 waits',
      'wrote 3',
    ]);
  });

  it('ends before the clients that it omits, and lets their messages pass', () => {
    const scene = startCluster('raft').play('partition S1 S2 | S3 S4 S5; A write 1', 120);
    expect(scene.partitions).toHaveLength(1);
    expect(scene.texts.slice(0, 2)).toEqual(['3 of 5: a majority', '2 of 5: no majority']);
    for (const name of ['A', 'B'])
      expect(findBody(scene, name).x).toBeLessThan(scene.partitions[0]!.from.x);
    const links = scene.links.filter(({ state }) => state === 'open');
    expect(listLinks({ ...scene, links })).toEqual(expect.arrayContaining(['A-S1', 'A-S3']));
  });

  it('is one line in the lab too, where the spare also reaches both sides', () => {
    const { spec, names } = startCluster('raft').play('partition S1 S2 | S3 S4 S5', 50);
    const run = openRun(unwrap(buildRunPayload(SCENARIOS, spec, false)));
    const { at, dividers, opening = 0 } = worldAt(run, run.trace.length - 1).layout;
    expect(dividers).toHaveLength(1);
    expect(names.filter((_, lane) => at[lane]!.x < opening)).toEqual(['A', 'B', 'S6']);
  });

  it('passes through an omitted client if it separates another', () => {
    const scene = startCluster('raft').play('partition S1 S2 A | S3 S4 S5');
    expect(scene.partitions.map(({ from }) => from)).toEqual([{ x: 0, y: findBody(scene, 'B').y }]);
    expect(scene.texts).toContain('reaches both sides');
  });

  it('leaves an omitted client with its only server', () => {
    const { layout, names } = startCluster('kvs').play('partition rank0 rank2 | rank1');
    expect(layout.sides[1]!.map((lane) => names[lane])).toEqual(['A', 'rank1']);
  });

  it.each([
    ['raft', 'partition S1 S2 | S4 S5'],
    ['store', 'partition A | server'],
  ])('has no line in the %s after %s', (system, line) => {
    expect(startCluster(system).play(line).dividers).toEqual([]);
  });

  it('keeps the way to a spare that it does not name on the side of each client', () => {
    const { layout, names, dividers } = startCluster('raft').play('partition S1 S2 A | S3 S4 S5 B');
    const isAbove = (client: string): boolean =>
      getCurve(layout, names.indexOf(client), names.indexOf('S6'))!.end.y < dividers[0]!;
    expect(['A', 'B'].map(isAbove)).toEqual([false, true]);
  });

  it('has its counts near the partition in a crowded cell', () => {
    const { play, draw } = startCluster('kvs', { size: 7 });
    play('isolate rank1');
    const { notes, dividers } = draw({ width: 330, height: 583 });
    expect(dividers[0]! - notes[0]!.box.bottom).toBeLessThan(60);
  });

  it('counts only the voters that run', () => {
    const { texts } = startCluster('raft').play('partition S3 S4; crash S1');
    expect(texts[0]).toBe('2 of 5 running: no majority');
  });

  it('claims no majority in a system without voters', () => {
    const { texts } = startCluster('rpc').play('isolate A; isolate B');
    expect(texts.slice(0, 3)).toEqual(['2 nodes', '1 node', '1 node']);
  });

  it('of one link marks that link, moves no node, and offers Heal', () => {
    const { play } = startCluster('raft');
    const before = play();
    const scene = play('partition S3 | S1', 10);
    const links = scene.links.filter(({ state }) => state === 'closed');
    expect(listLinks({ ...scene, links })).toEqual(['S1-S3']);
    expect(scene.layout).toEqual(before.layout);
    expect(chooseClusterItem(scene.view.status)?.label).toBe('Heal');
  });

  it('leaves the ring with most of its members, and keeps the hours of the others', () => {
    const scene = startCluster('ring').play('isolate B');
    expect(scene.layout.dial!.centre.y).toBeLessThan(scene.dividers[0]!);
    expect(findBody(scene, 'B').y).toBeGreaterThan(scene.dividers[0]!);
    const { color } = scene.nodes.find(({ name }) => name === 'B')!;
    expect(scene.hours.filter((hour) => hour.color === color)).toHaveLength(4);
  });
});

it('links only the nodes that talk', () => {
  expect(listLinks(startCluster('raft').play())).toEqual(['S1-S3', 'S2-S3', 'S3-S4', 'S3-S5']);
});

it('says that a put was rejected', () => {
  const { texts } = startCluster('store').play('B update car blue', 100, 'A put car red', 100);
  expect(texts[0]).toMatch(/^put .*rejected$/);
});

it('shows the votes of a split vote', () => {
  const scene = startCluster('raft').play('crash leader; timeout S1; timeout S4', 60);
  expect(scene.notes.flatMap(({ votes }) => votes ?? [])).toEqual([
    { granted: ['S1', 'S2'], voters: 5 },
    { granted: ['S4', 'S5'], voters: 5 },
  ]);
  expect(distance(scene.votes[0]!.end, findBody(scene, 'S1'))).toBeLessThan(50);
});

it('reads from the states alone which servers are not members', () => {
  const { play } = startCluster('raft');
  const list = ({ stage, names }: ClusterScene) =>
    listOutsiders(stage.trace, stage.moment).map((lane) => names[lane]);
  expect(list(play())).toEqual(['S6']);
  expect(list(play('add S6', 600))).toEqual([]);
  expect(list(play('remove S1', 600))).toEqual(['S1']);
});

it('shows a spare as a button until it joins', () => {
  const { play } = startCluster('raft');
  expect(chooseClusterItem(play().view.status)?.label).toBe('+ Add S6');
  expect(findBody(play(), 'S6').radius).toBe(0);
  const joined = play('add S6', 600);
  expect(findBody(joined, 'S6').radius).toBeGreaterThan(0);
  expect(chooseClusterItem(joined.view.status)).toBeNull();
});

it.each([
  ['store', ['put car red', 'update car blue']],
  ['kvs', ['chain watches', 'launch a job']],
  ['ring', ['batch 6', 'submit']],
])('starts the race of the %s with the first buttons', (system, labels) => {
  expect(
    startCluster(system)
      .play()
      .clients.map(({ items }) => items[0]!.label),
  ).toEqual(labels);
});

it('gives each of five clients a button, unless Heal needs its place', () => {
  const { play } = startCluster('store', { size: 5 });
  expect(play().layout.at.filter(({ commands }) => commands)).toHaveLength(5);
  expect(play('isolate A').clients).toHaveLength(4);
});

it.each(['store', 'kvs', 'rpc'])('puts the nodes of the %s at their rows', (system) => {
  const { layout, run, links } = startCluster(system).play();
  expect(new Map(layout.at.map(({ y }, lane) => [lane, y]))).toEqual(placeLiveRows(run, 583).rows);
  expect(links).toHaveLength(layout.at.length - 1);
});

it('keeps the messages that wait at a partition apart, and marks them', () => {
  const scene = startCluster('rpc').play('isolate A; A deposit 1', 6000);
  const { messages } = scene.traffic;
  expect(messages.filter(({ held }) => held === 'held').length).toBeGreaterThan(1);
  for (const { at, event } of messages) expect(hitTest(scene, scene.traffic, at)).toBe(event);
});

it('moves a held message off Heal', () => {
  const { traffic, layout } = startCluster('rpc').play('isolate A; A deposit 1', 6000);
  const held = traffic.messages.find((mark) => mark.held !== '')!;
  const button = boxAround(held.at, 62, 32);
  expect(contains(button, spreadOut([held], { ...layout, button })[0]!.at)).toBe(false);
});

it('labels news while it plays, and never moves a label', () => {
  const { play } = startCluster('raft');
  let labels: PlayingLabels = new Map();
  const watch = (): string[] =>
    Array.from({ length: 20 }).flatMap(() => {
      const scene = play(6);
      const before = labels;
      labels = followLabels(scene.stage, scene, scene.traffic, before);
      for (const [key, label] of labels) if (before.has(key)) expect(label).toBe(before.get(key));
      return [...labels.values()].flatMap((one) => one?.label.text ?? []);
    });
  expect(watch()).toEqual([]);
  play('A write 1');
  expect(watch()).toContain('write 1');
});

it('keeps the ring with its Master when most members are cut off', () => {
  const scene = startCluster('ring').play('partition A B Y', 2000);
  const isAbove = ({ y }) => y < scene.dividers[0];
  expect(isAbove(scene.layout.dial.centre)).toBe(isAbove(findBody(scene, 'Master')));
});
