/**
 * Machines whose meaning is easy to get wrong. Each has a twin that differs in one detail, and
 * `createActor` must give both the context that the test expects.
 */
import { describe, expect, test } from 'vitest';
import * as xstate from 'xstate';
import { packCode } from '../../../spec/protocol-code.ts';
import { loadMachine, send, writeMachine } from '../../../testing/authoring/user-machine.ts';
import { getVerdict, TestProtocol, unwrap } from '../../../testing/authoring/user-protocol.ts';
import { XStateClock } from '../../../testing/authoring/xstate-clock.ts';
import { loadTrustedScenario } from '../../source/load-trusted.ts';

const set = (value = 'true') => `x.assign({ is: ({ context, event, self, system }) => ${value} })`;
const child = (config = '{}', rest = '') =>
  `{ id: 'kid', src: x.createMachine(${config}), ${rest} }`;
const later = (type, options) => `x.raise({ type: '${type}' }, { ${options} })`;

/** The machine ends with `context.is` if it has the first detail, and not with the second. */
const CASES = {
  'a cancel needs an id': [
    (id) =>
      `entry: [${later('a', `delay: 9, ${id}`)}, x.cancel('a')], on: { a: { actions: ${set()} } }`,
    '',
    `id: 'a'`,
  ],
  'two events can share an id': [
    (more) => `entry: [${later('a', `delay: 9, id: 'i'`)}, ${later('b', `delay: 9, id: 'i'`)}],
      on: { ${more}: { actions: ${set()} } }`,
    'a',
    'c',
  ],
  'a repeated delayed event arrives twice': [
    (again) => `entry: [${later('a', 'delay: 9')}, ${again}],
      on: { a: { actions: ${set('++context.n === 2')} } }`,
    later('a', 'delay: 9'),
    '',
  ],
  'timers with one delay keep their order': [
    (order) => `type: 'parallel', states: Object.fromEntries(${order}.map((is) =>
      ['r' + is, { after: { 9: { actions: x.assign({ is }) } } }]))`,
    '[false, true]',
    '[true, false]',
  ],
  'an after is set before its state invokes': [
    (time) => `initial: 'z', states: { z: { after: { 1: 'a' } }, b: {},
      a: { after: { 9: { actions: ${set()} } },
      invoke: ${child(`{ entry: x.sendParent({ type: 'a' }, { delay: ${time} }) }`)},
      on: { a: 'b' } } }`,
    '9',
    '8',
  ],
  'an input can change the context': [
    (read) => `invoke: ${child('{}', `input: ({ context }) => context.items.${read}`)},
      after: { 1: { actions: ${set('context.items.length === 0')} } }`,
    'shift()',
    'at(0)',
  ],
  'a guard can change the context and the event': [
    (code) => `entry: x.raise(() => ({ type: 'a', n: 0 })), on: { a: [
      { guard: ({ context, event }) => ${code} },
      { actions: ${set('context.n + event.n === 2')} }] }`,
    'context.n++ + event.n++',
    'context.n++',
  ],
  'an absent systemId is undefined': [
    (id) => `invoke: ${child('{}', `systemId: 'audit'`)},
      after: { 1: { actions: ${set(`system.get('${id}') !== undefined`)} } }`,
    'audit',
    'adit',
  ],
  'getAll lists the system': [
    (id) => `invoke: ${child('{}', id)},
      after: { 1: { actions: ${set(`Object.keys(system.getAll()).join() === 'audit'`)} } }`,
    `systemId: 'audit'`,
    '',
  ],
  'a route enters its state': [
    (route) => `invoke: ${child(`{ initial: 'a', states: { a: {},
        b: { id: 'b', route: ${route}, entry: x.sendParent({ type: 'opened' }) } } }`)},
      after: { 1: { actions: x.sendTo('kid', { type: 'xstate.route', to: '#b' }) } },
      on: { opened: { actions: ${set()} } }`,
    '{}',
    '{ guard: () => false }',
  ],
  'an output can be undefined': [
    (output) => `initial: 'a', states: { a: { initial: 'b',
      states: { b: { type: 'final', output: () => ${output} } },
      onDone: { actions: ${set('event.output === undefined')} } } }`,
    'undefined',
    'null',
  ],
  'a negative delay fires': [
    (time) => `entry: ${later('a', `delay: ${time}`)}, initial: 'a',
      states: { a: { after: { '-1': 'b' } }, b: { on: { a: { actions: ${set()} } } } }`,
    '5',
    '() => undefined',
  ],
  'an enqueued delay can be a number': [
    (time) => `entry: x.enqueueActions(({ enqueue, context }) =>
      enqueue.raise({ type: 'a' }, { delay: ${time} })), initial: 'a',
      states: { a: { after: { 5: 'b' } }, b: { on: { a: { actions: ${set()} } } } }`,
    '9',
    'context.n + 1',
  ],
  'the event of an after has XState’s name': [
    (name) => `after: { 1.5: { actions: ${set(`event.type === 'xstate.after.${name}'`)} } }`,
    '1.5.(machine)',
    '1.5.m',
  ],
  'a cancel can name an after': [
    (name) => `id: 'it', after: { 9: { actions: ${set()} } }, initial: 'a',
      states: { a: { entry: x.cancel('xstate.after.${name}.it') } }`,
    '9ms',
    '9',
  ],
  'a target can name a machine without an id': [
    (state) => `initial: 'a', on: { 'xstate.done.state.(machine).b': { actions: ${set()} } },
      states: { a: { always: '#(machine).${state}' }, c: {},
        b: { initial: 'end', states: { end: { type: 'final' } } } }`,
    'b',
    'c',
  ],
  'stateIn is false while the machine starts': [
    (place) =>
      `initial: 'a', states: { a: { id: 'a', ${place(
        `x.enqueueActions(({ enqueue, check }) => enqueue.assign({ is: check(x.stateIn('#a')) }))`,
      )} } }`,
    (action) => `after: { 1: { actions: ${action} } }`,
    (action) => `entry: ${action}`,
  ],
  'an event to self arrives before any timer': [
    (how) => `entry: x.sendTo(({ self }) => self, { type: 'a' }, ${how}), initial: 'a',
      states: { a: { after: { 0.001: 'b' }, on: { a: { actions: ${set()} } } }, b: {} }`,
    '{}',
    '{ delay: 1 }',
  ],
  'a reference does not reach a later actor': [
    (to) => `initial: 'a', on: { hi: { actions: x.assign({ ref: ({ context, event }) =>
        context.ref ?? event.ref }) }, back: { actions: ${set()} } },
      states: Object.fromEntries(['a', 'b'].map((key) => [key, { invoke: ${child(`{
        entry: x.sendParent(({ self }) => ({ type: 'hi', ref: self })),
        on: { ask: { actions: x.sendParent({ type: 'back' }) } } }`)},
        after: { 1: key === 'a' ? 'b' : { actions: x.sendTo(${to}, { type: 'ask' }) } } }]))`,
    `'kid'`,
    '({ context }) => context.ref',
  ],
  ...Object.fromEntries(
    Object.entries({
      'a raised event': (item) => `entry: x.raise(({ context }) => ({ type: 'a', item: ${item} }))`,
      'a delayed event': (item) =>
        `entry: x.raise(({ context }) => ({ type: 'a', item: ${item} }), { delay: 9 })`,
      'a child’s input and context': (item) =>
        `invoke: ${child(
          `{ context: ({ input }) => input,
            after: { 9: { actions:
              x.sendParent(({ context }) => ({ type: 'a', ...context })) } } }`,
          `input: ({ context }) => ({ item: ${item} })`,
        )}`,
      'a child’s output': (item) =>
        `invoke: ${child(
          `{ type: 'final', context: ({ input }) => input, output: ({ context }) => context.item }`,
          `input: ({ context }) => ({ item: ${item} }),
            onDone: { actions: x.raise(({ event }) => ({ type: 'a', item: event.output })) }`,
        )}`,
      'a snapshot': (item) =>
        `after: { 1: { actions: [x.assign({ n: 1 }), x.raise(({ self }) => {
          const { context } = self.getSnapshot(); return { type: 'a', item: ${item} }; })] } }`,
    }).map(([name, write]) => [
      `${name} shares its objects`,
      [
        (item) =>
          `${write(item)},
          on: { a: { actions: ${set('context.items.includes(event.item)')} } }`,
        'context.items[0]',
        '{ ...context.items[0] }',
      ],
    ]),
  ),
  'an event keeps orders and undefined fields': [
    (members) => `entry: x.raise(() => ({ type: 'a', z: new Set(${members}), gap: undefined }),
      { delay: 1 }), on: { a: { actions:
        ${set(`[Object.keys(event), ...event.z].join() === 'type,z,gap,2,1'`)} } }`,
    '[2, 1]',
    '[1, 2]',
  ],
  'a context keeps the order of its optional fields': [
    (fields) => `entry: ${fields}.map((one) => x.assign({ [one]: 1 })),
      after: { 1: { actions: ${set(`Object.keys(context).at(-1) === 'a'`)} } }`,
    `['b', 'a']`,
    `['a', 'b']`,
  ],
};

