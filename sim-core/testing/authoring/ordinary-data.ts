/** Protocols that keep more than JSON in their state. In plain TypeScript, each claim holds. */
import { toSource } from './user-protocol.ts';

/** The node changes its state, and tests it in the next step. The claim tests it again. */
function keep(declarations: string, state: string, change: string, test: string): string {
  return `${declarations}
    ${toSource(`
      const node = sim.role('node', { state: ${state} });
      const test = (state, body) => ${test};
      node.onStart((me) => {
        const { state } = me; let body = {};
        ${change};
        me.send(node, 'next', body);
      });
      node.on('next', (me, body) => me.record('tested', { body, isOk: test(me.state, body) }));
      sim.atEnd('claim', ({ marks: [{ data }] }) => data.isOk && test(node.state, data.body));`)}`;
}

const LOG = `class Log {
  entries: number[] = [];
  append(x: number) { this.entries.push(x); }
  get last() { return this.entries.at(-1); }
}`;

const REPLICA = `class Replica {
  term = 0; leader?: string; #votes = new Set<string>(); #limit: number;
  constructor({ limit }: { limit: number }, readonly id = limit + 1) { this.#limit = limit; }
  vote = (from: string) => { this.#votes.add(from); this.term++; };
  #count() { return this.#votes.size; }
  get hasWon() { return this.#count() >= this.#limit; }
}`;

