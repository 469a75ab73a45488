/** Missing fields of the objects inside an event or an input. */
import { expect, test } from 'vitest';
import { loadMachine, send, writeMachine } from '../../../testing/authoring/user-machine.ts';
import { getVerdict, loadSource } from '../../../testing/authoring/user-protocol.ts';

function load(value: string, body: string, options = '') {
  const config = `{ on: { go: { actions: x.log(({ event }) => String(${value})) } } }`;
  const user = `sim.role('c').onStart((me) => { const o = {}; me.send(m, 'go', ${body}); });`;
  return loadMachine(config, options, user);
}

test.each([
  ['event.order.n > 1', '{ order: { FIELD: 2 } }', 'order.n'],
  ['event.a.b.n > 1', '{ a: { b: { FIELD: 2 } } }', 'a.b.n'],
  ['event.items.some((one) => one.n > 1)', '{ items: [{ FIELD: 2 }] }', 'items[].n'],
  ['(({ n }) => n > 1)(event.order)', '{ order: { FIELD: 2 } }', 'order.n'],
])('%s needs the field in %s', (value, body, path) => {
  const wrong = body.replace('FIELD', 'm');
  const { sentence } = getVerdict(load(value, wrong).run(), 'no-errors');
  expect(sentence).toContain(
    `event.${path}, which “go” lacks. Add ${body.replace('FIELD: 2', 'n: …')}`,
  );
  expect(load(value, wrong, `ignore: ['event.${path}']`).listNotes()).toEqual(['false']);
  expect(load(value, body.replace('FIELD', 'n')).listNotes()).toEqual(['true']);
});

test.each([
  ['event.a.n ?? true', '{ a: {} }'],
  ['!event.a.n', '{ a: {} }'],
  [`!('n' in event.a)`, '{ a: {} }'],
  ['!(event.a[event.key] > event.n)', `{ a: {}, key: 'n', n: 1 }`],
  ['event.a === event.b.c && event.list.includes(event.a)', '{ a: o, b: { c: o }, list: [o] }'],
  ['event.set.has(event.a)', '{ a: o, set: new Set([o]) }'],
  ['event.b.c === event.a', '{ a: o, b: Object.freeze({ c: o }) }'],
  ['Object.getPrototypeOf(event.a) === Object.prototype', '{ a: {} }'],
])('%s is true for %s', (value, body) => {
  expect(load(value, body).listNotes()).toEqual(['true']);
});

test('an object of the event stays the one that the context has stored', () => {
  const actions = `[x.assign({ it: ({ event }) => event.a }), x.log(({ context, event }) =>
    String(context.it === event.a))]`;
  const user = `sim.role('c').onStart((me) => me.send(m, 'go', { a: { b: {} } }));`;
  const protocol = loadMachine(`{ on: { go: { actions: ${actions} } } }`, '', user);
  expect(protocol.listNotes()).toEqual(['true']);
});

test('a computed event keeps the identity of a constant and of the context’s objects', () => {
  const config = `{ context: () => ({ it: { n: 1 } }),
    on: { go: { actions: x.log(({ context, event }) =>
    String(event.a === PLAN && event.b === PLAN.inner && event.c === context.it)) } } }`;
  const events = 'events: { go: ({ context }) => ({ a: PLAN, b: PLAN.inner, c: context.it }) }';
  const source = `const PLAN = { inner: {} }; ${writeMachine(config, events, send('go'))}`;
  expect(loadSource(source).listNotes()).toEqual(['true']);
});

test('an input needs a nested field', () => {
  const start = (value: string, input: string) =>
    loadMachine(
      `{ context: ({ input }) => ({ it: ${value} }), entry: x.log(({ context }) => context.it) }`,
      `input: ${input}`,
    ).listNotes();
  expect(() => start('input.limits.most', '{ limits: {} }')).toThrow(
    'input: { limits: { most: … } }',
  );
  expect(start('input.limits.most', '{ limits: { most: 2 } }')).toEqual(['2']);
  expect(start('input.limits.most ?? 3', '{ limits: {} }')).toEqual(['3']);
});
