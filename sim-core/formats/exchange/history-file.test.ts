import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Json } from '../../base/json.ts';
import { MODELS } from '../../checkers/models/all.ts';
import { findModel, MAX_HISTORY_BYTES, MAX_EVENTS, parseHistory } from './history-file.ts';

type Event = { readonly [field: string]: Json };

const A = { process: 'A' };
const B = { process: 'B' };
const write = (value: Json) => ({ type: 'invoke', operation: 'write', args: { value } });
const read = { type: 'invoke', operation: 'read' };
const done = { type: 'ok' };
const returned = (value: Json) => ({ type: 'ok', value });
const lost = { type: 'info' };

describe('a history', () => {
  it('pairs invocations and completions into operations', () => {
    const events = [
      { ...A, ...write(1), time: 10 },
      { process: 7, ...read, key: '', time: 10 },
      { ...A, ...done, operation: 'write', time: 12 },
      { process: '7', ...returned(1), key: '' },
    ];
    const result = parseHistory(file(events));
    const common = { process: 0, key: '', request: '', point: -1, error: '' };
    const first = { ...common, node: 'A', name: 'write', args: { value: 1 }, value: null };
    const second = { ...common, node: '7', name: 'read', args: {}, value: 1 };
    expect(result).toMatchObject({
      ok: true,
      value: {
        operations: [
          { ...first, begun: 0, ended: 2, outcome: 'ok' },
          { ...second, begun: 1, ended: 3, outcome: 'ok' },
        ],
      },
    });
  });

  it('leaves an `info` operation open and continues as a new process', () => {
    const events = [
      { ...A, ...write(1) },
      { ...A, ...lost, error: 'timeout' },
      { ...A, ...write(2) },
      { ...B, ...write(3) },
      { ...A, ...done },
    ];
    const open = { ended: Infinity, outcome: 'info' };
    expect(parseOperations(events)).toMatchObject([
      { process: 0, ...open, error: 'timeout' },
      { process: 1, ended: 4, outcome: 'ok' },
      { node: 'B', process: 0, ...open, error: '' },
    ]);
  });

  it('keeps the error of a failure', () => {
    const cas = { type: 'invoke', operation: 'cas', args: { from: 1, to: 2 } };
    const events = [
      { ...A, ...cas },
      { ...A, type: 'fail', error: 'mismatch' },
    ];
    const result = parseHistory(file(events, { model: 'cas-register' }));
    const operation = { ended: 1, outcome: 'fail', error: 'mismatch' };
    expect(result).toMatchObject({ ok: true, value: { operations: [operation] } });
  });

  it('may have no events', () => {
    expect(parseOperations([])).toEqual([]);
  });

  it("prefers the caller's model to its own", () => {
    const queue = findModel('queue');
    const result = parseHistory(file([]), queue.ok ? { model: queue.value } : {});
    expect(result.ok && result.value.model.name).toBe('queue');
  });

  it("prefers the caller's initial values to its own", () => {
    const text = file([], { initial: { x: 1, y: 2 } });
    const own = parseHistory(text);
    const other = parseHistory(text, { initial: { x: 3 } });
    expect(own.ok && { ...own.value.initial }).toEqual({ x: 1, y: 2 });
    expect(other.ok && { ...other.value.initial }).toEqual({ x: 3, y: 2 });
  });

  it('may use the names of Object.prototype as keys', () => {
    const events = ['__proto__', 'constructor', 'toString'].flatMap((key) => [
      { ...A, ...read, key },
      { ...A, ...returned(null) },
    ]);
    const initial = '"initial": {"__proto__": 5}';
    const result = parseHistory(file(events).replace('"model"', `${initial}, "model"`));
    expect(result.ok && result.value.operations.map(({ key }) => key)).toEqual([
      '__proto__',
      'constructor',
      'toString',
    ]);
    expect(result.ok && result.value.initial['toString']).toBe(undefined);
    expect(result.ok && Object.entries(result.value.initial)).toEqual([['__proto__', 5]]);
  });

  it('may contain a lone surrogate', () => {
    const events = [
      { ...A, ...write('\ud800') },
      { ...A, ...done },
    ];
    expect(parseOperations(events)).toMatchObject([{ args: { value: '\ud800' } }]);
  });
});

