/** `me.record`: marks that outlive a crash, and change neither the run nor the search. */
import { expect, it } from 'vitest';
import { getVerdict, loadBody } from '../../../testing/authoring/user-protocol.ts';

const load = (claim: string, action = "me.record('hears', 1)") =>
  loadBody(`
    const a = sim.role('a', { count: 2 });
    a.onStart((me) => me.broadcast('ping'));
    a.on('ping', (me) => { ${action}; ${action}; me.reply('pong'); });
    a.on('pong', () => {});
    ${claim};`);

it('keeps a record once, also after a crash, and quotes it', () => {
  const crash = 'sim.crash(a, { at: 50 })';
  const run = load(`${crash}; sim.atEnd('odd', ({ marks }) => marks.length !== 2)`).run();
  expect(getVerdict(run, 'odd').sentence).toContain(': A1 and A2 recorded “hears” with 1.');
});

it('quotes the fields that were read last, if too many have changed', () => {
  const run = loadBody(`
    const a = sim.role('a', { count: 9, state: { n: 0, log: [] } });
    a.onStart((me) => void me.state.n++);
    sim.atEnd('kept', () => a.states.filter(({ n }) => n > 0).at(-1).log.length > 0);`).run();
  expect(getVerdict(run, 'kept').sentence).toMatch(/: A3\.n = 1, .*A9\.log = \[\], and more\.$/);
});

it('changes neither the fingerprint nor the number of states', () => {
  const claim = "sim.always('few', ({ marks }) => marks.length <= 2)";
  const [recorded, plain] = [load(claim), load(claim, '')].map((one) => [
    one.run().fingerprint,
    one.search({ symmetry: false }).states,
  ]);
  expect(recorded).toEqual(plain);
});

it('leaves records out of happens-before', () => {
  const run = load("sim.forAllPairs('apart', (x, y) => !sim.happensBefore(x, y))").run();
  expect(getVerdict(run, 'apart').outcome).toBe('holds');
});
