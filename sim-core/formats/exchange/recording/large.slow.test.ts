/** Recordings at the size limit. `npm run bench -- checkers` measures the time to read one. */
import { expect, it } from 'vitest';
import { largeRecording, openRecording } from '../../../testing/histories/recording-file.ts';
import { buildTrace } from '../../../testing/events/scripted-trace.ts';
import { MAX_RECORDING_BYTES } from './recording.ts';
import { writeRecording } from './write.ts';

it('a file of fifty million bytes is read completely', () => {
  const text = largeRecording();
  expect(MAX_RECORDING_BYTES / text.length).toBeCloseTo(1, 1);
  const { trace, notices } = openRecording(text);
  expect([trace.length, notices]).toEqual([464_000, []]);
});

it('a run that would exceed the size limit is not written', () => {
  const data = 'x'.repeat(1_000_000);
  const { data: trace } = buildTrace(
    ['A'],
    Array.from({ length: 51 }, () => ({ kind: 'note', node: 'A', data })),
  );
  const empty = { title: '', begins: 0, verdicts: [], measured: [], notices: [] };
  expect(writeRecording({ ...empty, links: 'ordered', trace })).toEqual({
    ok: false,
    error: expect.stringMatching(/^This run is too long to save as a recording: the limit is /),
  });
});