describe('an invalid history is rejected:', () => {
  it.each<readonly [string, RegExp | string]>([
    ['nothing', /^Line 1, column 1: a value was expected, but the input ends here\.$/],
    ['[]', 'This file has only an empty list, so it has no events.'],
    ['7', 'A history must be an object or a list of events, not 7.'],
    ['{}', '“format” is missing. It must be “lightcone-history”.'],
    ['{"format": "jepsen"}', /must be “lightcone-history”, not “jepsen”\.$/],
    [historyText({ version: undefined }), '“version” is missing. It must be 1.'],
    [historyText({ version: 2 }), 'The “version” of a history must be 1, not 2.'],
    [
      historyText({ modle: 'set' }),
      'A history has no field “modle”. Did you mean model, format or events?',
    ],
    [
      historyText({ model: 'regster' }),
      'Unknown model “regster”. Did you mean register, counter or cas-register?',
    ],
    [historyText({ model: 'bank' }), /^Unknown model “bank”\. Did you mean \S+, \S+ or \S+\?$/],
    [historyText({ model: 3 }), 'The “model” of a history must be a name, not 3.'],
    [historyText({ model: undefined }), /^The history names no model\. The models are register/],
    [historyText({ events: {} }), 'The “events” of a history must be a list, not this object.'],
    [historyText({ events: undefined }), 'The history has no “events”.'],
    [
      historyText({ initial: [1] }),
      '“initial” must be an object that maps keys to initial values, not this list.',
    ],
    [
      historyText({ model: 'counter', initial: { hits: 'none' } }),
      'The “initial” value of “hits” is invalid: the model counter cannot hold “none”.',
    ],
    [
      historyText({ events: Array.from({ length: MAX_EVENTS + 1 }, () => 0) }),
      'This history has 200001 events. The limit is 200000.',
    ],
    [
      historyText({}).padEnd(MAX_HISTORY_BYTES + 1),
      'This history is larger than the limit of 16777216 bytes.',
    ],
    [
      file([{ ...A, ...write(1) }]).replace('1}', '1e999}'),
      /^Line 3, column .*“1e999” is too large/,
    ],
    [
      historyText({ events: nested(100_000) }),
      /lists and objects can be nested at most 64 deep\.$/,
    ],
  ])('%.60s', (text, message) => {
    expect(parseHistory(text === 'nothing' ? '' : text)).toMatchObject({
      ok: false,
      error: typeof message === 'string' ? message : expect.stringMatching(message),
    });
  });
});

/** In each case, the last event is the invalid one. */
describe('an invalid event is rejected with its position:', () => {
  it.each<readonly [readonly Json[], string]>([
    [[3], 'an event must be an object, not 3.'],
    [[{ ...A, type: 'start' }], '“type” must be invoke, ok, fail or info, not “start”.'],
    [[A], '“type” is missing.'],
    [[{ ...read }], '“process” is missing.'],
    [[{ ...read, process: '' }], '“process” must be a name or an integer, not “”.'],
    [[{ ...read, process: 1.5 }], '“process” must be a name or an integer, not 1.5.'],
    [[{ ...A, type: 'invoke' }], '“operation” is missing.'],
    [
      [{ ...A, ...read, operation: 'raed' }],
      'the model register has no operation “raed”. Did you mean read or write?',
    ],
    [
      [{ ...A, ...read, operation: 'toString' }],
      'the model register has no operation “toString”. Did you mean write or read?',
    ],
    [[{ ...A, ...read, key: 1.5 }], '“key” must be a string or an integer, not 1.5.'],
    [[{ ...A, ...read, args: [] }], '“args” must be an object, not this list.'],
    [
      [{ ...A, ...read, valeu: 1 }],
      'an invocation has no field “valeu”. Did you mean args, key or time?',
    ],
    [
      [{ ...read, proces: 'A' }],
      'an invocation has no field “proces”. Did you mean process, args or key?',
    ],
    [[{ ...A, ...read, args: { value: 1 } }], 'read has no argument “value”.'],
    [[{ ...A, ...write(1), args: {} }], 'write needs “value” in “args”.'],
    [[{ ...A, ...write(1), args: { val: 1 } }], 'write needs “value” in “args”.'],
    [
      [{ ...A, ...write(1), args: { value: 1, by: 2 } }],
      'write has no argument “by”. Did you mean value?',
    ],
    [[{ ...A, ...done }], '“A” has no operation in flight for this “ok” to complete.'],
    [
      [
        { ...A, ...read },
        { ...B, ...done },
      ],
      '“B” has no operation in flight for this “ok” to complete.',
    ],
    [
      [
        { ...A, ...read },
        { ...A, ...lost },
        { ...A, ...returned(1) },
      ],
      '“A” has no operation in flight for this “ok” to complete.',
    ],
    [
      [
        { ...A, ...read },
        { ...A, ...read },
      ],
      '“A” still has the read of event 0 in flight.',
    ],
    [
      [
        { ...A, ...read },
        { ...A, ...returned(1), operation: 'write' },
      ],
      'it completes event 0, whose operation is “read”, not “write”.',
    ],
    [
      [
        { ...A, ...read, key: 'x' },
        { ...A, ...returned(1), key: 'y' },
      ],
      'it completes event 0, whose key is “x”, not “y”.',
    ],
    [
      [
        { ...A, ...read },
        { ...A, ...returned(1), args: { value: 2 } },
      ],
      'it completes event 0, which has different “args”.',
    ],
    [
      [
        { ...A, ...read },
        { ...A, ...done },
      ],
      'read must have a “value” with its result.',
    ],
    [
      [
        { ...A, ...write(1) },
        { ...A, ...returned(2) },
      ],
      'write returns nothing, not 2.',
    ],
    [
      [
        { ...A, ...read },
        { ...A, ...lost, value: 1 },
      ],
      'an “info” event must not have a “value”.',
    ],
    [
      [
        { ...A, ...read },
        { ...A, ...returned(1), error: 'late' },
      ],
      'an “ok” event must not have an “error”.',
    ],
    [
      [
        { ...A, ...read },
        { ...A, type: 'fail', error: true },
      ],
      '“error” must be a string, not this boolean.',
    ],
    [
      [
        { ...A, ...read, time: 5 },
        { ...B, ...read },
        { ...A, ...returned(1), time: 4 },
      ],
      'time runs backwards, from 5 to 4.',
    ],
    [
      [{ ...A, ...read, time: 'noon' }],
      '“time” must be a number or an ISO 8601 date and time, not “noon”.',
    ],
  ])('%j', (events, problem) => {
    const last = events.length - 1;
    const error = `Event ${last}, on line ${last + 3}: ${problem}`;
    expect(parseHistory(file(events))).toEqual({
      line: expect.any(Number),
      ok: false,
      error,
    });
  });

  it.each<readonly [string, Event, Event, string]>([
    [
      'counter',
      { operation: 'add', args: { by: 1.5 } },
      {},
      'the “by” of add must be an integer below 2⁵³, not 1.5.',
    ],
    [
      'counter',
      { operation: 'add', args: { by: 1 } },
      { value: 'x' },
      'add must return an integer or null, not “x”.',
    ],
    [
      'entry-store',
      { operation: 'put', args: { content: 1 } },
      {},
      'the “content” of put must be a string, not 1.',
    ],
    [
      'entry-store',
      { operation: 'get' },
      { value: null },
      'get must return a string, not nothing.',
    ],
    [
      'set',
      { operation: 'contains', args: { element: 1 } },
      { value: 1 },
      'contains must return true or false, not 1.',
    ],
    ['set', { operation: 'read' }, { value: 1 }, 'read must return a list, not 1.'],
    [
      'mutex',
      { operation: 'acquire', args: { owner: 'A', lock: 1 } },
      {},
      'acquire has no argument “lock”. Did you mean owner?',
    ],
  ])('%s: %j, %j', (model, invocation, completion, problem) => {
    const events = [
      { ...A, type: 'invoke', ...invocation },
      { ...A, type: 'ok', ...completion },
    ];
    const result = parseHistory(file(events, { model }));
    expect(result.ok ? '' : result.error.replace(/^Event [01], on line [34]: /, '')).toBe(problem);
  });
});

