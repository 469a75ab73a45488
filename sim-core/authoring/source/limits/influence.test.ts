import { expect, it } from 'vitest';
import { toSource, unwrap } from '../../../testing/authoring/user-protocol.ts';
import { loadTrustedProgram } from '../load-trusted.ts';
import { withSettlingTest } from './read-code.ts';

const TICKS = { kind: 'value', isInside: false, low: 700, high: 700, change: 700, noise: 1 };

const OBSERVATIONS = {
  fields: new Map([['ticks', [TICKS]]]),
  clocks: [],
  iterations: Infinity,
  draws: Infinity,
  seeksCrossings: true,
};

/** Claim `a` reads the field `a`, and claim `b` the field `b`. */
function listAffected(code, more = '') {
  const source = toSource(`const s = sim.role('s', { state: { ticks: 0, a: 0, b: [], c: 0 } });
    s.onTimer('t', (me) => { me.setTimer('t', 100); me.state.ticks++;
      ${code.replace('FAR', 'me.state.ticks > 36_000')} });
    sim.always('a', () => s.state.a === 0);
    sim.possible('b', () => s.nodes.some(({ state }) => state.b.length > 0));
    ${more}`);
  const program = withSettlingTest(unwrap(loadTrustedProgram(source)), source);
  const { readTests } = unwrap(program.build({ variant: null, parameters: {} }));
  const report = readTests(OBSERVATIONS);
  expect(report.crossings).not.toEqual([]);
  const effects = report.crossings.map(report.findEffect);
  return effects.some(({ isOpen }) => isOpen)
    ? null
    : [...new Set(effects.flatMap(({ claims }) => claims))];
}

it.each([
  ['if (FAR) me.state.c = 1;', '', []],
  ['if (FAR) me.state.ticks = 0; me.state.a = 0;', '', []],
  ['if (FAR) me.note(`at ${Math.round(me.now())}`);', '', []],
  ['if (FAR) me.state.a = 1;', '', ['a']],
  ['if (FAR); else me.state.b.push(1);', '', ['b']],
  ['me.state.a = Number(FAR);', '', ['a']],
  ['const isFar = FAR; if (isFar) me.state.a++;', '', ['a']],
  ['if (FAR) return; me.state.a = 0;', '', ['a']],
  ['me.state.a = 0; if (FAR) return; me.state.c = 1;', '', []],
  ['if (me.index) { if (FAR) return; } me.state.a = 0;', '', ['a']],
  ['const own = me.state; if (FAR) own.a = 1;', '', ['a']],
  ['me.state.ticks = (me.state.ticks + 1) % 36_000; me.state.a = me.state.ticks;', '', ['a']],
  ['for (const id of me.peers) { if (FAR) break; me.state.a = 0; }', '', ['a']],
  ['if (FAR) me.state.c = 1;', `s.onRestart((me) => { me.state.a = me.state['c']; });`, ['a']],
  ['if (FAR) expire(me);', 'function expire(me) { me.state.a = 1; }', ['a']],
  ['if (isDue(me)) me.state.a = 1;', 'function isDue(me) { return me.state.ticks > 9e4; }', ['a']],
  ['const { state } = me; if (FAR) state.a = 1;', '', ['a']],
  [`if (FAR) me.send(s, 'x');`, `s.on('x', (me) => { me.state.a = 1; }); s.on('y', add);`, ['a']],
  [`if (FAR) me.send(s, 'y');`, `s.on('x', (me) => { me.state.a = 1; }); s.on('y', add);`, ['b']],
  [`if (FAR) me.setTimer('x', 5);`, `for (const name of ['x']) s.onTimer(name + '', add);`, ['b']],
  [
    `me.send(s, 'x', { isFar: FAR });`,
    `s.on('x', (me, { isFar: is }) => { me.state.a = is; me.state.b = []; });`,
    ['a'],
  ],
  ['if (FAR) { if (bug) me.state.a = 1; }', `const bug = sim.variant('bug');`, []],
  ['if (FAR) { if (!bug) me.state.a = 1; }', `const bug = sim.variant('bug');`, ['a']],
  ['if (me.state.ticks % 36_000 === 0) me.state.a = 1;', '', ['a']],
  ['me.state.a = me.state.ticks & 0xffff;', '', ['a']],
  ['me.state.a = me.state.ticks >> 16;', '', ['a']],
  ['me.state.a = (me.state.ticks * 1000) | 0;', '', ['a']],
  ['me.state.a = Math.floor(me.state.ticks / 36_000);', '', ['a']],
  ['me.state.a = Math.min(me.state.ticks, 36_000);', '', ['a']],
  ['switch (me.state.ticks) { case 36_000: me.state.a = 1; }', '', ['a']],
  ['', `sim.always('own', () => s.state.ticks < 36_000);`, ['own']],
  ['if (FAR) me.state.c = 1;', `sim.atEnd('all', () => JSON.stringify(s.states) !== '');`, ['all']],
  [`if (FAR) me.send(s, 'x');`, `sim.always('sent', () => sim.inFlight.length < 9);`, ['sent']],
])('follows %s %s', (code, more, claims) => {
  const add = more.includes('add') ? 'function add(me) { me.state.b.push(1); }' : '';
  expect(listAffected(code, more + add)).toEqual(claims);
});

it.each([
  ['if (FAR) throw new Error();', ''],
  [`if (FAR) me.mark('late');`, ''],
  ['if (FAR) me.send(s, me.name);', ''],
  ['const list = me.state.b; if (FAR) list.push(1);', ''],
  ['const list = me.state.b; if (FAR) list.length = 0;', ''],
  ['const { b } = me.state; if (FAR) delete b.first;', ''],
  ['if (FAR) me.state[me.name] = 1;', ''],
  ['if (FAR) Object.assign(me.state, { a: 1 });', ''],
  [`if (FAR) me.send(s, 'x');`, `s.run((me) => { me.receive('x'); me.state.a = 1; });`],
  ['if (FAR) me.state.c = 1;', 'sim.always(`c${1}`, () => s.state.c === 0);'],
])('takes every claim for affected by %s %s', (code, more) => {
  expect(listAffected(code, more)).toBeNull();
});
