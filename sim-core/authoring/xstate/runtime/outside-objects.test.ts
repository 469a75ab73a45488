/** Missing fields of the protocol's objects that a machine stores, copies or gives to a helper. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { assign, createMachine } from 'xstate';
import { send, writeMachine } from '../../../testing/authoring/user-machine.ts';
import { getVerdict, importBody, loadSource } from '../../../testing/authoring/user-protocol.ts';

const PASSES = /without an error/;

const HELPERS = `const isLarge = (one) => one.n > 1; // const isSet = (one) => one.n;
  function isSet(one) { const text = '}, one.n'; return (one.n ?? 0) > 1; }
  const isOver = (one) => { const text = 'one.n ?? 0; }'; return isLarge(one); };
  const stamp = (one) => ({ ...one, at: 1 });
  const hasN = (one) => one.n;
  const add = (n, by = 1) => n + by;
  const RULES = [isLarge], BY_TYPE = { use: (one) => one.n > 1 };
  const find = (table, key) => table[key];`;

const set = (value: string) => `x.assign({ o: ({ context, event }) => ${value} })`;
const read = (value: string) => `x.log(({ context, event }) => ${value})`;

/** The machine gets `go` with an order, and later `use`. */
function judge(config: string, field: string, options = '', rest = ''): string {
  const user = `sim.network({ link: 'fifo', latency: 1 }); const c = sim.role('c');
    c.run((me) => { me.send(m, 'go', { order: { id: 1, ${field}: 2 }, ${field}: 2 });
      me.sleep(50); me.send(m, 'use', { key: 'n' }); }); ${rest}`;
  const source = HELPERS + writeMachine(config, options, user);
  return getVerdict(loadSource(source).run(), 'no-errors').sentence;
}

const write = (go: string, use = '[]', context = '{ o: [] }') =>
  `{ context: ${context}, on: { go: { actions: ${go} }, use: { actions: ${use} } } }`;

test.each([
  ['event.order', 'context.o.n > 1', 'context.o.n'],
  ['event.order', 'add(context.o.n, 1)', 'context.o.n'],
  ['event', 'context.o.order.n > 1', 'context.o.order.n'],
  ['event.order', 'isOver(context.o)', 'context.o.n'],
  ['[...context.o, event.order]', 'context.o.some(({ n }) => n > 1)', 'context.o[].n'],
  ['new Map([[1, event.order]])', 'context.o.get(1).n > 1', 'context.o[].n'],
  ['({ [event.order.id]: event.order })', 'context.o[event.key.length].n', 'context.o[].n'],
  ['({ ...event.order, at: 1 })', 'context.o.n > 1', 'context.o.n'],
  ['event.order', '({ ...context.o, at: 1 }).n > 1', 'context.o.n'],
  ['JSON.parse(JSON.stringify(event.order))', 'context.o.n > 1', 'context.o.n'],
  ['Object.freeze({ ...event.order })', 'context.o.n > 1', 'context.o.n'],
  ['event.order', '(event.o?.n ?? 0) + context.o.n', 'context.o.n'],
  ['event.order', '{ const { o } = context; return (event.o?.n ?? 0) + o.n; }', 'context.o.n'],
  ['event.order', '(event.n ?? context.o.n) > 1', 'context.o.n'],
  ['event.order', 'RULES.every((rule) => rule(context.o))', 'context.o.n'],
  ['event.order', 'BY_TYPE[event.type](context.o)', 'context.o.n'],
  ['event.order', '!(context.o.n > 1)', 'context.o.n'],
])('a stored %s needs the field in %s', (stored, value, path) => {
  const config = write(set(stored), read(value));
  expect(judge(config, 'm')).toContain(`ignore: ['${path}']`);
  expect(judge(config, 'm', `ignore: ['${path}']`)).toMatch(PASSES);
  expect(judge(config, 'n')).toMatch(PASSES);
});

test.each([
  ['event.order', 'context.o.n ?? 0'],
  ['event.order', 'isSet(context.o)'],
  ['event.order', 'add(1, context.o.n) + add(1, event.n)'],
  ['event.order', 'undefined !== context.o.n'],
  ['event.order', '{ const it = context.o.n; return it ?? 0; }'],
  ['event.order', '{ const { n: it } = context.o; return it ?? 0; }'],
  ['event.order', '{ if (context.o.id && context.o.n) return 1; }'],
  ['[event.order]', 'context.o.filter((one) => one.n).length'],
  ['[event.order]', '!context.o[0].n'],
  ['[event.order]', '{ if (context.o.find((one) => one.id === 1).n) return 1; }'],
  ['event.order', '[context.o[event.key], find(context.o, event.key)]'],
  ['event.order', '!(context.o.k || context.o.n)'],
  ['event.order', '[context.o.n, context.o.k].filter(Boolean)'],
  ['[event.order]', 'context.o.map((one) => one.n).filter(Boolean)'],
  ['[event.order]', 'context.o.map((one) => one.n).filter((it) => it !== undefined)'],
  ['event.order', '({ n: event.n ?? context.o.n })'],
  ['({ id: event.order.id })', 'context.o.n > 1'],
  ['[{}, { ...event.order }]', 'context.o[0].n > 1'],
  ['({ own: {}, given: event.order })', 'context.o.own.n > 1'],
  ['event.order', `context.o.n === 'paid'`, set('({ ...context.o, n: event.key })')],
])('a stored %s may lack the field in %s', (stored, value, later = '') => {
  expect(judge(write(set(stored), `[${read(value)}, ${later}]`), 'm')).toMatch(PASSES);
});

