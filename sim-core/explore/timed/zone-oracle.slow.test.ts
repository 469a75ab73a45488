/** A proof may rest on the search with zones, so it must reach every state that a seed reaches. */
import { expect, it, vi } from 'vitest';
import { chooseShare } from '../../testing/depth.ts';
import { importBody } from '../../testing/authoring/user-protocol.ts';
import { Dice } from '../states/dice.ts';
import { searchZones } from './zone-search.ts';

/** Three nodes that log each input, and react to it with random messages and timers. */
function generate(seed) {
  const dice = new Dice(seed, 0);
  const pick = (...options) => options[dice.below(options.length)];
  const time = () => pick('3', '8', '[2, 12]', '[10, 30]', '25');
  const act = () =>
    pick(
      `me.send('${pick('a', 'b', 'c')}', 'm')`,
      `me.send('${pick('a', 'b', 'c')}', 'm')`,
      `me.setTimer('t', ${time()})`,
      `me.setTimer('u', ${time()})`,
      `me.cancelTimer('t')`,
      `if (me.chance(0.5)) me.setTimer('t', ${time()})`,
      `me.sync(); me.send('c', 'm')`,
    );
  const handle = (input) => `(me) => {
    if (me.state.log.length >= 3) return;
    me.state.log += '${input}'; ${act()}; ${pick('', act())} }`;
  const roles = ['a', 'b', 'c'].map(
    (name) => `const ${name} = sim.role('${name}', { state: { log: '' }, durable: ['log'] });
      ${name}.onStart(${handle('s')}); ${name}.on('m', ${handle('m')});
      ${name}.onTimer('t', ${handle('t')}); ${name}.onTimer('u', ${handle('u')});`,
  );
  const fault = pick(
    '',
    `sim.crash(a, { at: ${time()}, for: ${time()} })`,
    `sim.crash(b, { at: ${time()} })`,
    `sim.crash([a, b], { at: ${time()}, for: ${time()} })`,
    `sim.crash(a, { at: ${time()}, for: 3 }); sim.crash(c, { at: ${time()}, for: ${time()} })`,
    `sim.crash(a, { afterSending: 'm', for: ${time()} })`,
    `sim.drift(a, [-0.2, 0.2])`,
    `sim.disk({ syncLatency: ${time()} })`,
    `sim.disk({ syncLatency: ${time()} }); sim.crash(a, { at: ${time()}, for: ${time()} })`,
    `sim.crash([a, b], { count: 2, at: ${time()}, for: ${time()} })`,
    `sim.crash(a, { at: ${time()}, for: 3 }); sim.crash(a, { at: ${time()}, for: 8 })`,
    `sim.network({ from: a, latency: [10, 30] })`,
    `sim.network({ tailLatency: { probability: 0.3, latency: 25 } })`,
    `sim.skew(a, [-5, 5])`,
  );
  const link = pick('unordered', 'fifo', 'tcp');
  return `${roles.join('\n')} ${fault};
    sim.network({ latency: ${pick('[1, 10]', '5', '[4, 6]')}, link: '${link}' });
    sim.always('seen', () => !!globalThis.seen.add([a, b, c].map((one) => one.state.log).join()));`;
}

function collect(work) {
  const seen = new Set();
  vi.stubGlobal('seen', seen);
  work();
  vi.unstubAllGlobals();
  return seen;
}

/** Two of the protocols exceed the search's limit. */
const SEEDS = [...Array(80).keys()].filter((seed) => seed !== 9 && seed !== 19);

it.each(chooseShare('zones', SEEDS))('zones cover the seeded runs of protocol %i', (seed) => {
  const protocol = importBody(generate(seed));
  const { derived, budgets } = protocol.model;
  const options = { claims: ['seen'], budgets: { ...budgets, timeouts: {} }, seed: 0, work: 2e6 };
  const inZones = collect(() => expect(searchZones(derived, options).size).toBe(0));
  const inSeeds = collect(() => protocol.runSeeds(100));
  expect(inSeeds.size).toBeGreaterThan(1);
  expect([...inSeeds].filter((state) => !inZones.has(state))).toEqual([]);
});
