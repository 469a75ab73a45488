import { describe, expect, it } from 'vitest';
import { ORDINARY_DATA } from '../../testing/authoring/ordinary-data.ts';
import { getVerdict, loadBody, loadSource } from '../../testing/authoring/user-protocol.ts';
import { ClassTable, collectClasses } from './classes.ts';
import { formatData, pack, unpack } from './data.ts';

it.each(Object.entries(ORDINARY_DATA))('%s behaves as in plain TypeScript', (_, source) => {
  const protocol = loadSource(source);
  expect(protocol.run().verdicts.filter(({ outcome }) => outcome !== 'holds')).toEqual([]);
  expect(protocol.find('claim').outcome).toBe('holds');
});

it('packs the values of released runs as before', () => {
  const value = { b: new Map([['k', new Set([2, 'a', 1])]]), a: [-0], c: undefined, valueOf: 1 };
  expect(JSON.stringify(pack(value, ''))).toBe(
    '{"a":[0],"b":{"$map":[["k",{"$set":[1,2,"a"]}]]},"valueOf":1}',
  );
});

it('gives subclasses of collections the runs and verdicts of plain ones, as released', () => {
  const observe = (classes: string) => {
    const { fingerprint, verdicts } = loadBody(`${classes}
      const a = sim.role('a', { state: { x: null }, durable: ['x'] });
      const { read, write } = sim.linearizable('register');
      a.onStart((me) => {
        me.state.x = new Table([[1, new Set([List.of(10), [3], List.of(9)])]]);
        me.send(a, 'm', { x: me.state.x });
        me.invoke(write, { value: List.of(1) }); me.ok();
      });
      a.on('m', (me, { x }) => { me.invoke(read); me.ok([[...x.get(1)][0][0] - 9]); });`).run();
    return [fingerprint, verdicts.filter(({ outcome }) => outcome !== 'holds')];
  };
  const [fingerprint] = observe('const List = Array, Table = Map;');
  const subclasses = 'class List extends Array {} class Table extends Map { hits = 0; }';
  expect(observe(subclasses)).toEqual([fingerprint, []]);
});

it('unpacks a collection whose class another file declares', () => {
  expect(unpack({ $class: '0Votes', $set: [1], needed: 2 })).toEqual(new Set([1]));
});

it('returns the earlier packed value if nothing has changed', () => {
  const packed = pack([5n, NaN, Array(1), Uint8Array.of(1), new Error('a'), { $set: 1 }], '');
  expect(pack(unpack(packed), '', packed)).toBe(packed);
  expect(formatData(packed)).toBe(
    '[5n, NaN, [empty], Uint8Array [1], Error {message: "a"}, {$set: 1}]',
  );
});

it('quotes the values as the user would write them', () => {
  const protocol = loadBody(`
    class Log { #next = 5n; entries = [7]; }
    const a = sim.role('a', { state: { log: new Log(), $far: Infinity, leader: undefined } });
    sim.always('claim', () => [a.state.log, a.state.$far, a.state.leader].length === 0);`);
  expect(getVerdict(protocol.run(), 'claim').sentence).toContain(
    'a.log = Log {#next: 5n, entries: [7]}, a.$far = Infinity, a.leader = undefined.',
  );
});

it('reduces by symmetry although a class has the name of a node', () => {
  const count = (name: string) =>
    loadBody(`
      class ${name} { seen = new Set(); }
      const a = sim.role('a', { names: ['A', 'B', 'C'], state: { x: new ${name}() } });
      a.onStart((me) => me.broadcast('hi'));
      a.on('hi', (me, _, { from }) => void me.state.x.seen.add(from));`).search().states;
  expect(count('A')).toBe(count('Seen'));
  expect(count('A')).toBeLessThan(2 ** 6);
});

it.each([
  ['new (class Late {})()', 'me.state.x is an instance of Late, which is not a class that is'],
  ['new Box(() => 1)', 'me.state.x.#item is a function.'],
  ['Object.assign(new Box(), { get: new Box().get })', 'me.state.x.get is a function.'],
  ['Object.assign(new Box(), { [Symbol.for("a")]: 1 })', 'me.state.x has the key Symbol(a).'],
  ['Object.defineProperty(new Box(), "a", { value: 1 })', 'me.state.x has the hidden or computed'],
  ['Object.create(Box.prototype)', 'me.state.x lacks the #private fields of its class.'],
  ['new (class extends RegExp {})()', 'which Lightcone cannot copy.'],
  ['1n << 70_000n', 'me.state.x has over 65,536 bits.'],
])('refuses %s, which a copy would change', (value, message) => {
  const protocol = loadBody(`
    class Box { #item; get = () => this.#item; constructor(item) { this.#item = item; } }
    sim.role('a', { state: { x: null } }).onStart((me) => { me.state.x = ${value}; });`);
  expect(getVerdict(protocol.run(), 'no-errors').sentence).toContain(message);
});

it.each([
  '() => template.n',
  '() => [...template]',
  '(n = template.n) => n',
  '() => `${template.n}`',
  'function () { return this.n; }',
  'Math.max.bind(null)',
])('refuses %s, which may read an object that the nodes have copies of', (code) => {
  const body = `const template = { n: 0 }; sim.role('a', { state: { template, f: ${code} } });`;
  expect(() => loadBody(body)).toThrow('Line 1: state.f is a function.');
});

describe('a module that was not compiled', () => {
  const copy = (value: unknown) =>
    collectClasses(new ClassTable(false), () => unpack(pack(value, 'x')));

  it('keeps its classes', () => {
    class Log {
      entries = [7];
    }
    expect(copy(new Log())).toStrictEqual(new Log());
  });

  it('does not lose private fields silently', () => {
    class Secret {
      #n = 1;
      read = () => this.#n;
    }
    expect(() => copy(new Secret())).toThrow('x is an instance of Secret, whose #private fields');
  });
});
