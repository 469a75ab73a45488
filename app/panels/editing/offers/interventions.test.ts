/** Tests of adding, replacing and describing interventions. */
import { expect, it } from 'vitest';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { dropAt, sampleRun } from '../../../testing/sample-run.ts';
import { DELAY, withIntervention, withoutIntervention } from './interventions.ts';
import { formatIntervention } from './format-intervention.ts';
import { messageAt } from './message.ts';
import { findEdit } from './offers.ts';

const { trace, spans } = sampleRun();

it('gives a message the same name at its send and its delivery', () => {
  const { sent, until } = spans.messages[0]!;
  expect(messageAt(trace, sent)).toEqual(messageAt(trace, until));
  const drop = dropAt(trace, sent);
  expect(formatIntervention(drop, 'unordered')).toMatch(/^Drop \w+ 1 from [AB] to server$/);
  expect(formatIntervention(drop, 'ordered')).toMatch(
    /^Drop \w+ 1 from [AB] to server \(connection reset\)$/,
  );
  expect(messageAt(trace, 0)).toBeNull();
});

it('keeps one intervention per message and ignores a repeat', () => {
  const drop = dropAt(trace, spans.messages[0]!.sent);
  const other = dropAt(trace, spans.messages[1]!.sent);
  const once = withIntervention([other], drop);
  expect(once).toEqual([other, drop]);
  expect(withIntervention(once, { ...drop })).toBe(once);
  const duplicated = { ...drop, do: 'duplicate' } as const;
  expect(withIntervention([drop, other], duplicated)).toEqual([other, duplicated]);
  expect(withoutIntervention(once, { ...drop })).toEqual([other]);
});

it('keeps unrelated interventions, without duplicates', () => {
  const { sent } = spans.messages[0]!;
  const drop = dropAt(trace, sent);
  const crash = { do: 'fault', at: 5000, fault: { type: 'crash', node: 'A' } } as const;
  const listed = withIntervention(withIntervention([crash], drop), { ...crash, at: 9000 });
  expect(listed).toEqual([crash, drop, { ...crash, at: 9000 }]);
  expect(withIntervention(listed, { ...crash, at: 9000 })).toBe(listed);
  expect(withoutIntervention(listed, { ...crash })).toEqual([drop, { ...crash, at: 9000 }]);
  expect(formatIntervention(crash, 'ordered')).toBe('A crashes at 5 ms');
});

it('increases the delay of a message each time', () => {
  const { sent } = spans.messages[0]!;
  const delay = (run: OpenRun) =>
    findEdit(run, { on: 'event', event: sent }, 'delay')!.interventions;
  const once = delay(sampleRun());
  const twice = delay(sampleRun({ interventions: once }));
  expect(once).toEqual([{ do: 'delay', by: DELAY, ...messageAt(trace, sent) }]);
  expect(twice).toEqual([{ do: 'delay', by: 2 * DELAY, ...messageAt(trace, sent) }]);
});
