/** Inspector data for real runs: causes, counts and changes. */
import { expect, it } from 'vitest';
import type { Json } from '../../../sim-core/base/json.ts';
import { lightCone, relation } from '../../../sim-core/trace/causality.ts';
import { clearSelection, goTo, goToCause, START } from '../../session/player.ts';
import { listVisibleEvents } from '../../model/axis/steps.ts';
import { dropAt, sampleRun } from '../../testing/sample-run.ts';
import { buildTrace } from '../../timeline/testing/build-trace.ts';
import { formatState, findInputRange, partsAfter } from '../../model/trace-index/changes.ts';
import { findCauses } from '../../model/trace-index/causes.ts';
import { formatData, getFields, formatFields } from '../../model/text/format-data.ts';

const { trace, spans } = sampleRun();
const shown = listVisibleEvents(trace, false);

it('follows causes from any shown event through its past to the start', () => {
  for (const event of shown) {
    let at = event;
    for (let steps = 0; steps <= trace.length; steps++) {
      const { cause, before } = findCauses(trace, at, false);
      if (cause === null) break;
      for (const reason of [cause, before ?? cause]) {
        expect(reason).toBeLessThan(at);
        expect(relation(trace, lightCone(trace, at), at, reason)).toBe('past');
      }
      at = cause;
    }
    expect(findCauses(trace, at, false)).toEqual({ cause: null, before: null });
  }
});

it('shows the disk contents of a crashed process', () => {
  const vote = { scenario: 'raft/forgotten-vote', variant: 'on-the-disk', seed: 1 };
  const { trace: run } = sampleRun(vote);
  const events = Array.from({ length: run.length }, (_, event) => event);
  const crash = events.find((event) => run.kind(event) === 'crash')!;
  const [part] = partsAfter(run, crash);
  expect(part).toMatchObject({ name: 'raft', value: 'on its disk' });
  const fieldNames = part!.fields.branches.map(({ name }) => name).sort();
  expect(fieldNames).toEqual(['currentTerm', 'log', 'votedFor']);
});

it('keeps the trail of followed causes until the user navigates elsewhere', () => {
  const { until } = spans.messages[0]!;
  const cause = findCauses(trace, until, false).cause ?? -1;
  const further = findCauses(trace, cause, false).cause ?? -1;
  const asked = { ...START, ...goToCause(cause, until, trace)({ ...START, selected: until }) };
  expect(asked).toMatchObject({ selected: cause, causes: [until] });
  const again = { ...asked, ...goToCause(further, cause, trace)(asked) };
  expect(again).toMatchObject({ selected: further, causes: [until, cause] });
  expect(goTo(until, trace)(again)).toMatchObject({ causes: [] });
  expect(clearSelection()(again)).toMatchObject({ causes: [] });
});

it('gives the send and the receiver’s previous event as causes of a delivery', () => {
  const { until } = spans.messages.findLast(({ fate }) => fate === 'delivered')!;
  const { cause, before } = findCauses(trace, until, false);
  expect(cause).toBe(trace.cause(until));
  expect(trace.lane(before!)).toBe(trace.lane(until));
});

it('does not treat one message of a broadcast as the cause of another', () => {
  const spec = { scenario: 'raft/election', variant: 'nearly-equal', seed: 1 };
  const { trace: election, spans: of } = sampleRun(spec);
  const asked = of.messages.filter(({ sent }) => election.type(sent) === 'RequestVote').slice(0, 4);
  const reasons = asked.map(({ sent }) => findCauses(election, sent, false));
  expect(new Set(reasons.map(({ cause }) => cause)).size).toBe(1);
  expect(election.kind(reasons[0]!.cause!)).toBe('timerFired');
  expect(reasons.every(({ before }) => before === null)).toBe(true);
});

it('attributes a timer’s cancellation to its trigger, not to the timer being set', () => {
  const { set, ended } = spans.timers.find(
    (timer) => timer.ended >= 0 && trace.kind(timer.ended) === 'timerCancelled',
  )!;
  const cause = findCauses(trace, ended, false).cause!;
  expect(trace.kind(cause)).toBe('deliver');
  expect(cause).toBeGreaterThan(set);
});