const withContext = (fields) =>
  `{ context: () => ({ is: false, n: 0, items: [{ n: 1 }] }), ${fields} }`;

function runXState(config) {
  const clock = new XStateClock(Infinity);
  const machine = new Function('x', `return x.createMachine(${config})`)(xstate);
  const actor = xstate.createActor(machine, { clock }).start();
  while (clock.fireNext());
  return actor.getSnapshot().context.is;
}

const CLAIM = `sim.atEnd('a', () => m.state.context.is);`;

test.each(Object.entries(CASES))('%s', (_, [write, ...details]) => {
  const configs = details.map((detail) => withContext(write(detail)));
  expect(configs.map(runXState)).toEqual([true, false]);
  const protocols = configs.map((config) => loadMachine(config, '', CLAIM));
  for (const protocol of protocols) protocol.listNotes();
  expect(protocols.map((one) => one.countViolations('a', 5))).toEqual([0, 5]);
  expect(protocols[1].find('a').outcome).toBe('violated');
});

test('the search keeps the order of timers with one delay', () => {
  const [write, detail] = CASES['timers with one delay keep their order'];
  expect(loadMachine(withContext(write(detail)), '', CLAIM).find('a').outcome).toBe('holds');
});

test('a claim sees the objects that a parent and its child share', () => {
  const invoke = child('{ context: ({ input }) => input }', 'input: ({ context }) => context');
  const claim = `sim.atEnd('a', () => { const { context, children } = m.state;
    return context.items === children.kid.context.items; });`;
  expect(loadMachine(withContext(`invoke: ${invoke}`), '', claim).find('a').outcome).toBe('holds');
});