test.each([
  ['another object', `context.o.n === 'paid'`, '({ ...context.other, n: 1 })'],
  ['arithmetic', '[context.o].some((one) => one.n * 2 > 1)', '({ ...context.o, n: 1 })'],
  ['a variable', '{ const it = context.o.n; return it > 1; }', '({ ...context.o, n: 1 })'],
  ['a needed fallback', '({ n: event.n ?? context.o.n })', 'context.o.n > 1'],
])('a field that the machine adds or keeps is needed with %s', (_, value, later) => {
  const config = `{ context: { o: null, other: null }, on: { later: { actions: ${set(later)} },
    go: { actions: ${set('event.order')} }, use: { actions: ${read(value)} } } }`;
  expect(judge(config, 'm')).toContain('reads context.o.n');
  expect(judge(config, 'n')).toMatch(PASSES);
});

test.each([
  ['results: [[{ F: 2 }]]', 'onDone', 'event.output.some(isLarge)', 'output lacks. Add [{ n: … }]'],
  ['results: [new Set([{ F: 2 }])]', 'onDone', '[...event.output].some(isLarge)', 'output[].n'],
  ['results: [new (class { F = 2; })()]', 'onDone', 'event.output.n > 1', 'output.n'],
  ['errors: [[{ F: 2 }]]', 'onError', 'event.error[0].n > 1', 'error[].n'],
  ['snapshots: [[{ F: 2 }]]', 'onSnapshot', 'event.snapshot.context?.some(isLarge)', '[].n'],
  ['snapshots: [{ F: 2 }]', 'onSnapshot', 'event.snapshot.context?.n > 1', 'snapshot lacks'],
])('an actor with %s needs the field', (outcomes, key, value, text) => {
  const config = `{ on: { go: {}, use: {} },
    invoke: { src: 'a', ${key}: { actions: ${read(value)} } } }`;
  const bind = (field: string) => `actors: { a: { ${outcomes.replace('F', field)} } }`;
  expect(judge(config, 'n', bind('m'))).toContain(text);
  expect(judge(config, 'n', bind('n'))).toMatch(PASSES);
});

test.each([
  ['IT', 'input.o', 'context.o.n > 1'],
  ['IT', 'input.o', '({ ...context.o, at: 1 }).n > 1'],
  ['Object.freeze({ ...IT })', 'input.o', 'isOver(context.o)'],
  ['Object.assign(new (class {})(), IT)', 'input.o', 'context.o.n > 1'],
  ['Object.freeze({ ...IT })', 'input.o.n', '0'],
])('an input with %s needs the field in %s and %s', (given, stored, value) => {
  const config = write(read(value), '[]', `({ input }) => ({ o: ${stored} })`);
  const start = (field: string): string => {
    const source = writeMachine(config, `input: { o: ${given} }`, send('go'));
    const loaded = loadSource(`const IT = { ${field}: 2 }; ${HELPERS} ${source}`);
    return getVerdict(loaded.run(), 'no-errors').sentence;
  };
  if (value === '0') expect(() => start('m')).toThrow('input: { o: { n: … } }');
  else expect(start('m')).toContain('reads context.o.n');
  expect(start('n')).toMatch(PASSES);
  expect('n' in {}).toBe(false);
});

test('a watched object of the input keeps its fields', () => {
  const value = `{ const it = context.o; if (it.id > 1) return it.n > 1;
    return Object.keys(it).join(); }`;
  const config = write(read(value), '[]', '({ input }) => ({ o: input.o })');
  const source = writeMachine(config, 'input: { o: IT }', send('go', 'go'));
  expect(loadSource(`const IT = { id: 1 }; ${source}`).listNotes()).toEqual(['id', 'id']);
});

test('an input that is a list needs the fields of its items', () => {
  const config = write('[]', '[]', '({ input }) => ({ o: input.some(isLarge) })');
  expect(() => judge(config, 'n', 'input: [{ m: 1 }]')).toThrow('input: [{ n: … }]');
  expect(judge(config, 'n', 'input: [{ n: 1 }]')).toMatch(PASSES);
});

test.each([
  ['event', 'reads event.n, which “go” lacks'],
  ['event.order', 'reads event.n, which is missing from an object'],
])('the error for a raised copy of %s names its source', (original, text) => {
  const config = `{ on: { use: {}, a: { actions: ${read('event.n > 1')} },
    go: { actions: x.raise(({ event }) => ({ ...${original}, type: 'a' })) } } }`;
  expect(judge(config, 'm')).toContain(text);
  expect(judge(config, 'n')).toMatch(PASSES);
});

