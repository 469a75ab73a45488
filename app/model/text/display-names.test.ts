/** Tests of the display names that a guide gives to timers and string values. */
import { expect, it } from 'vitest';
import type { DisplayNames } from '../../../sim-core/trace/guide.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { describeEvent } from './sentences.ts';
import { getMessageLabels, getOperationLabels } from './labels.ts';
import { formatKind, formatTimerName } from './format-data.ts';

const WORDS: DisplayNames = {
  timers: { pause: 'think time' },
  values: { alias_already_exists: 'key exists', sedan: 'saloon' },
};
const { trace: original, spans } = sampleRun({ variant: 'both-put', seed: 19 });
const trace = openTrace({ ...original.data, guide: { words: WORDS } });
const events = Array.from({ length: trace.length }, (_, index) => trace.event(index));

it('uses display names in event sentences', () => {
  const text = events.map(({ index }) => describeEvent(trace, index)).join('\n');
  expect(text).toContain('“think time” timer fired');
  expect(text).toContain('put failed: key exists');
  expect(text).toContain('reply (error key exists)');
  expect(text).not.toMatch(/timer pause|alias_already_exists/);
});

it('uses display names in diagram labels', () => {
  const labels = events.flatMap(({ kind, said }) => {
    return kind === 'send' && said ? getMessageLabels(said.type, said.data) : [];
  });
  expect(labels).toEqual(expect.arrayContaining(['key exists', 'put car=saloon']));
  const bars = spans.operations.map((operation) =>
    getOperationLabels(operation, { words: WORDS }).join('|'),
  );
  expect(bars.join()).toMatch(/key exists/);
  expect(bars.join()).not.toMatch(/sedan|alias_already_exists/);
});

it('leaves the raw events unchanged', () => {
  const raw = events.map(({ type, data }) => JSON.stringify([type, data])).join();
  expect(raw).toMatch(/alias_already_exists/);
  expect(raw).not.toMatch(/key exists|think time|saloon/);
});

it('shows the timer “patience” as “timeout” unless the guide renames it', () => {
  expect(formatTimerName('client/patience')).toBe('timeout');
  expect(formatTimerName('client/patience', WORDS)).toBe('timeout');
  expect(formatTimerName('client/patience', { timers: { patience: 'retry' } })).toBe('retry');
  expect(formatTimerName('raft/constructor', WORDS)).toBe('constructor');
});

it('gives the event kind “weather” a display name', () => {
  expect([formatKind('weather'), formatKind('send')]).toEqual(['network conditions', 'send']);
});

it('omits the field name of a numeric “by” argument', () => {
  expect(getMessageLabels('add', { by: 1 })[0]).toBe('add 1');
  expect(getMessageLabels('grant', { by: 'A' })[0]).toBe('grant by A');
});
