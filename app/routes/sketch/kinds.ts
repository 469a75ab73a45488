/** What the screen says about each kind of sketch: its name, an example and its notation. */
import type { SketchKind } from '../../../sim-core/sketches/notation/sketch.ts';

export const KIND_NAMES: Readonly<Record<SketchKind, string>> = {
  diagram: 'Diagram',
  history: 'History',
  logs: 'Raft logs',
};

export const EXAMPLES: Readonly<Record<SketchKind, string>> = {
  diagram: ['P: a>m1 b | c<m3', 'Q: d<m1 e>m2 | f>m3', 'R: g | h<m2'].join('\n'),
  history: [
    'A: |--W(x)1--|    |-----W(x)2-----|',
    'B:              |-R(x)2-|',
    'C:                          |--R(x)1--|',
  ].join('\n'),
  logs: ['S1: 1 1 2 2', 'S2: 1 1 2', 'S3: 1 1 2', 'S4: 1', 'S5: 1 1 3'].join('\n'),
};

type Notation = readonly (readonly [typed: string, meaning: string])[];

const CAPTION = ['# Which …?', 'A caption'] as const;

export const NOTATION: Readonly<Record<SketchKind, Notation>> = {
  diagram: [
    ['P: a b c', 'A process and its events, in order'],
    ['a>m1  b<m1', 'a sends m1, and b receives it. The event’s name is optional.'],
    ['s1  r1', 'The same, as are “send m1” and “receive m1”'],
    ['a->b', 'A message from event a to event b, in a row of its own'],
    ['|  or  |1 |2', 'A cut, or several. Put each in every row.'],
    ['cut: b e', 'A cut just after these events'],
    ['ask: vector, cut', 'Only these questions. Also “lamport”, “concurrent e” and “a->b”.'],
    CAPTION,
  ],
  history: [
    ['A: |--W(x)1--|', 'A call from its start to its end. The column is the time.'],
    ['W(x)1  R(x)1', 'A write and a read. The bars are optional.'],
    ['R(x)?', 'A read whose possible values are wanted'],
    ['R(x)?a  W(y)a+1', 'A write that depends on an earlier read'],
    ['|--W(x)1---', 'A call that never returns'],
    ['cas(x,1,2)=true', 'Also append(x,a), inc(x), enq(a) and deq()=a'],
    ['initial: x=5', 'Initial values other than 0'],
    ['ask: sequential', 'Only these models. Also “linearizable” and “causal”.'],
    CAPTION,
  ],
  logs: [
    ['S1: 1 1 3', 'A server, and the term of each entry'],
    ['2:x  _', 'An entry with its command, and a hole'],
    ['down: S1', 'Servers that have crashed'],
    ['leader: S1', 'The leader, with whose log each other log is checked'],
    ['term: 4', 'The latest term'],
    ['index: 10 11', 'The indices, above logs that do not start at 1'],
    ['ask: votes, safe', 'Only these questions. Also “possible” and “each”.'],
    CAPTION,
  ],
};
