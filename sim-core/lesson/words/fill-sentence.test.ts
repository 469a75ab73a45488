import { expect, it } from 'vitest';
import type { TraceEvent } from '../../trace/event.ts';
import { fillSentence } from './fill-sentence.ts';

const EVENTS = [
  { kind: 'deliver', node: 'file', peer: 'A', data: { value: 1 } },
  { kind: 'deliver', node: 'file', peer: 'B', data: { value: 2 } },
  { kind: 'fact', node: 'file', part: 'storage', peer: '', data: { entry: { term: 3 } } },
  { kind: 'deliver', node: 'file', peer: 'C', data: { value: 4 } },
];
const trace = { event: (index: number) => EVENTS[index] as unknown as TraceEvent };

it('names the event’s node, part and data, but leaves code alone', () => {
  expect(fillSentence('{node} {part} {entry.term} `{node}`', trace, 2)).toBe(
    'file storage 3 `{node}`',
  );
});

it('reads the latest earlier event that matches a named pattern', () => {
  const earlier = { write: { kind: 'deliver' } } as const;
  expect(fillSentence('{write.peer} writes {write.value}', trace, 2, earlier)).toBe('B writes 2');
});

it('returns null if a value or an earlier event is missing', () => {
  expect(fillSentence('{peer}', trace, 2)).toBeNull();
  expect(fillSentence('{crash.node}', trace, 2, { crash: { kind: 'crash' } })).toBeNull();
});
