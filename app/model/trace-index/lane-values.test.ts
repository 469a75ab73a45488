import { describe, expect, it } from 'vitest';
import { buildTrace, buildIndex, type EventSpec } from '../../timeline/testing/build-trace.ts';
import { getLaneValues, describeValueChange } from './lane-values.ts';

const CAR = { name: 'car', part: 'part', path: ['car'] };
const OWNER = { name: '', part: 'part', path: ['owner'] };

describe('a lane value', () => {
  it('lasts from the step that set it to the step that replaced it', () => {
    const traceIndex = buildIndex(
      buildTrace(['S1'], [storeAt(2, { car: 'roadster' }), storeAt(9, { car: 'sedan' }), end(20)]),
    );
    expect(formatValues(getLaneValues(traceIndex, { holds: [CAR] }))).toEqual([
      'S1 2..9 car = roadster (roadster), look 0',
      'S1 9..20 car = sedan (sedan), look 1',
    ]);
  });

  it('names a machine’s innermost states before its fields, with one look per state', () => {
    const state = { processing: { payment: 'asking', stock: { held: 'briefly' }, log: {} } };
    const events = [storeAt(2, { car: 'van' }), storeAt(4, { car: 'bus' })];
    const last = { ...storeAt(6, { car: 'bus' }), state };
    const traceIndex = buildIndex(buildTrace(['S1'], [...events, last, end(9)]));
    const holds = [{ name: '', part: 'part', path: [] }, CAR];
    const leaves = 'log, payment.asking, held.briefly';
    expect(formatValues(getLaneValues(traceIndex, { holds }))).toEqual([
      'S1 2..4 serving · car = van (serving), look 0',
      'S1 4..6 serving · car = bus (car = bus · …), look 0',
      `S1 6..9 ${leaves} · car = bus (${leaves}), look 1`,
    ]);
  });

  it('is absent while the node is down', () => {
    const crash: EventSpec = { ms: 9, kind: 'crash', node: 'S1', state: null };
    const traceIndex = buildIndex(buildTrace(['S1'], [storeAt(2, { car: 'van' }), crash, end(20)]));
    expect(formatValues(getLaneValues(traceIndex, { holds: [CAR] }))).toEqual([
      'S1 2..9 car = van (van), look 0',
    ]);
  });

  it('can follow the facts about one key, until the node crashes', () => {
    const commit = (ms: number, key: string, value: string): EventSpec => {
      return { ms, kind: 'fact', node: 'S1', type: 'committed', data: { key, value } };
    };
    const events: EventSpec[] = [
      commit(2, 'car', 'van'),
      commit(4, 'owner', 'Ann'),
      commit(6, 'car', 'sedan'),
      { ms: 9, kind: 'crash', node: 'S1', state: null },
      end(20),
    ];
    const held = { ...CAR, path: ['value'], fact: { type: 'committed', data: { key: 'car' } } };
    const values = getLaneValues(buildIndex(buildTrace(['S1'], events)), { holds: [held] });
    expect(formatValues(values)).toEqual([
      'S1 2..6 car = van (van), look 0',
      'S1 6..9 car = sedan (sedan), look 1',
    ]);
  });

  it('has the same style on all lanes with the same value', () => {
    const events = [
      storeAt(1, { car: 'van' }),
      storeAt(2, { car: 'sedan' }, 'S2'),
      storeAt(3, { car: 'van' }, 'S2'),
      end(9),
    ];
    const { stays } = getLaneValues(buildIndex(buildTrace(['S1', 'S2'], events)), { holds: [CAR] });
    expect(stays.map(({ lane, look }) => [lane, look])).toEqual([
      [0, 0],
      [1, 1],
      [1, 0],
    ]);
  });

  it('has the same style under another name', () => {
    const events = [storeAt(1, { car: 'van' }), storeAt(2, { owner: 'van' }, 'S2'), end(9)];
    const traceIndex = buildIndex(buildTrace(['S1', 'S2'], events));
    const { stays } = getLaneValues(traceIndex, { holds: [CAR, OWNER] });
    expect(stays.map(({ look }) => look)).toEqual([0, 0]);
  });

  it('lists what each step changed in a record, the rarest change first', () => {
    const events = [
      storeAt(1, { car: { miles: 0, colour: 'red' } }),
      storeAt(2, { car: { miles: 5, colour: 'red' } }),
      storeAt(3, { car: { miles: 9, colour: 'blue' } }),
      end(9),
    ];
    const { stays } = getLaneValues(buildIndex(buildTrace(['S1'], events)), { holds: [CAR] });
    expect(stays.slice(1).map(({ changes }) => changes.map(({ text }) => text))).toEqual([
      ['car.miles = 5'],
      ['car.colour = blue', 'car.miles = 9'],
    ]);
  });

  it('combines several values and updates when any of them changes', () => {
    const events = [
      storeAt(1, { car: 'van', owner: 'A' }),
      storeAt(5, { car: 'van', owner: 'B' }),
      storeAt(8, { owner: 'B' }),
      end(9),
    ];
    const { stays } = getLaneValues(buildIndex(buildTrace(['S1'], events)), {
      holds: [CAR, OWNER],
    });
    expect(stays.map(({ text, brief }) => [text, brief])).toEqual([
      ['car = van · A', 'car = van · …'],
      ['car = van · B', 'B · …'],
      ['B', 'B'],
    ]);
  });

  it('has no style of its own on lanes that are coloured by term', () => {
    const events: EventSpec[] = [
      { ...storeAt(1, { car: 'van', currentTerm: 1 }), state: 'leader' },
      { ms: 1, kind: 'fact', node: 'S1', type: 'leads', cause: 0, data: { term: 1 } },
      end(9),
    ];
    const { stays } = getLaneValues(buildIndex(buildTrace(['S1'], events)), { holds: [CAR] });
    expect(stays.map(({ text, look }) => [text, look])).toEqual([['car = van', null]]);
  });

  it('is reported only with the event that changed it', () => {
    const delivery: EventSpec = { ms: 5, kind: 'deliver', node: 'S1', peer: 'A', type: 'put' };
    const events = [
      storeAt(2, { car: 'van' }),
      delivery,
      { ...storeAt(5, { car: 'sedan' }), cause: 1 },
    ];
    const traceIndex = buildIndex(buildTrace(['A', 'S1'], [...events, end(9)]));
    const suffixes = [0, 1, 2, 3].map((event) =>
      describeValueChange(traceIndex, { holds: [CAR] }, event),
    );
    expect(suffixes).toEqual(['; now car = van', '; now car = sedan', '', '']);
  });

  it('is computed once per run', () => {
    const traceIndex = buildIndex(buildTrace(['S1'], [storeAt(2, { car: 'van' }), end(9)]));
    const settings = { holds: [CAR] };
    expect(getLaneValues(traceIndex, settings)).toBe(getLaneValues(traceIndex, { ...settings }));
  });
});

function formatValues({ stays }: ReturnType<typeof getLaneValues>): string[] {
  return stays.map(({ from, until, text, brief, look }) => {
    return `S1 ${from / 1000}..${until / 1000} ${text} (${brief}), look ${look}`;
  });
}

function storeAt(ms: number, context: EventSpec['context'], node = 'S1'): EventSpec {
  return { ms, kind: 'step', node, state: 'serving', context: { ...context } };
}

function end(ms: number): EventSpec {
  return { ms, kind: 'note', node: 'S1', data: 'the end' };
}
