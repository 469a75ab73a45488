/** The live cluster's geometry, for each system and size under random partitions, in any cell. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { byDepth } from '../../../../sim-core/testing/depth.ts';
import { boxAround, contains, overlaps, type Box } from '../../../model/canvas/geometry.ts';
import { isCut } from '../../../model/run/sides.ts';
import { findBand, findDivider, getBodyBox, listControls } from '../../topology/scene/seats.ts';
import { startCluster, type ClusterScene } from './testing/scenes.ts';

const SYSTEMS = [
  ['raft', 3, 7, 'add spare', 'A write 1; timeout S1'],
  ['store', 2, 5, 'A get car', 'A put car red; B get car'],
  ['kvs', 2, 7, 'A chain', 'B launch'],
  ['rpc', 2, 5, 'A audit', 'B deposit 1'],
  ['ring', 2, 5, 'add spare', 'X batch 6'],
] as const;

const cells = fc.record({
  width: fc.integer({ min: 300, max: 800 }),
  height: fc.integer({ min: 280, max: 900 }),
});
const splits = fc.nat(4).chain((most) => fc.array(fc.nat(most), { minLength: 12, maxLength: 12 }));

it.each(SYSTEMS)('nothing overlaps or is clipped in the %s', (system, min, max, first, second) => {
  const rooms = fc.array(cells, { minLength: 6 });
  const property = fc.property(
    fc.integer({ min, max }),
    fc.boolean(),
    splits,
    rooms,
    (size, hasStarted, split, sizes) => {
      const { play, draw } = startCluster(system, { size });
      const { names } = hasStarted ? play(first, 500) : play();
      const sides = [...new Set(split.slice(0, names.length))].map((side) =>
        names.filter((_, lane) => split[lane] === side).join(' '),
      );
      play(...(sides.length > 1 ? [`partition ${sides.join(' | ')}`] : []), second, 55);
      for (const room of sizes) expect(listFaults(draw(room)), JSON.stringify(room)).toEqual([]);
    },
  );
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
    'a side has no count':
      layout.sides.length === 2 && notes.filter(({ ink }) => ink === 'wall').length < 2,
  }).concat(scene.names.flatMap((_, lane) => listNodeFaults(scene, lane, boxes)));
}

function listNodeFaults(scene: ClusterScene, lane: number, boxes: readonly Box[]): string[] {
  const { layout, names, stage, hidden, view } = scene;
  if (hidden.includes(lane)) return [];
  const body = layout.at[lane]!;
  const [box, band] = [getBodyBox(body), findBand(layout, body)];
  const isMember = (one: number): boolean => !view.status.spares.includes(names[one]!);
  return listFailed({
    'is too small': body.radius < Math.min(9, layout.room.height / 70),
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