describe('optional and repeated fields are accepted', () => {
  it.each<readonly [string, Event, Event]>([
    ['counter', { operation: 'add', args: { by: 1 } }, {}],
    ['register', { operation: 'write', args: { value: [1] } }, { value: [1] }],
    ['mutex', { operation: 'acquire' }, {}],
    ['mutex', { operation: 'acquire', args: { owner: 'A' } }, { value: null, error: null }],
    ['queue', { operation: 'dequeue' }, { type: 'fail', error: 'empty' }],
    ['entry-store', { operation: 'get' }, { type: 'fail' }],
  ])('%s: %j, %j', (model, invocation, completion) => {
    const events = [
      { ...A, type: 'invoke', ...invocation },
      { ...A, type: 'ok', ...completion },
    ];
    expect(parseHistory(file(events, { model }))).toMatchObject({ ok: true });
  });
});

it('never throws, and rejects invalid events with a message', async () => {
  const junk = fc.jsonValue({ maxDepth: 3 }) as fc.Arbitrary<Json>;
  const field = fc.constantFrom('process', 'type', 'operation', 'key', 'args', 'value', 'x');
  const some = fc.oneof(fc.constantFrom<Json>('A', 'invoke', 'ok', 'read', 'write', 0, {}), junk);
  const event = fc.dictionary(field, some) as fc.Arbitrary<Event>;
  const model = fc.constantFrom(...MODELS.map(({ name }) => name));
  await fc.assert(
    fc.property(fc.array(event, { maxLength: 4 }), model, (events, name) => {
      const result = parseHistory(file(events, { model: name }));
      if (result.ok) expect(result.value.operations.length).toBeLessThanOrEqual(events.length);
      else expect(result.error).toMatch(/^Event \d, on line \d+: .*[.?]$/);
    }),
    { numRuns: 300 },
  );
});

/** Returns a history with one event per line, starting on line 3. */
function file(events: readonly Json[], more: Event = {}): string {
  const { events: _none, ...others } = JSON.parse(historyText(more));
  const lines = events.map((event) => JSON.stringify(event));
  return `${JSON.stringify(others).slice(0, -1)},\n"events": [\n${lines.join(',\n')}\n]}`;
}

function historyText(more: { readonly [field: string]: unknown }): string {
  const defaults = { format: 'lightcone-history', version: 1, model: 'register', events: [] };
  const deep = more['events'];
  const text = JSON.stringify({
    ...defaults,
    ...more,
    ...(typeof deep === 'string' ? { events: 0 } : {}),
  });
  return typeof deep === 'string' ? text.replace('"events":0', `"events":${deep}`) : text;
}

function parseOperations(events: readonly Json[]) {
  const result = parseHistory(file(events));
  expect(result).toMatchObject({ ok: true });
  return result.ok ? result.value.operations : [];
}

function nested(depth: number): string {
  return '['.repeat(depth) + ']'.repeat(depth);
}
