/** Tests of edit announcements, effect lookup and the numeric fields of interventions. */
import { describe, expect, it } from 'vitest';
import type { Intervention } from '../../../sim-core/spec/spec.ts';
import { parseSpec } from '../../../sim-core/spec/schema.ts';
import { SAMPLE, sampleRun } from '../../testing/sample-run.ts';
import { findEffectEvent } from './find-effect.ts';
import { describeEdit, describeListChange } from './announce-edit.ts';
import { getNumberFields, parseNumber, formatNumberField } from './numbers.ts';
import { flattenEdits, getEditGroups } from './offers/offers.ts';

const run = sampleRun();
const crash: Intervention = { do: 'fault', at: 30_000, fault: { type: 'crash', node: 'server' } };
const drop: Intervention = { do: 'drop', from: 'A', to: 'B', type: 'put', n: 0, copy: 0 };

describe('an edit announcement', () => {
  it('names the edit and reports the effect', () => {
    expect(describeListChange([], [drop], 'unordered')).toBe('Added: Drop put 1 from A to B.');
    expect(describeListChange([], [drop], 'ordered')).toBe(
      'Added: Drop put 1 from A to B (connection reset).',
    );
    expect(describeListChange([drop], [], 'unordered')).toBe('Removed: Drop put 1 from A to B.');
    expect(describeEdit(run, sampleRun({ interventions: [crash] }))).toMatch(
      /^Added: server crashes at 30 ms\. Now(?: holds)?: .*\./,
    );
  });

  it('reports that the run did not change', () => {
    const late = { ...drop, n: 99 };
    expect(describeEdit(run, sampleRun({ interventions: [late] }))).toMatch(
      /The run did not change\.$/,
    );
  });
});

describe('effect lookup', () => {
  const event = run.spans.messages[0]!.sent;
  const edits = flattenEdits([
    ...getEditGroups(run, { on: 'event', event }),
    ...getEditGroups(run, { on: 'lane', lane: 0, at: 20_000 }),
  ]);
  // One edit of each kind. A targeted fault that only reorders events has no event of its own.
  const kinds = new Map(edits.map(({ id, interventions }) => [id, interventions]));
  it.each([...kinds].filter(([id]) => !['collide', 'loseReplies'].includes(id)))(
    'finds an event for %s',
    (_id, interventions) => {
      const changed = sampleRun({ interventions });
      const matchedNothing = changed.notApplied.length > 0;
      const event = findEffectEvent(changed.trace, interventions[0]!);
      expect(event === null).toBe(matchedNothing);
    },
  );
});

describe('numeric fields', () => {
  const withNumbers = flattenEdits(getEditGroups(run, { on: 'lane', lane: 0, at: 20_000 }))
    .flatMap(({ interventions }) => interventions)
    .flatMap(getNumberFields);

  it('parse back to the value that they show', () => {
    expect(withNumbers.length).toBeGreaterThan(10);
    for (const number of withNumbers) {
      expect(parseNumber(number, formatNumberField(number))).toBe(number.value);
    }
  });

  it('take milliseconds and reject values out of range', () => {
    const [by] = getNumberFields({ ...drop, do: 'delay', by: 10_000 });
    expect(formatNumberField(by!)).toBe('10');
    expect(parseNumber(by!, '12.5')).toBe(12_500);
    expect(by!.with(12_500)).toMatchObject({ do: 'delay', by: 12_500 });
    for (const invalid of ['', 'ten', '-3', '0', '1e9', '9000000000000']) {
      expect(parseNumber(by!, invalid), invalid).toBeNull();
    }
  });

  it('produce a valid run spec at both ends of their range', () => {
    for (const number of withNumbers) {
      for (const value of [number.least, number.most]) {
        const interventions = [number.with(value)];
        expect(parseSpec({ ...SAMPLE, interventions }).ok, number.name).toBe(true);
      }
    }
  });
});
