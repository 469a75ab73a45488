import { describe, expect, it } from 'vitest';
import { sampleRun } from '../testing/sample-run.ts';
import { backgroundOf } from './background.ts';
import { surveyOf } from './survey.ts';

const { trace, spans } = sampleRun({ scenario: 'raft/replication', variant: 'after-one' });
const survey = surveyOf(trace, spans);

describe('background traffic', () => {
  it('is every message of a type that the lesson does not list', () => {
    const background = backgroundOf(survey, { messages: ['AppendEntries'] });
    const types = spans.messages.flatMap(({ sent }, journey) =>
      background?.messages[journey] === 1 ? trace.type(sent) : [],
    );
    expect(new Set(types)).toContain('AppendEntriesReply');
    expect(types).not.toContain('AppendEntries');
    expect(types.length).toBeLessThan(spans.messages.length);
  });

  it('is absent if the lesson lists no types, or none that the run has', () => {
    expect(backgroundOf(survey, null)).toBeNull();
    expect(backgroundOf(survey, { holds: [] })).toBeNull();
    expect(backgroundOf(survey, { messages: ['put'] })).toBeNull();
  });

  it('keeps the listed messages that are not idle', () => {
    const background = backgroundOf(survey, { messages: ['AppendEntries'] });
    const told = background?.significant.longest({ from: 0, until: trace.ends }, 10_000) ?? [];
    expect(told.length).toBeGreaterThan(0);
    for (const journey of told) {
      expect(trace.type(spans.messages[journey]!.sent)).toBe('AppendEntries');
      expect(survey.idle.messages[journey]).toBe(0);
    }
  });
});
