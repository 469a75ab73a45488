/** The live cluster's geometry, for each system and size under random partitions, in real cells. */
import { groups } from 'd3-array';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { byDepth } from '../../../../sim-core/testing/depth.ts';
import { limit } from '../../topology/scene/seats.ts';
import type { StageSize } from '../../topology/scene/layout.ts';
import { listFaults } from './testing/faults.ts';
import { startCluster } from './testing/scenes.ts';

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

/** The side of each lane, for up to three sides. */
const splits = fc.nat(2).chain((most) => fc.array(fc.nat(most), { minLength: 12, maxLength: 12 }));

it.each(SYSTEMS)(
  'nothing overlaps or is clipped in the %s',
  async (system, min, max, first, second) => {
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
    await fc.assert(property, { numRuns: byDepth(10, 120), endOnFailure: true });
  },
);

it.each(SYSTEMS)(
  'five sides in any cell only shrink the %s',
  async (system, min, max, _, command) => {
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
      expect(
        listFaults(draw(room)).filter((fault) => !/too small|no dial|held/.test(fault)),
      ).toEqual([]);
    });
    await fc.assert(property, { numRuns: byDepth(10, 120), endOnFailure: true });
  },
);
