/** Fixtures for what a protocol draws with `me.draw`. */
import type { Drawing } from '../../../sim-core/kernel/parts/drawing.ts';
import { buildTrace, type EventSpec } from './build-trace.ts';
import type { Fixture } from './fixtures.ts';

const END: EventSpec = { ms: 40, kind: 'timerFired', node: 'S1', type: 'end' };

export const drawingFixtures: readonly Fixture[] = [
  build('drawn-values', [
    draw(5, 'S1', { shape: 'value', text: '[1,0]' }),
    send(5, 'S1', 'S2'),
    deliver(15, 'S2', 'S1', 1),
    draw(15, 'S2', { shape: 'value', text: '[1,1]' }),
    draw(17, 'S2', { shape: 'value', text: '[1,2]' }),
    draw(28, 'S2', { shape: 'flag', text: 'x is chosen' }),
    draw(40, 'S1', { shape: 'value', text: '[2,0]' }),
  ]),
  build('drawn-spans', [
    draw(2, 'S1', { shape: 'span start', name: 'primary' }),
    draw(4, 'S2', { shape: 'span start', name: 'in doubt' }),
    draw(10, 'S1', { shape: 'span start', name: 'commit wait' }),
    { ms: 22, kind: 'crash', node: 'S2' },
    draw(30, 'S1', { shape: 'span end', name: 'commit wait' }),
  ]),
  build(
    'drawn-requests',
    [
      draw(2, 'S2', { shape: 'span start', name: 'book from S1', isRequest: true }),
      draw(10, 'S2', { shape: 'span start', name: 'book from S3', isRequest: true }),
      draw(22, 'S2', { shape: 'span end', name: 'book from S1', isRequest: true }),
      { ms: 32, kind: 'crash', node: 'S2' },
    ],
    ['S1', 'S2', 'S3'],
  ),
  build('drawn-cut', [
    send(2, 'S2', 'S1'),
    draw(8, 'S1', { shape: 'cut', name: 'snapshot' }),
    deliver(12, 'S1', 'S2', 0),
    send(20, 'S1', 'S2'),
    deliver(28, 'S2', 'S1', 3),
    draw(34, 'S2', { shape: 'cut', name: 'snapshot' }),
  ]),
  build('drawn-clocks', [
    draw(12, 'S1', { shape: 'clock', reading: 16_000, uncertainty: 7000 }),
    draw(28, 'S2', { shape: 'clock', reading: 22_000, uncertainty: 0 }),
  ]),
  build(
    'drawn-quorums',
    [
      draw(10, 'S1', { shape: 'quorum', name: 'write', nodes: ['S1', 'S2'] }),
      draw(28, 'S1', { shape: 'quorum', name: 'read', nodes: ['S2', 'S3'] }),
    ],
    ['S1', 'S2', 'S3'],
  ),
  build('drawn-lie', [
    draw(0, 'S1', { shape: 'traitor' }),
    draw(8, 'S1', { shape: 'lie', truth: 'attack' }),
    send(8, 'S1', 'S2'),
    deliver(18, 'S2', 'S1', 2),
  ]),
];

export function draw(ms: number, node: string, drawing: Drawing): EventSpec {
  return { ms, kind: 'fact', node, type: 'drawn', data: drawing };
}

export function send(ms: number, node: string, peer: string): EventSpec {
  return { ms, kind: 'send', node, peer, type: 'tell' };
}

export function deliver(ms: number, node: string, peer: string, cause: number): EventSpec {
  return { ms, kind: 'deliver', node, peer, type: 'tell', cause };
}

function build(name: string, events: readonly EventSpec[], nodes = ['S1', 'S2']): Fixture {
  return { name, trace: buildTrace(nodes, [...events, END]) };
}