test.each([
  ['true', 'Math.random()'],
  [`['kept', 'added']`, '0'],
  [`['kept', 'added']`, 'Math.random()'],
])('a disk keeps the orders of durable: %s, with the seed %s', (durable, seed) => {
  const config = `{ context: () => ({ seed: ${seed}, kept: new Set([5, 4]) }), on: {
    go: { actions: x.assign(() => ({ kept: new Set([2, 1]), added: new Set([4, 3]) })) } } }`;
  const rest = `${send('go')} sim.crash(m, { at: 50, for: 1 }); sim.crash(m, { at: 60, for: 1 });
    sim.always('a', () => { const { kept, added } = m.state.context;
      return !added || [...kept, ...added].join() === '2,1,4,3'; });
    sim.atEnd('b', () => 'added' in m.state.context);`;
  const { verdicts } = loadMachine(config, `durable: ${durable}`, rest).run();
  expect(verdicts.map(({ outcome }) => outcome)).toEqual(['holds', 'holds', 'holds']);
});

test('shared objects do not make a search endless', () => {
  const config = withContext(`on: { a: { actions: [x.assign({ items: ({ event }) => event.items }),
    x.raise(({ context }) => ({ type: 'a', items: [...context.items] }), { delay: 1 })] } },
    entry: x.raise(() => ({ type: 'a', items: [{}] }))`);
  const rest = `sim.explore({ maxTimeouts: Infinity }); sim.always('a', () => true);`;
  expect(loadMachine(config, '', rest).search({ maxStates: 100 }).states).toBeLessThan(5);
});

