/** The sketches of the built-in courses. `docs/guide/semester.md` has the typed ones' answers. */
import type { SketchStep } from '../../sim-core/teaching/pack.ts';
import { prose } from '../shared/vocabulary.ts';
import { DIAGRAM_SET, HISTORY_SET, LOGS_SET } from './sketch-sets.ts';

export const CLOCK_SKETCHES: readonly SketchStep[] = [
  {
    sketch: 'two-puts',
    title: 'Two puts, one server',
    text: 'Follow the messages backwards and forwards from each event. Which events remain?',
    rows: [
      'A: a>put1 b<reply1',
      'Server: c<put2 d>reply2 e<put1 f>reply1',
      'B: g>put2 h<reply2 i',
      'ask: concurrent a, concurrent b',
    ].join('\n'),
  },
];

export const CUT_SKETCHES: readonly SketchStep[] = [
  {
    sketch: 'stamps-and-cuts',
    text: prose`A message carries its sender’s stamp, and the receiver takes the maximum before it
      counts the event. A cut is consistent if it has the send of every receipt that it has.`,
    generate: DIAGRAM_SET,
  },
];

export const CONSISTENCY_SKETCHES: readonly SketchStep[] = [
  {
    sketch: 'lagging-replica',
    title: 'A read from a lagging replica',
    text: prose`Look for one order of all calls. A linearizable order respects real time, and a
      sequential one only each client’s own order. Under causal consistency, clients may see
      concurrent writes in different orders.`,
    rows: [
      'A: |-W(x)1-|  |-W(x)2-|',
      'B:                       |-R(x)2-|',
      'C:                                  |-R(x)1-|',
    ].join('\n'),
  },
  {
    sketch: 'histories',
    text: 'For each model, find a valid order, or the calls that rule one out.',
    generate: HISTORY_SET,
  },
];

export const RAFT_SKETCHES: readonly SketchStep[] = [
  {
    sketch: 'next-leader',
    title: 'Who can lead next?',
    text: 'Have five students hold one log each, and let each candidate ask for their votes.',
    rows: [
      'S1: 1 1 2 4',
      'S2: 1 1 2 2 2',
      'S3: 1 1 2 4',
      'S4: 1 1',
      'S5: 1 1 2',
      'ask: votes, safe',
    ].join('\n'),
  },
  {
    sketch: 'elections',
    text: 'In an election, a voter compares the last terms first, and then the lengths.',
    generate: LOGS_SET,
  },
];
