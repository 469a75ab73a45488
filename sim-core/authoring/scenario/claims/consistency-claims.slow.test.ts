/** The claims about a history give the same verdicts in seeded runs and in the search. */
import { expect, it } from 'vitest';
import { getVerdict, loadBody } from '../../../testing/authoring/user-protocol.ts';

function expectViolated(body: string, claims: readonly string[], broken: readonly string[]): void {
  const protocol = loadBody(body);
  expect(protocol.countViolations('no-errors', 5)).toBe(0);
  for (const claim of claims) {
    const expected = broken.includes(claim) ? 'violated' : 'holds';
    expect(protocol.countViolations(claim, 5) > 0 ? 'violated' : 'holds', claim).toBe(expected);
    const finding = protocol.find(claim);
    expect(finding.outcome, claim).toBe(expected);
    if (expected === 'holds') continue;
    expect(getVerdict(protocol.replayCounterexample(claim, finding), claim).outcome).toBe(expected);
  }
}

const MODELS = ['linearizable', 'sequentially-consistent', 'causally-consistent'];

it.each([
  [`write(me, 'x')`, `read(me, 'x')`, 1],
  [`write(me, 'x'); read(me, 'y')`, `write(me, 'y'); read(me, 'x')`, 2],
  [`write(me, 'x'); read(me, 'x')`, `read(me, 'y')`, 3],
])('checks three models if all reads return the initial value: %s, and %s', (a, b, broken) => {
  const body = `
    sim.linearizable('register', { initial: 0 });
    sim.sequentiallyConsistent('register', { initial: 0 });
    const register = sim.causallyConsistent('register', { initial: 0 });
    const write = (me, key) => { me.invoke(register.write, { key, value: 1 }); me.ok(); };
    const read = (me, key) => { me.invoke(register.read, { key }); me.ok(0); };
    sim.role('a').run((me) => { ${a}; });
    sim.role('b').run((me) => { me.sleep(5); ${b}; });`;
  expectViolated(body, MODELS, MODELS.slice(0, broken));
});

it.each([
  ['me.ok()', ['serializable']],
  [`me.fail('conflict')`, []],
  ['me.unknown()', []],
])('checks a lost update that ends with %s', (end, broken) => {
  const body = `
    const { commit } = sim.serializable({ initial: { x: 0 } });
    const steps = [{ read: 'x', value: 0 }, { write: 'x', value: 1 }];
    sim.role('a').run((me) => { me.invoke(commit, { steps }); me.ok(); });
    sim.role('b').run((me) => { me.invoke(commit, { steps }); ${end}; });`;
  expectViolated(body, ['serializable'], broken);
});

it.each([`{ steps: [{ reed: 'x', value: 0 }] }`, `{ steps: [], key: 'x' }`])(
  'rejects the transaction %s',
  (args) => {
    const body = `sim.serializable(); sim.role('a').run((me) => me.invoke('commit', ${args}));`;
    expect(loadBody(body).countViolations('no-errors', 1)).toBe(1);
  },
);

it.each([
  [`sim.causallyConsistent('queue')`, 'supports only the model “register”'],
  [`sim.linearizable('queue'); sim.sequentiallyConsistent('set')`, 'need the same model'],
  [`sim.serializable(); sim.always('Serializable', () => true)`, 'two claims called'],
  [`sim.serializable({ initial: 3 })`, 'cannot start as 3'],
])('rejects %s', (declarations, message) => {
  expect(() => loadBody(`sim.role('a'); ${declarations};`)).toThrow(message);
});