test('an initial object is the machine’s own, unless it is from the input', () => {
  const use = read('context.o.n > 1');
  expect(judge(write(`[${use}, ${set('event.order')}]`, use, '{ o: {} }'), 'n')).toMatch(PASSES);
  for (const value of ['input.o', '{ ...input.o, at: 1 }']) {
    const config = write(use, '[]', `({ input }) => ({ o: ${value} })`);
    expect(judge(config, 'n', 'input: { o: { m: 1 } }')).toMatch(/reads context.o.n/);
    expect(judge(config, 'n', 'input: { o: { n: 1 } }')).toMatch(PASSES);
  }
});

test.each([
  ['a restart', write(set('event.order'), read('context.o.n > 1')), `durable: ['o']`],
  [
    'a raised event',
    `{ on: { use: {}, go: { actions: x.raise(({ event }) => ({ type: 'a', it: event.order })) },
      a: { actions: ${read('event.it.n > 1')} } } }`,
    '',
  ],
  [
    'a child’s input',
    `{ on: { use: {} }, initial: 'a', states: { a: { on: { go: 'b' } }, b: { invoke: {
      input: ({ event }) => ({ it: event.order }), src: x.createMachine({
        context: ({ input }) => ({ o: input.it }), entry: ${read('context.o.n > 1')} }) } } } }`,
    '',
  ],
])('an object is still the protocol’s after %s', (_, config, options) => {
  const crash = 'sim.crash(m, { at: 20, for: 1 });';
  expect(judge(config, 'm', options, crash)).toMatch(/that the protocol gave it/);
  expect(judge(config, 'n', options, crash)).toMatch(PASSES);
});

test.each([
  ['({ ...event, at: 1 }).n > 1', 'event.n'],
  ['isOver({ at: 1, ...event })', 'event.n'],
  ['{ const { id, ...rest } = event.order; return isOver({ ...rest, id }); }', 'event.order.n'],
  ['{ const it = stamp(event.order); return it.n > 1; }', 'event.order.n'],
  ['{ const { n } = structuredClone(event.order); return n > 1; }', 'event.order.n'],
  ['isOver(event.order)', 'event.order.n'],
])('%s needs %s', (value, path) => {
  expect(judge(write(read(value)), 'm')).toContain(`reads ${path}, which “go” lacks`);
  expect(judge(write(read(value)), 'n')).toMatch(PASSES);
  expect('n' in {}).toBe(false);
});

test('a copy needs no field that only another branch reads', () => {
  const value = `{ const { type, ...data } = event; return type === 'go' ? data.m : data.value; }`;
  expect(judge(write(read(value)), 'm')).toMatch(PASSES);
});

test('a helper of an action needs a field of the context', () => {
  const action = `x.assign(({ context }) => ({ is: isOver(context) }))`;
  expect(judge(write(action), 'm')).toMatch(/reads context.n, which nothing has set/);
  expect(judge(write(action, '[]', '{ n: 1 }'), 'm')).toMatch(PASSES);
});

test.each([
  ['isLarge(context.o)', 'k', /reads context.o.n/],
  ['find(context.o, event.key)', 'n', PASSES],
])('%s is judged in a protocol that a test imports', (value, key, sentence) => {
  vi.stubGlobal('x', { assign, createMachine });
  onTestFinished(() => void vi.unstubAllGlobals());
  const config = write(set('event.order'), set(value));
  const body = `const m = sim.machine('m', x.createMachine(${config}));
    sim.network({ link: 'fifo' });
    sim.role('c').onStart((me) => {
      me.send(m, 'go', { order: { m: 1 } }); me.send(m, 'use', { key: '${key}' }); });`;
  expect(getVerdict(importBody(body, HELPERS).run(), 'no-errors').sentence).toMatch(sentence);
});

const overList = (value: string): string => judge(write(set('[event.order]'), read(value)), 'm');

test.each([
  'context.o.reduce((sum, one) => sum + (one.n || 0), 0)',
  'context.o.map((one) => one.id * (one.n ? 1 : 2))',
  'context.o.filter((one) => !!one.n === true)',
  'context.o.filter((one) => !!one.n !== event.key)',
  'context.o.filter((one) => { return one.n; })',
  'context.o.filter(hasN)',
  'context.o.filter((one) => hasN(one))',
  `context.o.map((one) => one.n).filter((n) => typeof n === 'number')`,
])('%s tests the field', (value) => {
  expect(overList(value)).toMatch(PASSES);
});

test.each([
  'context.o.reduce((sum, one) => sum + (one.id || one.n) + one.n, 0)',
  'context.o.filter((one) => !(one.n > 1))',
  'context.o.map(hasN)[0] > 1',
  'context.o.filter(hasN).length + context.o.map(hasN)[0]',
  `context.o.map((one) => one.n).filter((n) => n === 'failed')`,
  '{ const isNonZero = (n) => n !== 0; return context.o.map((one) => one.n).filter(isNonZero); }',
  'context.o.map(stamp).some((one) => one.n > 1)',
  'context.o.map((one) => ({ ...one, at: 1 })).reduce((sum, one) => sum + one.n, 0)',
])('%s needs the field', (value) => {
  expect(overList(value)).toContain(`ignore: ['context.o[].n']`);
});
