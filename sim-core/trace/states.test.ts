/** Node states compared with a plain list of copies, as parts and fields are added and removed. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { START } from '../base/time.ts';
import { applyEdit, anyEdit, type EditedData } from '../testing/edits.ts';
import { stateText } from '../testing/tiny.ts';
import {
  toTraceEvent,
  formatState,
  buildTrace,
  type ScriptedState,
  type ScriptedEvent,
} from '../testing/events/scripted-trace.ts';
import { getTraceSize } from './columns.ts';
import { recordTrace } from './recorder/record.ts';
import { listMachineChanges } from './states.ts';
import { openTrace, type Trace } from './trace.ts';

const NODES = ['A', 'B'];

/** One step on a node: a field changes, or a part is added, removed or changes state. */
const anyStep = fc.record({
  node: fc.constantFrom(...NODES),
  part: fc.constantFrom('raft', 'watcher#1', 'watcher#7'),
  what: fc.constantFrom('edit', 'edit', 'edit', 'edit', 'persist', 'value', 'timers', 'end', 'die'),
  edit: anyEdit,
  pick: fc.nat(5),
});
type Step = typeof anyStep extends fc.Arbitrary<infer T> ? T : never;

describe('the state of a node', () => {
  it('equals a plain copy at every event', async () => {
    await fc.assert(
      fc.property(fc.array(anyStep, { minLength: 1, maxLength: 120, size: 'max' }), (steps) => {
        const events = toEvents(steps);
        const trace = buildTrace(NODES, events);
        const wrong = events.flatMap((_, event) => NODES.filter((node) => !is(trace, node, event)));
        expect(wrong).toEqual([]);

        function is(read: Trace, node: string, event: number): boolean {
          const last = events.findLastIndex((one, i) => i <= event && one.node === node);
          const state = read.stateAt(NODES.indexOf(node), event);
          if (last < 0 || state === null) return last < 0 && state === null;
          const left = events[last]?.left;
          return left !== undefined && stateText(state.parts, state.timers) === formatState(left);
        }
      }),
      { numRuns: 60 },
    );
  });

  it('names the step that last changed something, and is null before the first', () => {
    const one = { parts: { raft: { context: { log: [1] } } } };
    const same = { parts: { raft: { context: { log: [1] } } } };
    const two = { parts: { raft: { context: { log: [1, 2] } } } };
    const trace = buildTrace(NODES, [
      step('B', one),
      step('A', one),
      step('A', same),
      step('A', two),
    ]);
    const steps = [0, 1, 2, 3].map((event) => trace.stateAt(0, event)?.step ?? null);
    expect(steps).toEqual([null, 1, 1, 3]);
  });

  it('drops removed parts and fields, and restores them when they return', () => {
    const both = { parts: { store: { context: {} }, 'watcher#7': { context: { key: 'x' } } } };
    const alone = { parts: { store: { context: {} } } };
    const dead = { parts: {} };
    const trace = buildTrace(
      NODES,
      [both, alone, dead, both].map((left) => step('A', left)),
    );
    const parts = [0, 1, 2, 3].map((event) => trace.stateAt(0, event)?.parts.map((p) => p.name));
    const store = 'store';
    const watcher = 'watcher#7';
    expect(parts).toEqual([[store, watcher], [store], [], [store, watcher]]);
    expect(trace.stateAt(0, 3)?.parts[1]?.context).toEqual({ key: 'x' });
  });

  it('after a step with nested steps is the state at the end of that step', () => {
    const recorder = recordTrace([{ name: 'A', group: 'all', parts: [], threads: [] }]);
    const leave = (step: number, ...parts: string[]) =>
      recorder.settled?.(step, {
        name: 'A',
        parts: parts.map((name) => ({ name, value: step, context: {}, durable: null })),
        timers: () => [],
      });
    for (let index = 0; index < 8; index++) recorder.event(toTraceEvent({ kind: 'note' }, index));
    leave(1, 'a');
    leave(5, 'a', 'watcher#1');
    leave(3, 'a', 'watcher#1');
    leave(7, 'a');
    const { stateAt } = openTrace(recorder.finish(START, []));
    const read = [0, 1, 2, 3, 4, 5, 6, 7].map((event) => stateAt(0, event));
    expect(read.map((state) => state?.step ?? -1)).toEqual([-1, 1, 1, 3, 3, 3, 3, 7]);
    expect(read.map((state) => state?.parts.length ?? 0)).toEqual([0, 1, 1, 2, 2, 2, 2, 1]);
  });

  it('lists timers by name', () => {
    const trace = buildTrace(NODES, [step('A', { parts: {}, timers: ['raft/b', 'raft/a'] })]);
    expect(trace.stateAt(0, 0)?.timers).toEqual(['raft/a', 'raft/b']);
  });

  it('distinguishes fields whose names contain spaces', () => {
    const context = { 'next index': 1, 'next  index': 2, next: 3, ' ': 4, '': 5 };
    const trace = buildTrace(NODES, [step('A', { parts: { raft: { context } } })]);
    expect(trace.stateAt(0, 0)?.parts[0]?.context).toEqual(context);
  });

  it('is compact when five servers append to one log, in memory and on disk', () => {
    const servers = ['S1', 'S2', 'S3', 'S4', 'S5'];
    const events: ScriptedEvent[] = [];
    let log: readonly EditedData[] = [];
    for (let index = 0; index < 300; index++) {
      log = [...log, { term: 1, command: { key: 'x', value: index } }];
      const mine = [...log];
      const durable = { currentTerm: 1, log: [...log] };
      const left = { parts: { raft: { context: { currentTerm: 1, log: mine }, durable } } };
      for (const node of servers) events.push(step(node, left));
    }
    const trace = buildTrace(servers, events);
    expect(trace.stateAt(4, events.length - 1)?.parts[0]?.durable).toEqual({ currentTerm: 1, log });
    // 18 bytes of columns, two changes of 9 bytes each, and a fifth of the new rows.
    expect(getTraceSize(trace.data) / trace.length).toBeLessThan(18 + 2 * 9 + 80);
  });
});

