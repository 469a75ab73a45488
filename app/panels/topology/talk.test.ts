import { describe, expect, it } from 'vitest';
import { openMoments } from '../../../sim-core/trace/moment.ts';
import { spansOf } from '../../../sim-core/trace/spans.ts';
import { recorded, type WrittenEvent } from '../../timeline/testing/recorded.ts';
import { layOutNodes } from './layout.ts';
import { nodeSentence, nodeWords } from './node-words.ts';
import { groundOf, type Stage } from './scene.ts';
import { talkOf } from './talk.ts';

const ASK = { kind: 'send', node: 'A', peer: 'S1', type: 'ask' } as const;
const CAME = { kind: 'deliver', node: 'S1', peer: 'A', type: 'ask' } as const;

describe('an inbox', () => {
  it('holds inputs that have arrived but are not handled yet', () => {
    const { talk } = worldOf([
      { ms: 1, ...ASK, n: 0 },
      { ms: 1, ...ASK, n: 1 },
      { ms: 2, ...CAME, n: 0, cause: 0 },
      { ms: 3, ...CAME, n: 1, cause: 1 },
      { ms: 5, kind: 'step', node: 'S1', type: 'ask', cause: 2 },
      { ms: 6, kind: 'step', node: 'S1', type: 'ask', cause: 3 },
    ]);
    expect([0, 1, 2, 3, 4, 5].map((event) => talk.waiting(1, event))).toEqual([0, 0, 1, 2, 1, 0]);
    expect(talk.waiting(0, 3)).toBe(0);
  });

  it('is empty if every input is handled on arrival', () => {
    const { talk } = worldOf([
      { ms: 1, ...ASK },
      { ms: 2, ...CAME, cause: 0 },
      { ms: 2, kind: 'step', node: 'S1', type: 'ask', cause: 1 },
    ]);
    expect(talk.waiting(1, 1)).toBe(0);
  });
});

describe('a link', () => {
  const talked: readonly WrittenEvent[] = [{ ms: 1, ...ASK }];

  it.each<[string, readonly WrittenEvent[]]>([
    ['open', []],
    ['clogged', [{ ms: 2, kind: 'clog', data: { from: 'A', to: 'S1' } }]],
    ['open', [{ ms: 2, kind: 'clog', data: { from: 'S2', to: 'S1' } }]],
    ['broken', [{ ms: 2, kind: 'linkDown', node: 'S1', peer: 'A' }]],
    ['closed', [{ ms: 2, kind: 'partition', data: { type: 'isolate', node: 'A' } }]],
    ['closed', [{ ms: 2, kind: 'partition', data: { type: 'oneWay', from: ['S1'], to: ['A'] } }]],
  ])('is %s after %j', (state, events) => {
    expect(groundOf(worldOf([...talked, ...events])).links.map((link) => link.state)).toEqual([
      state,
    ]);
  });
});

describe('a node’s description', () => {
  it.each<[string, readonly WrittenEvent[]]>([
    ['S1: not started', []],
    ['S1: serving', [{ ms: 1, kind: 'start', node: 'S1', state: 'serving' }]],
    [
      'S1: serving · paused',
      [
        { ms: 1, kind: 'start', node: 'S1', state: 'serving' },
        { ms: 2, kind: 'pause', node: 'S1' },
      ],
    ],
    [
      'S1: down',
      [
        { ms: 1, kind: 'start', node: 'S1', state: 'serving' },
        { ms: 2, kind: 'crash', node: 'S1' },
      ],
    ],
  ])('is "%s"', (sentence, events) => {
    const { moment } = worldOf([{ ms: 0, ...ASK }, ...events]);
    expect(nodeSentence('S1', nodeWords(moment, 1), [])).toBe(sentence);
  });
});

/** Returns the stage after the last of these events. */
function worldOf(events: readonly WrittenEvent[]): Stage {
  const trace = recorded(['A', 'S1', 'S2'], events);
  const spans = spansOf(trace);
  const talk = talkOf(trace, spans);
  const layout = layOutNodes(trace.nodes, talk, 'columns', { width: 600, height: 400 });
  const event = trace.length - 1;
  return { trace, spans, talk, layout, moment: openMoments(trace, spans)(event), event };
}
