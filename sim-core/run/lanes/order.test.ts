import { expect, it } from 'vitest';
import { orderLanes, type Wire } from './order.ts';

it.each([
  ['a server goes between two clients', 'c1 c2 s', 'c1-s c2-s', 'c1 s c2'],
  ['a chain is straightened', 'c1 c2 r0 r1 r2', 'c2-r2 c1-r1 r0-r1 r0-r2', 'c2 r2 r0 r1 c1'],
  ['a ring is opened', 'c1 r0 r1 r2 c2', 'c1-r1 c1-c2 r0-r1 r0-r2 r2-c2', 'c1 r1 r0 r2 c2'],
  ['a leader stays among its peers', 's1 s2 s3', 's1-s3 s2-s3', 's1 s2 s3'],
  ['a silent node keeps every lane in place', 'c x s', 'c-s', 'c x s'],
  ['a series stays together', 'm w1 w2 w3', 'm-w1 m-w2 m-w3', 'm w1 w2 w3'],
  ['a group keeps its order', 'c1 c2 r d', 'c1-r c1-d c2-r', 'd c1 r c2'],
  [
    'a small gain moves nothing',
    'c s1 s2 s3 s4',
    'c-s3 s1-s2 s1-s3 s1-s4 s2-s3 s2-s4 s3-s4',
    'c s1 s2 s3 s4',
  ],
])('%s', (_, declared, wiring, expected) => {
  const names = declared.split(' ');
  const wires = wiring.split(' ').map((wire): Wire => {
    const [a = '', b = ''] = wire.split('-');
    return [names.indexOf(a), names.indexOf(b)];
  });
  const nodes = names.map((name) => ({ group: name.charAt(0) }));
  expect(orderLanes(nodes, wires).map((lane) => names[lane])).toEqual(expected.split(' '));
});
