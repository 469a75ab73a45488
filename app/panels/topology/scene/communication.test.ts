import { describe, expect, it } from 'vitest';
import { openMoments } from '../../../../sim-core/trace/moment.ts';
import { computeSpans } from '../../../../sim-core/trace/spans.ts';
import { buildTrace, type EventSpec } from '../../../timeline/testing/build-trace.ts';
import { describeNode, getNodeCaption } from './node-text.ts';
import { computeGround, type Stage } from './scene.ts';
import { worldAt } from './testing/world.ts';

const ASK = { kind: 'send', node: 'A', peer: 'S1', type: 'ask' } as const;
const DELIVER = { kind: 'deliver', node: 'S1', peer: 'A', type: 'ask' } as const;

describe('an inbox', () => {
  it('holds inputs that have arrived but are not handled yet', () => {
    const { talk } = createStage([
      { ms: 1, ...ASK, n: 0 },
      { ms: 1, ...ASK, n: 1 },
      { ms: 2, ...DELIVER, n: 0, cause: 0 },
      { ms: 3, ...DELIVER, n: 1, cause: 1 },
      { ms: 5, kind: 'step', node: 'S1', type: 'ask', cause: 2 },
      { ms: 6, kind: 'step', node: 'S1', type: 'ask', cause: 3 },
    ]);
    expect([0, 1, 2, 3, 4, 5].map((event) => talk.waiting(1, event))).toEqual([0, 0, 1, 2, 1, 0]);
    expect(talk.waiting(0, 3)).toBe(0);
  });

  it('is empty if every input is handled on arrival', () => {
    const { talk } = createStage([
      { ms: 1, ...ASK },
      { ms: 2, ...DELIVER, cause: 0 },
      { ms: 2, kind: 'step', node: 'S1', type: 'ask', cause: 1 },
    ]);
    expect(talk.waiting(1, 1)).toBe(0);
  });
});

describe('a link', () => {
  const talked: readonly EventSpec[] = [{ ms: 1, ...ASK }];

  it.each<[string, readonly EventSpec[]]>([
    ['open', []],
    ['clogged', [{ ms: 2, kind: 'clog', data: { from: 'A', to: 'S1' } }]],
    ['open', [{ ms: 2, kind: 'clog', data: { from: 'S2', to: 'S1' } }]],
    ['broken', [{ ms: 2, kind: 'linkDown', node: 'S1', peer: 'A' }]],
    ['closed', [{ ms: 2, kind: 'partition', data: { type: 'groups', groups: [['A'], ['S1']] } }]],
    ['closed', [{ ms: 2, kind: 'partition', data: { type: 'oneWay', from: ['S1'], to: ['A'] } }]],
  ])('is %s after %j', (state, events) => {
    expect(
      computeGround(createStage([...talked, ...events])).links.map((link) => link.state),
    ).toEqual([state]);
  });
});

describe('a node’s description', () => {
  it.each<[string, readonly EventSpec[]]>([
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
    const { moment } = createStage([{ ms: 0, ...ASK }, ...events]);
    expect(describeNode('S1', getNodeCaption(moment, 1), [])).toBe(sentence);
  });
});

/** Returns the stage after the last of these events. */
function createStage(events: readonly EventSpec[]): Stage {
  const trace = buildTrace(['A', 'S1', 'S2'], events);
  const spans = computeSpans(trace);
  return worldAt({ trace, spans, momentAt: openMoments(trace, spans) }, trace.length - 1);
}
