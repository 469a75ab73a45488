import { describe, expect, it } from 'vitest';
import { sampleRun } from '../../testing/sample-run.ts';
import { getBackground } from './background.ts';
import { getTraceIndex } from './trace-index.ts';

const { trace, spans } = sampleRun({ scenario: 'raft/replication', variant: 'after-one' });
const traceIndex = getTraceIndex(trace, spans);

describe('background traffic', () => {
  it('is every message of a type that the lesson does not list', () => {
    const background = getBackground(traceIndex, { messages: ['AppendEntries'] });
    const types = spans.messages.flatMap(({ sent }, span) =>
      background?.messages[span] === 1 ? trace.type(sent) : [],
    );
    expect(new Set(types)).toContain('AppendEntriesReply');
    expect(types).not.toContain('AppendEntries');
    expect(types.length).toBeLessThan(spans.messages.length);
  });

  it('is absent if the lesson lists no types, or none that the run has', () => {
    expect(getBackground(traceIndex, null)).toBeNull();
    expect(getBackground(traceIndex, { holds: [] })).toBeNull();
    expect(getBackground(traceIndex, { messages: ['put'] })).toBeNull();
  });

  it('keeps the listed messages that are not idle', () => {
    const background = getBackground(traceIndex, { messages: ['AppendEntries'] });
    const significant =
      background?.significant.longest({ from: 0, until: trace.ends }, 10_000) ?? [];
    expect(significant.length).toBeGreaterThan(0);
    for (const span of significant) {
      expect(trace.type(spans.messages[span]!.sent)).toBe('AppendEntries');
      expect(traceIndex.idle.messages[span]).toBe(0);
    }
  });
});
