import { describe, expect, it } from 'vitest';
import { shrink } from '../../explore/shrink/shrink.ts';
import { run } from '../../run/run.ts';
import { withSteps } from '../../spec/steps.ts';
import { getVerdict, loadBody, loadSource, unwrap } from '../../testing/authoring/user-protocol.ts';

/** The claim says that `late` never fires before `early`. */
function load(start: string, more = '') {
  return loadBody(`
    const a = sim.role('a', { state: { fired: '', n: 0 }, durable: ['n'] });
    a.onStart((me) => { ${start} });
    a.onTimer('early', (me) => void (me.state.fired += 'e'));
    a.onTimer('late', (me) => void (me.state.fired += 'l'));
    ${more};
    sim.always('ordered', () => !a.state.fired.startsWith('l'));`);
}

const EARLY = `me.setTimer('early', 10);`;
const LATE = `me.setTimer('late', 1000);`;
const SYNC = 'me.state.n++; me.sync();';
const DISK = 'sim.disk({ syncLatency: [1, 2000] })';
const onMessage = (code: string) => `a.on('m', (me) => { ${code} })`;

describe('the timers of one step', () => {
  it.each([
    ['holds', EARLY + LATE, ''],
    ['holds', LATE + EARLY, ''],
    ['holds', `me.setTimer('late', [21, 30]); me.setTimer('early', [10, 20]);`, ''],
    ['holds', `me.setTimer('late', 9, 'x'); me.setTimer('early', 8, 'y');`, ''],
    ['holds', `me.setTimer('late', 1); ${EARLY} ${LATE}`, ''],
    ['holds', EARLY + SYNC + LATE, DISK],
    ['holds', LATE + SYNC + EARLY, ''],
    ['holds', `me.state.n++; ${LATE} ${EARLY}`, DISK],
    ['holds', EARLY + LATE, 'sim.pause(a, { at: 5, for: 2000 }); sim.drift(a, [-0.5, 0.5])'],
    ['holds', EARLY + LATE, `sim.explore({ longTimers: ['early'] })`],
    ['violated', `me.setTimer('late', [20, 30]); me.setTimer('early', [10, 20]);`, ''],
    ['violated', `${EARLY} me.setTimer('late', 10);`, ''],
    ['violated', LATE + SYNC + EARLY, DISK],
    ['violated', `${EARLY} ${LATE} me.cancelTimer('early');`, ''],
    ['violated', `${EARLY} ${LATE} me.send(a, 'm');`, onMessage(EARLY)],
    ['violated', `${EARLY} ${LATE} me.send(a, 'm');`, onMessage(`me.setTimer('late', 1);`)],
    ['violated', `${EARLY} ${LATE} me.send(a, 'm');`, onMessage(`me.cancelTimer('early');`)],
  ])('%s with “%s” and “%s”', (outcome, start, more) => {
    expect(load(start, more).find('ordered').outcome).toBe(outcome);
  });

  it.each(['', SYNC])('distinguish states that are otherwise equal, around “%s”', (sync) => {
    for (const lengths of ['[10, 2000]', '[2000, 10]']) {
      const start = `me.setTimer('early', me.choose(${lengths})); ${sync} ${LATE}`;
      expect(load(start, DISK).find('ordered').outcome).toBe('violated');
    }
  });

  it('include a sleep and a timeout', () => {
    for (const wait of ['me.sleep(50)', `me.receive('m', { timeout: 50 })`]) {
      const script = `a.run((me) => { ${wait}; me.state.fired += 'l'; })`;
      expect(load(EARLY, script).find('ordered').outcome).toBe('holds');
    }
  });

  it('include the delays of a state machine', () => {
    const protocol = loadSource(`
      import { protocol } from 'lightcone';
      import { createMachine } from 'xstate';
      const states = { idle: { after: { 10: 'good', 1000: 'bad' } }, good: {}, bad: {} };
      export default protocol('Test', (sim) => {
        const a = sim.machine('a', createMachine({ initial: 'idle', states }));
        sim.always('ordered', () => a.state.value !== 'bad');
      });`);
    expect(protocol.find('ordered').outcome).toBe('holds');
  });

  it('prove nothing beyond the budget of the earlier timer', () => {
    const protocol = loadBody(`
      const a = sim.role('a', { state: { rounds: 0, isDone: false } });
      const set = (me) => { ${EARLY} ${LATE} };
      a.onStart(set);
      a.onTimer('early', (me) => { if (++me.state.rounds < 2) set(me); });
      a.onTimer('late', (me) => void (me.state.isDone = true));
      sim.always('never', () => !a.state.isDone);
      sim.atEnd('done', () => a.state.isDone);`);
    expect(protocol.find('never').outcome).toBe('not judged');
    expect(protocol.find('done').outcome).toBe('not judged');
  });

  it('keep symmetry', () => {
    const protocol = loadBody(`
      const a = sim.role('a', { count: 3 });
      a.onStart((me) => { ${LATE} for (const peer of me.peers) me.setTimer('early', 10, peer); });
      a.onTimer('early', () => {});
      a.onTimer('late', () => {});`);
    // Each node has five states, and the 125 combinations form 30 classes.
    expect(protocol.search()).toMatchObject({ isSymmetric: true, states: 30 });
  });

  it('stay in order when a run is shrunk', () => {
    const protocol = load(EARLY + LATE, `sim.always('never', () => !a.state.fired.includes('l'))`);
    const { steps } = unwrap(shrink(protocol.scenario, protocol.spec, { claim: 'never' }));
    expect(steps).toEqual([{ take: 'a/a/early@ 0' }, { take: 'a/a/late@ 0' }]);
  });

  it('may be out of order in a link, which replays and shrinks', () => {
    const { scenario, spec } = load(EARLY + LATE);
    const reversed = withSteps(spec, [{ take: 'a/a/late@ 0' }, { take: 'a/a/early@ 0' }]);
    expect(getVerdict(run(scenario, reversed), 'ordered').outcome).toBe('violated');
    expect(unwrap(shrink(scenario, reversed)).steps).toEqual([{ take: 'a/a/late@ 0' }]);
  });
});