it('gives no cause for a scheduled fault', () => {
  const crash = { do: 'fault', at: 5000, fault: { type: 'crash', node: 'A' } } as const;
  const { trace: run } = sampleRun({ interventions: [crash] });
  const crashed = listVisibleEvents(run, false).find((event) => run.kind(event) === 'crash')!;
  expect(findCauses(run, crashed, false)).toEqual({ cause: null, before: null });
});

it('shows the changes made by a delivery, and none for a lost message', () => {
  const { sent, until } = spans.messages[0]!;
  expect(listChanges(until)).toContain('store entries');
  const { last } = findInputRange(trace, until);
  expect(trace.at(last)).toBe(trace.at(until));
  expect(listChanges(last)).toEqual(listChanges(until));
  const lost = sampleRun({ interventions: [dropAt(trace, sent)] });
  const drop = lost.spans.messages[0]!.until;
  expect(lost.trace.kind(drop)).toBe('lose');
  expect(listChanges(drop, lost.trace)).toEqual([]);
});

it('shows a node after it has fully handled an input, including a call’s result', () => {
  const { operations } = spans;
  const { ended } = operations.find(({ node, name }) => node === 'B' && name === 'get')!;
  const read = trace.event(ended).data;
  const program = partsAfter(trace, ended).find(({ name }) => name === 'program')!;
  expect(program.value).toBe('done');
  const field = program.fields.branches.find(({ name }) => name === 'read');
  expect(field).toMatchObject({ value: getValue(read), became: 'changed' });
  // Every event from the reply's delivery to the step that handles it shows the same state.
  const { first, last } = findInputRange(trace, ended);
  expect(trace.kind(first)).toBe('deliver');
  for (let event = first; event <= last; event++) {
    expect(partsAfter(trace, event)).toEqual(partsAfter(trace, ended));
  }
});

it('shows the changes of a queued input at the step that handles it', () => {
  const late = buildTrace(
    ['S1'],
    [
      { ms: 0, kind: 'start', node: 'S1', state: 'idle' },
      { ms: 5, kind: 'deliver', node: 'S1', peer: 'S2', type: 'ask' },
      { ms: 9, kind: 'step', node: 'S1', type: 'ask', cause: 1, state: 'asked' },
      { ms: 9, kind: 'note', node: 'S1', data: 'done' },
    ],
  );
  expect(findInputRange(late, 3)).toEqual({ first: 2, last: 3 });
  expect(partsAfter(late, 3)).toMatchObject([{ value: 'asked', was: 'idle' }]);
  expect(partsAfter(late, 1)).toMatchObject([{ value: 'idle', was: '' }]);
});

it('separates simultaneous events that have different nodes or sources', () => {
  const starts = listVisibleEvents(trace, true).filter((event) => trace.kind(event) === 'start');
  const spansOfStarts = starts.map((start) => findInputRange(trace, start));
  spansOfStarts.forEach(({ first, last }, place) => {
    expect(first).toBe(starts[place]);
    expect(trace.lane(last)).toBe(trace.lane(first));
  });
});

it('formats data', () => {
  expect(formatFields({ alias: 'car', content: null, n: 3 })).toBe('alias car, n 3');
  expect(formatData({ car: { content: 'sedan', version: 2 } })).toBe(
    '(car (content sedan, version 2))',
  );
  expect(formatData([1, 'two', null])).toBe('[1, two, none]');
  expect(formatData({})).toBe('nothing');
  const command = { clientId: 'A', sequenceNum: 2, command: { op: 'write', value: 3 } };
  const entries = [
    { term: 1, command },
    { term: 4, command: null },
  ];
  expect(formatFields({ entries })).toBe('entries [write 3 (A#2) of term 1, no-op of term 4]');
  expect(formatState({ running: 'idle' })).toBe('running · idle');
});

/** Returns "part field" for every field that is marked as changed. */
function listChanges(event: number, of = trace): readonly string[] {
  return partsAfter(of, event).flatMap(({ name, fields }) =>
    fields.branches.flatMap((field) => (field.became === 'same' ? [] : [`${name} ${field.name}`])),
  );
}

function getValue(data: Json): Json | undefined {
  return getFields(data)['value'];
}