it('state machine changes are listed in step order, including removed parts', () => {
  const on = { parts: { a: { value: 'on', context: {} }, b: { value: { x: 'y' }, context: {} } } };
  const off = { parts: { a: { value: 'off', context: {} } } };
  const trace = buildTrace(NODES, [step('A', on), step('B', off), step('A', off)]);
  expect(listMachineChanges(trace.data)).toEqual([
    { step: 0, lane: 0, part: 'a', field: '', value: 'on' },
    { step: 0, lane: 0, part: 'b', field: '', value: { x: 'y' } },
    { step: 1, lane: 1, part: 'a', field: '', value: 'off' },
    { step: 2, lane: 0, part: 'a', field: '', value: 'off' },
    { step: 2, lane: 0, part: 'b', field: '', value: null, isRemoved: true },
  ]);
});

function step(node: string, left: ScriptedState): ScriptedEvent {
  return { kind: 'step', node, left };
}

type Parts = ScriptedState['parts'];

/** Converts each step to an event with the resulting state of its node. */
function toEvents(steps: readonly Step[]): ScriptedEvent[] {
  const nodes = new Map<string, Required<ScriptedState>>();
  return steps.map((one) => {
    const before = nodes.get(one.node) ?? { parts: {}, timers: [] };
    const after = { parts: partsAfter(before.parts, one), timers: timersAfter(before.timers, one) };
    nodes.set(one.node, after);
    return step(one.node, after);
  });
}

function partsAfter(parts: Parts, { part: name, what, edit, pick }: Step): Parts {
  const part = parts[name] ?? { context: {} };
  if (what === 'die') return {};
  if (what === 'end') return Object.fromEntries(Object.entries(parts).filter(([n]) => n !== name));
  if (what === 'edit') return { ...parts, [name]: { ...part, context: edited(part.context) } };
  if (what === 'persist') return { ...parts, [name]: { ...part, durable: { ...part.context } } };
  if (what === 'value') return { ...parts, [name]: { ...part, value: { at: String(pick) } } };
  return parts;

  function edited(context: EditedData): EditedData {
    return applyEdit(context, edit);
  }
}

function timersAfter(timers: readonly string[], { part, what, pick }: Step): readonly string[] {
  if (what === 'die') return [];
  return what === 'timers' ? [`${part}/b${pick}`, `${part}/a`].slice(pick % 3) : timers;
}