describe('a refusal', () => {
  const push = `x.assign(({ context }) => (context.items.push(1), {}))`;
  const pass = (items) =>
    `invoke: ${child(
      `{ context: ({ input }) => input, after: { 1: { actions: ${push} } } }`,
      `input: ({ context }) => ({ items: ${items} })`,
    )}`;
  const repeat = (guard) =>
    `always: { guard: ({ context }) => ${guard}, actions: x.assign({ n: 1 }) }`;

  test.each([
    [pass('context.items'), pass('[...context.items]'), /Line 3: .* changes an object in place/],
    [
      `entry: [x.assign({ items: [] }), ${push}]`,
      `entry: [x.assign({ items: () => [] }), ${push}]`,
      /XState uses that one object each time/,
    ],
    [repeat('true'), repeat('context.n === 0'), /Infinite loop.* 1000 microsteps/],
    [
      `${repeat('context.n === 0')}, options: { maxIterations: 1 }`,
      `${repeat('context.n === 0')}, options: { maxIterations: 2 }`,
      /Infinite loop/,
    ],
  ])('stands for a difference that remains (%#)', (wrong, right, error) => {
    expect(() => loadMachine(withContext(wrong)).listNotes()).toThrow(error);
    expect(loadMachine(withContext(right)).listNotes()).toEqual([]);
  });

  const nest = (levels, ids) => `Array.from({ length: ${levels} }).reduce((src) =>
    x.createMachine({ invoke: [...'${ids}'].map((id) => ({ id, src })) }), x.createMachine({}))`;
  const deepen = (levels) => `x.createMachine(Array.from({ length: ${levels} }).reduce((s) =>
    ({ initial: 's', states: { s } }), {}))`;

  test.each([
    [nest(21, 'a'), nest(20, 'a'), /nested over 20 levels/],
    [nest(13, 'ab'), nest(11, 'ab'), /over 10,000 actors/],
    [nest(40, 'ab'), nest(2, 'ab'), /over 100,000 child machines/],
    [deepen(1500), deepen(60), /Line 3: The machine’s states are nested over 64 levels/],
  ])('names its limit (%#)', (wrong, right, error) => {
    expect(() => loadMachine(wrong).listNotes()).toThrow(error);
    expect(loadMachine(right).listNotes()).toEqual([]);
  });
});

const listAfter = (last) => `{ initial: 'a', states: { a: { after: { 9: [${last}] } }, z: {} } }`;
const GIVES_UP = `sim.atEnd('a', () => m.state.matches('z'));`;

test('a bare target in the list of an after is refused', () => {
  expect(() => loadMachine(listAfter(`'z'`))).toThrow(`Write { target: 'z' }.`);
  const twin = loadMachine(listAfter(`{ target: 'z' }`), '', GIVES_UP);
  expect(getVerdict(twin.run(), 'a').outcome).toBe('holds');
});

describe('under the old rules', () => {
  function loadOld(config, rest = CLAIM) {
    const source = writeMachine(config, '', rest);
    const code = packCode(source).replace(/^\d+/, '101');
    return new TestProtocol(unwrap(loadTrustedScenario(source, code)));
  }

  test.each([
    'a cancel needs an id',
    'two events can share an id',
    'an input can change the context',
    'a route enters its state',
    'an output can be undefined',
    'the event of an after has XState’s name',
    'a raised event shares its objects',
  ])('it is false that %s', (name) => {
    const [write, detail] = CASES[name];
    expect(getVerdict(loadOld(withContext(write(detail))).run(), 'a').outcome).toBe('violated');
  });

  test('a bare target in the list of an after is taken', () => {
    expect(getVerdict(loadOld(listAfter(`'z'`), GIVES_UP).run(), 'a').outcome).toBe('holds');
  });

  test('a plain action is a note, and a missing field is undefined', () => {
    const config = `{ context: ({ input }) => ({ n: input.n }),
      on: { go: { actions: ['beep', x.log(({ event }) => event.m)] } } }`;
    expect(loadOld(config, send('go')).listNotes()).toEqual(['skips beep', 'undefined']);
  });
});
