import { assert, expect, it } from 'vitest';
import { readRecording } from '../../formats/exchange/recording/read.ts';
import { writeRecording } from '../../formats/exchange/recording/write.ts';
import { lightCone, relation } from '../../trace/causality.ts';
import { openTrace } from '../../trace/trace.ts';
import { readSketch } from '../read.ts';
import { isBefore } from './clocks.ts';
import { assignColumns } from './columns.ts';
import type { Diagram } from '../notation/diagram.ts';
import { recordDiagram, traceDiagram } from './recording.ts';

const TEXT = 'P: a>m b | c>self d<self e>lost\nQ: f<m>n | g\nR: | h i<n\nS: j<n | k';

function read(text: string): Diagram {
  const sketch = readSketch(text);
  assert(sketch.ok && sketch.value.kind === 'diagram');
  return sketch.value;
}

it('keeps the happens-before relation of a diagram', () => {
  const diagram = read(TEXT);
  const { trace: data, entries } = traceDiagram(diagram, assignColumns(diagram), 100);
  const trace = openTrace(data);
  diagram.events.forEach((event, index) => {
    const entry = entries[index]!;
    const cone = lightCone(trace, entry);
    const past = entries.map(
      (one) => one !== entry && relation(trace, cone, entry, one) === 'past',
    );
    expect(past).toEqual(diagram.events.map((one) => isBefore(one, event)));
  });
});

it('gives a recording that can be written and read again', () => {
  const recording = recordDiagram(read(TEXT), 'Exam');
  const written = writeRecording(recording);
  assert(written.ok);
  const again = readRecording(written.value);
  assert(again.ok, again.ok ? '' : again.error);
  expect(recording.notices.at(-1)).toContain('a message without a receiver');
  expect(again.value.trace.kind).toEqual(recording.trace.kind);
});

it('moves a receipt until its arrow misses the event on the lane between', () => {
  expect(assignColumns(read('P: a>m\nQ: b\nR: c<m'))).toEqual([1, 2, 4]);
});