/** By name, a protocol's source with one claim, which is called `claim`. */
export const ORDINARY_DATA: Readonly<Record<string, string>> = {
  'class-in-state': keep(LOG, '{ log: new Log() }', 'state.log.append(7)', 'state.log.last === 7'),
  'bigint-state': keep(
    '',
    '{ zxid: 0n, seen: new Set([10n, 9n, -Infinity]) }',
    'state.zxid = (1n << 32n) | 1n',
    `state.zxid >> 32n === 1n && [...state.seen].join() === '10,9,-Infinity'`,
  ),
  infinity: keep(
    '',
    '{ distance: Infinity, far: Infinity, mean: 0 }',
    'state.distance = Math.min(state.distance, 4); state.mean = 0 / 0',
    'state.distance === 4 && state.far === Infinity && Number.isNaN(state.mean)',
  ),
  'undefined-field': keep(
    '',
    '{ leader: undefined, vote: 1, list: [undefined, , 1], map: new Map([[1, undefined]]) }',
    `state.leader = 'a'; state.vote = undefined`,
    `state.leader === 'a' && state.vote === undefined && state.map.has(1) &&
      Object.keys(state.list).join() === '0,2' && state.list[0] === undefined`,
  ),
  'mongo-update': keep(
    '',
    '{ x: null }',
    `state.x = { $set: [2, 1], $map: 1, $class: 'a', $literal: '1n', $$set: 0 };
      body = { $set: { a: 1 }, type: 2, $type: 3, $past: 4, ['__proto__']: 5, constructor: 6 }`,
    `JSON.stringify([state.x, body]) === '[{"$set":[2,1],"$map":1,"$class":"a","$literal":"1n",' +
      '"$$set":0},{"$set":{"a":1},"type":2,"$type":3,"$past":4,"__proto__":5,"constructor":6}]'`,
  ),
  'any field of the state': keep(
    '',
    `{ $runtime: 0, $set: [2, 1], constructor: 0, ['__proto__']: 0, valueOf: undefined }`,
    'state.$runtime++; state.constructor++; state.__proto__++; state.$set.push(0)',
    `[state.$runtime, state.constructor, state.__proto__, state.$set, state.valueOf].join() ===
      '1,1,1,2,1,0,'`,
  ),
  'console-assert': keep('', '{}', `console.assert(true); console.table([])`, 'true'),
  'private members and arrow functions': keep(
    REPLICA,
    '{ a: new Replica({ limit: 1 }), b: new Replica({ limit: 1 }) }',
    `const { vote } = state.a; vote('x')`,
    `state.a.hasWon && !state.b.hasWon && state.a.id === 2 && !('#votes' in state.a)`,
  ),
  'an instance as the state and as a body': keep(
    REPLICA,
    'new Replica({ limit: 1 })',
    `state.vote('x'); body = state`,
    '[state, body].every((one) => one instanceof Replica && one.hasWon && one.term === 1)',
  ),
  'inheritance, and a class that only a step uses': keep(
    `abstract class Shape { #n = 1; static made = 0; get base() { return this.#n; } }
     class Square extends Shape { #n; constructor(n) { super(); this.#n = n.x; }
       get own() { return this.#n; } }`,
    '{ x: null }',
    'state.x = new Square({ x: 2 })',
    'state.x instanceof Shape && state.x.base === 1 && state.x.own === 2',
  ),
  'two classes with one name': keep(
    'const make = (n) => class Box { get n() { return n; } }; const [A, B] = [make(1), make(2)];',
    '{ x: [] }',
    'state.x.push(new B(), new A())',
    `state.x.map(({ n }) => n).join() === '2,1'`,
  ),
  'subclasses of collections': keep(
    `class Counts extends Map { #start = 5; set(k, v) { return super.set(k, v + this.#start); } }
     class Votes extends Set { needed = 1; get isEnough() { return this.size >= this.needed; } }
     class Stack extends Array { get top() { return this.at(-1); } }`,
    '{ counts: new Counts(), votes: new Votes(), stack: new Stack() }',
    `state.counts.set('a', 1); state.votes.add('a'); state.stack.push(3, 4)`,
    `state.counts.get('a') === 6 && state.votes.isEnough && state.stack.top === 4`,
  ),
  'typed arrays and errors': keep(
    'class Refused extends RangeError { code = 7; }',
    '{ bytes: new Uint8Array(2), wide: BigInt64Array.of(1n), error: null }',
    `state.bytes[1] = 257;
      state.error = new Refused('no', { cause: structuredClone(state.bytes) })`,
    `state.bytes.join() === '0,1' && state.wide[0] === 1n && state.error instanceof Refused &&
      state.error.message === 'no' && state.error.cause instanceof Uint8Array &&
      JSON.stringify(state.error) === '{"code":7}'`,
  ),
  'functions as classes': keep(
    `function Queue() { this.items = []; }
     Queue.prototype = { size() { return this.items.length; } };
     var Cell = function (x) { this.x = x; };`,
    '{ queue: new Queue() }',
    'state.queue.items.push(new Cell(1))',
    `state.queue.size() === 1 && state.queue.items[0] instanceof Cell && Cell.name === 'Cell'`,
  ),
  comparators: keep(
    `function ascending(a, b) { return a < b ? -1 : Number(a > b); }
     class Heap { items = []; constructor(readonly compare = ascending) {}
       push(...more) { this.items = [...this.items, ...more].sort(this.compare); } }`,
    '{ down: new Heap(([a], [b]) => b - a), up: null }',
    'state.up = new Heap(); state.up.push(2, 1); body = { down: state.down }',
    '(body.down.push([1], [2]), body.down.items[0][0] === 2 && state.up.compare(1, 2) === -1)',
  ),
  'a script, a disk, a timer, a choice and an operation': toSource(`${REPLICA}
    const node = sim.role('node', { state: new Replica({ limit: 2 }), durable: ['#votes'] });
    const register = sim.linearizable('register', { initial: -1n });
    node.onStart((me) => me.setTimer('vote', 1, 5n));
    node.onRestart(() => {});
    node.onTimer('vote', (me, key) => me.state.vote(key));
    node.run((me) => {
      if (me.state.hasWon) return;
      const value = me.choose([1n, undefined, NaN]);
      me.waitUntil(() => me.state.term > 0);
      me.state.vote('own');
      me.invoke(register.write, { value: [value] }); me.ok();
      me.invoke(register.read); me.ok([value]);
      me.record('won', me.state.hasWon);
    });
    sim.crash(node, { at: 50, for: 1 });
    sim.always('claim', ({ marks }) => marks.every(({ data }) => data && node.state.hasWon));`),
  'the context of a machine': `import { assign, createMachine } from 'xstate'; ${LOG}
    ${toSource(`
      const node = sim.machine('node', createMachine({
        context: { log: new Log(), $id: 1n, leader: undefined },
        entry: assign(({ context: { log, $id } }) => (log.append(7), { log, $id: $id + 1n })),
      }));
      sim.atEnd('claim', () =>
        node.state.context.log.last === 7 && node.state.context.$id === 2n);`)}`,
};
