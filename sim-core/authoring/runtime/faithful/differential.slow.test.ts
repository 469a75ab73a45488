/** Random handlers and scripts change sets, maps and aliases, in Lightcone and as plain code. */
import { expect, it } from 'vitest';
import { createBelow } from '../../../testing/below.ts';
import { byDepth } from '../../../testing/depth.ts';
import { loadBody } from '../../../testing/authoring/user-protocol.ts';

/** The operations. Without `listsKeys`, no code can see the order of an object's keys. */
const toLibrary = (listsKeys) => `
  class Box { a = 0; #hidden = new Set([2, 1]); get b() { return this.#hidden; } }
  const isObject = (x) => typeof x === 'object' && x !== null;
  const keys = (x) => ${listsKeys ? 'Object.keys(x)' : `['a', 'b', 'c'].filter((key) => key in x)`};
  const parts = (x) =>
    x instanceof Box ? [x.a, x.b] : x instanceof Map ? [...x].flat() :
    x instanceof Set || Array.isArray(x) ? [...x] : keys(x).flatMap((key) => [key, x[key]]);
  const reach = (x, all = new Set()) => {
    if (isObject(x) && !all.has(x)) { all.add(x); for (const one of parts(x)) reach(one, all); }
    return all;
  };
  const pick = (s, n) => {
    const all = [...reach([s.a, s.b, s.c])].slice(1);
    return all[n % all.length];
  };
  const put = (to, key, value) => {
    if (!isObject(to) || reach(value).has(to) || show(value).length > 150) return;
    try {
      if (to instanceof Set) to.add(value);
      else if (to instanceof Map) to.set(key === 'c' ? value : key, value);
      else if (Array.isArray(to)) to.push(value);
      else to[to instanceof Box ? 'a' : key] = value;
    } catch {}
  };
  const take = (from) => {
    if (!isObject(from) || from instanceof Box) return from;
    const [first] = parts(from);
    try {
      if (from instanceof Set || from instanceof Map) from.delete(first);
      else if (Array.isArray(from)) from.shift();
      else delete from[first];
    } catch {}
    return first;
  };
  const show = (x, seen = new Map()) => {
    if (!isObject(x)) return Object.is(x, -0) ? '-0' : String(x);
    if (seen.has(x)) return '@' + seen.get(x);
    seen.set(x, seen.size);
    const kind = [Box, Map, Set, Array].findIndex((type) => x instanceof type);
    return kind + '(' + parts(x).map((one) => show(one, seen)) + ')';
  };
  const touch = (x) => {
    for (const one of x instanceof Set ? [...x].slice(-1) : []) x.delete(one), x.add(one);
  };
  const walk = (x) => {
    const members = x instanceof Set || x instanceof Map ? x.keys() : null;
    return members && (() => members.next().value);
  };
  const hasBox = (x) => [...reach(x)].some((one) => one instanceof Box);`;

const INITIAL = `(() => { const set = new Set(['b', 'a']);
  return { a: { c: set, a: undefined }, b: new Map([[2, set], [1, []]]), c: [new Box()] }; })()`;

const VALUES =
  `1 2 'b' 'a' undefined -0 null [] {} ({b:1,a:2}) new(Set)([3,1]) new(Map)() new(Box)()
  Object.freeze({b:[]}) l[0] l[1] l[0] l[1]`.split(/\s+/);

/** Statements on the state `s` and on the local variables `l` and `cursor`. */
function writeStatements(below) {
  const choose = (list) => list[below(list.length)];
  const object = () => choose([`pick(s, ${below(30)})`, `pick(s, ${below(30)})`, `l[${below(2)}]`]);
  const value = () => (below(3) === 0 ? object() : choose(VALUES));
  const key = () => choose(['a', 'b', 'c']);
  const put = () => `put(${object()}, '${key()}', ${value()})`;
  const kinds = [
    put,
    put,
    put,
    () => `l[${below(2)}] = take(${object()})`,
    () => `l[${below(2)}] = ${value()}`,
    () => `l[${below(2)}] = pick(s, ${below(30)})`,
    () => `s.${key()} = ${choose([object(), `[${value()}, s.${key()}]`])}`,
    () => `touch(${object()})`,
    () => `cursor.next = walk(${object()}) ?? cursor.next`,
    () => `note(show(cursor.next?.()))`,
    () => `note(show(cursor.next?.()))`,
    () => `if (!hasBox(l[0])) l[1] = structuredClone(l[0])`,
    () => `if (!hasBox(l)) send({ b: l[0], a: l[1] })`,
  ];
  const statements = Array.from({ length: 1 + below(5) }, () => choose(kinds)());
  return `${statements.join('; ')}; note(show([s.a, s.b, s.c, l]));`;
}

/** Task 0 is the script, tasks 1 to 3 are served requests, and task 4 is a timer's handler. */
function createTasks(seed) {
  const below = createBelow(seed);
  const steps = Array.from({ length: 14 }, (_, index) => ({
    task: below(5),
    at: 10 * (index + 1),
    code: writeStatements(below),
  }));
  const receive = writeStatements(below).replaceAll('send(', 'void (');
  return {
    steps,
    receive: `const l = [body.a, body.b], cursor = {}; note(show(body)); ${receive}`,
  };
}

function runInLightcone({ steps, receive }, library) {
  const start = `const s = me.state, send = (body) => me.send(n, 'body', body),
    note = (text) => me.note(text.slice(0, 400));`;
  const toScript = (task) => {
    const own = steps.filter((step) => step.task === task);
    const waits = own.map(({ at, code }, i) => `me.sleep(${at - (own[i - 1]?.at ?? 0)}); ${code}`);
    return `(me) => { ${start} const l = [], cursor = {}; ${waits.join('\n')} }`;
  };
  const toTimer = ({ at, code }) =>
    `n.onTimer('t${at}', (me) => { ${start} const l = [], cursor = {}; ${code} });`;
  const timers = steps.filter(({ task }) => task === 4);
  return loadBody(`${library}
    const n = sim.role('n', { state: ${INITIAL} });
    sim.network({ latency: 1, link: 'fifo' });
    n.onStart((me) => {
      ${[1, 2, 3].map((task) => `me.send(n, 'task${task}');`).join('')}
      ${timers.map(({ at }) => `me.setTimer('t${at}', ${at});`).join('')}
    });
    n.run(${toScript(0)});
    ${[1, 2, 3].map((task) => `n.serve('task${task}', ${toScript(task)});`).join('\n')}
    ${timers.map(toTimer).join('\n')}
    n.on('body', (me, body) => { ${start} ${receive} });`).listNotes();
}

function runAsPlainCode({ steps, receive }, library) {
  const blocks = steps.map(
    ({ task, code }) => `{ const [l, cursor] = ${task === 4 ? '[[], {}]' : `locals[${task}]`};
      ${code} }
      for (const body of inFlight.splice(0)) { ${receive} }`,
  );
  return new Function(`'use strict'; ${library}
    const s = ${INITIAL}, locals = [0, 1, 2, 3].map(() => [[], {}]), notes = [], inFlight = [];
    const send = (body) => inFlight.push(structuredClone(body));
    const note = (text) => notes.push(text.slice(0, 400));
    ${blocks.join('\n')}
    return notes;`)();
}

it.each([true, false])('states agree with plain code, if it lists keys: %s', (listsKeys) => {
  const library = toLibrary(listsKeys);
  for (let seed = 1; seed <= byDepth(80, 400); seed++) {
    const tasks = createTasks(seed);
    expect(runInLightcone(tasks, library), `seed ${seed}`).toEqual(runAsPlainCode(tasks, library));
  }
});
