/** The live cluster's geometry, for each system and size under random partitions, in real cells. */
import { groups } from 'd3-array';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { byDepth } from '../../../../sim-core/testing/depth.ts';
import { boxAround, contains, overlaps, type Box } from '../../../model/canvas/geometry.ts';
import { isCut } from '../../../model/run/sides.ts';
import { findBand, findDivider, getBodyBox, listControls } from '../../topology/scene/seats.ts';
import { limit, MIN_RADIUS } from '../../topology/scene/seats.ts';
import type { StageSize } from '../../topology/scene/layout.ts';
import { startCluster, type ClusterScene } from './testing/scenes.ts';

const SYSTEMS = [
  ['raft', 3, 7, 'add spare', 'A write 1; timeout S1'],
  ['store', 2, 5, 'A get car', 'A put car red; B get car'],
  ['kvs', 2, 7, 'A chain', 'B launch'],
  ['rpc', 2, 5, 'A audit', 'B deposit 1'],
  ['ring', 2, 5, 'add spare', 'X batch 6'],
] as const;

/**
 * Lists the cells of a laptop, Present, a large screen, an embed and three phones. The live
 * screen's style sheet gives a low cell a least height for each node.
 */
function listCells(system: string, nodes: number): StageSize[] {
  const isNarrow = system !== 'raft' && system !== 'ring';
  const least = isNarrow ? Math.max(270, 45 * nodes) : limit(33 * nodes, 270, 410);
  return [
    { width: isNarrow ? 330 : 470, height: 582 },
    { width: isNarrow ? 290 : 555, height: Math.max(410, least) },
    { width: isNarrow ? 464 : 662, height: 894 },
    { width: isNarrow ? 290 : 409, height: Math.max(346, least) },
    { width: 390, height: Math.max(319, 1.045 * least) },
    { width: 360, height: 1.045 * least },
    isNarrow ? { width: 290, height: least } : { width: 480, height: Math.max(230, 29 * nodes) },
  ];
}

/** Only a small or sideways phone has a lower cell. */
const LOW = 315;
/** The side of each lane, for up to three sides. */
const splits = fc.nat(2).chain((most) => fc.array(fc.nat(most), { minLength: 12, maxLength: 12 }));

it.each(SYSTEMS)('nothing overlaps or is clipped in the %s', (system, min, max, first, second) => {
  const property = fc.property(
    fc.integer({ min, max }),
    fc.boolean(),
    splits,
    fc.nat(2),
    (size, hasStarted, split, omitted) => {
      const { play, draw } = startCluster(system, { size });
      const { names } = hasStarted ? play(first, 500) : play();
      // The partition can omit Raft's clients, which are its first lanes.
      const named = [...names.keys()].slice(system === 'raft' ? omitted : 0);
      const sides = groups(named, (lane) => split[lane]).map(([, lanes]) =>
        lanes.map((lane) => names[lane]).join(' '),
      );
      play(...(sides.length > 1 ? [`partition ${sides.join(' | ')}`] : []), second, 55);
      for (const room of listCells(system, names.length))
        expect(listFaults(draw(room)), JSON.stringify(room)).toEqual([]);
    },
  );
  fc.assert(property, { numRuns: byDepth(10, 120), endOnFailure: true });
});

it.each(SYSTEMS)('five sides in any cell only shrink the %s', (system, min, max, _, command) => {
  const cells = fc.record({
    width: fc.integer({ min: 300, max: 800 }),
    height: fc.integer({ min: 280, max: 900 }),
  });
  const fives = fc.array(fc.nat(4), { minLength: 12, maxLength: 12 });
  const property = fc.property(fc.integer({ min, max }), fives, cells, (size, split, room) => {
    const { play, draw } = startCluster(system, { size });
    const sides = groups(play().names, (__, lane) => split[lane]).map(([, one]) => one.join(' '));
    fc.pre(sides.length > 1);
    play(`partition ${sides.join(' | ')}`, command, 55);
    expect(listFaults(draw(room)).filter((fault) => !/too small|no dial|held/.test(fault))).toEqual(
      [],
    );
  });
  fc.assert(property, { numRuns: byDepth(10, 120), endOnFailure: true });
});

function listFaults(scene: ClusterScene): string[] {
  const { layout, notes, traffic, view } = scene;
  const room = { left: 0, top: 0, right: layout.room.width, bottom: layout.room.height };
  const boxes = [...listControls(layout), ...notes.map(({ box }) => box)];
  const crossings = traffic.messages.filter(
    ({ lane, at, peer }) =>
      isCut(scene.stage.trace, scene.stage.moment, lane, peer) &&
      findDivider(layout, layout.at[lane]!, at) !== undefined,
  );
  return listFailed({
    'a box is clipped': boxes.some((box) => !isInside(box, room)),
    'two boxes overlap': boxes.some((a) => boxes.some((b) => a !== b && overlaps(a, b))),
    'a message is missing': traffic.messages.length < view.status.messages.length,
    'a message is clipped': traffic.messages.some(({ at }) => !isInside(boxAround(at, 8, 8), room)),
    'a message has passed a partition': crossings.length > 0,
    'a held message is on a button': traffic.messages.some(
      ({ at, held }) =>
        held !== '' && listControls(layout).some((box) => overlaps(box, boxAround(at, 12, 12))),
    ),
    'the ring has no dial':
      scene.dial !== null && layout.sides.length < 3 && room.bottom >= LOW && !layout.dial,
    'a side has no count':
      layout.sides.length === 2 && notes.filter(({ ink }) => ink === 'wall').length < 2,
  }).concat(scene.names.flatMap((_, lane) => listNodeFaults(scene, lane, boxes)));
}

function listNodeFaults(scene: ClusterScene, lane: number, boxes: readonly Box[]): string[] {
  const { layout, names, stage, hidden, view } = scene;
  if (hidden.includes(lane)) return [];
  const { room } = layout;
  const body = layout.at[lane]!;
  const [box, band] = [getBodyBox(body), findBand(layout, body)];
  const isMember = (one: number): boolean =>
    layout.sides.flat().includes(one) && !view.status.spares.includes(names[one]!);
  return listFailed({
    'is too small': body.radius < (room.height < LOW ? 10 : MIN_RADIUS),
    'leaves its band': !isInside(box, band) || !isInside(body.commands ?? box, band),
    'is covered': boxes.some((other) => overlaps(box, other)),
    'touches a node': layout.at.some((other) => {
      const across = Math.max(0, Math.abs(other.x - body.x) - other.stretch - body.stretch);
      const gap = Math.hypot(across, other.y - body.y) - other.radius - body.radius;
      return other !== body && other.radius > 0 && gap < 0;
    }),
    'is on the wrong side': layout.at.some(
      (other, peer) =>
        isMember(lane) &&
        isMember(peer) &&
        contains(band, other) === isCut(stage.trace, stage.moment, lane, peer),
    ),
  }).map((fault) => `${names[lane]} ${fault}`);
}

function listFailed(checks: Readonly<Record<string, boolean>>): string[] {
  return Object.keys(checks).filter((name) => checks[name]);
}

function isInside({ left, right, top, bottom }: Box, area: Box): boolean {
  return contains(area, { x: left, y: top }) && contains(area, { x: right, y: bottom });
}
