/** Shrinking a seeded run of a user's protocol stays within what the protocol declares. */
import { expect, it } from 'vitest';
import { finish } from '../base/computation.ts';
import { shrinkProtocol } from '../explore/shrink-protocol.ts';
import { getVerdict, loadBody, unwrap } from '../testing/authoring/user-protocol.ts';

function shrinkSeed(body) {
  const protocol = loadBody(body);
  const failing = protocol
    .runSeeds(100)
    .find((run) => getVerdict(run, 'claim').outcome === 'violated');
  return unwrap(finish(shrinkProtocol(protocol.scenario, { seed: failing.spec.seed })));
}

const listFaults = ({ steps }) => steps.flatMap(({ fault }) => fault ?? []);

it.each(['[-30, -20]', '[-30, 30]'])('does not turn the skew %s into a jump', (skew) => {
  const { steps } = shrinkSeed(`
    const a = sim.role('a', { state: { isBad: false } });
    a.run((me) => {
      me.sleep(50);
      const before = me.now();
      me.sleep(1);
      me.state.isBad = me.now() < before;
      for (let n = 0; n < 3; n++) me.sleep(1);
      me.state.isBad = me.now() < me.trueTime() - 10;
    });
    sim.skew(a, ${skew});
    sim.always('claim', () => !a.state.isBad);`);
  expect(steps).toHaveLength(6);
  expect(steps[0]).toMatchObject({ at: 0, fault: { type: 'clockStep' } });
});

it('removes the declared faults that a claim about the end does not need', () => {
  const report = shrinkSeed(`
    const a = sim.role('a', { state: { isDone: false } });
    a.run((me) => { me.sleep(50); me.state.isDone = true; });
    sim.crash(a, { at: 20 });
    sim.pause(sim.role('b'), { at: 5, for: 5 });
    sim.atEnd('claim', () => a.state.isDone);`);
  expect(listFaults(report)).toMatchObject([{ type: 'crash', node: 'a' }]);
});

it('crashes no other node to get a shorter run', () => {
  const report = shrinkSeed(`
    const [a, b] = [sim.role('a', { state: { n: 0 }, durable: ['n'] }), sim.role('b')];
    a.run((me) => { me.sleep(1); me.state.n = 1; });
    sim.crash(a, { at: 20 });
    sim.always('claim', () => b.nodes[0].isUp && (a.nodes[0].isUp || a.state.n === 0));`);
  expect(listFaults(report)).toMatchObject([{ type: 'crash', node: 'a' }]);
});

it('claims no proof if the search ends at a run of the same length', () => {
  const report = shrinkSeed(`
    const [a, b] = [sim.role('a'), sim.role('b')];
    a.onStart((me) => me.send(b, 'hello'));
    b.on('hello', () => {});
    sim.crash(a, { afterSending: 'hello' });
    sim.always('claim', () => a.nodes[0].isUp);`);
  expect(report).toMatchObject({ isProven: false, shorter: expect.stringContaining('no shorter') });
});
