/** Claims that nothing in the run could have violated, each with a twin that exercises it. */
import { describe, expect, test } from 'vitest';
import { replay, save } from './testing/saved.ts';
import { openStrict, toProtocol } from './testing/strict.ts';

const FEW = { seeds: 3 };
const ALLOW = { allowUnexercised: true };

describe('a history', () => {
  const WRITE = "me.invoke('write', { value: 1 }); me.sleep(1); me.ok();";
  const ADD = "me.invoke('add', { value: 1 }); me.sleep(1); me.ok();";
  const read = (value) => `me.invoke('read'); me.sleep(1); me.ok(${value});`;
  const commit = (step) => `me.invoke('commit', { steps: [${step}] }); me.sleep(1); me.ok();`;
  const [PUT, GET] = ['write', 'read'].map((is) => commit(`{ ${is}: 'x', value: 1 }`));
  const create = (claim, script) =>
    toProtocol(`sim.${claim}; sim.role('c').run((me) => { ${script} });`);
  const LINEARIZABLE = "linearizable('register', { initial: 0 })";

  test.each([
    ['linearizable', LINEARIZABLE, WRITE, read(1)],
    ['linearizable', LINEARIZABLE, read(0) + WRITE, read(1)],
    ['linearizable', "linearizable('counter')", ADD, read(1)],
    ['sequentially-consistent', "sequentiallyConsistent('register')", WRITE, read(1)],
    ['causally-consistent', "causallyConsistent('register')", read(null) + WRITE, read(1)],
    ['serializable', 'serializable()', PUT, GET],
  ])('is %s only with a result after a write (%#)', async (claim, declared, writes, result) => {
    const blind = await openStrict(create(declared, writes));
    expect(() => expect(blind).toHold(claim)).toThrow(/never exercised.*lost write/);
    expect(() => expect(blind).toHold()).toThrow('never exercised');
    expect(() => expect(blind).toAlwaysHold(claim, FEW)).toThrow(/no run exercised.*lost write/);
    expect(blind).toHold(claim, ALLOW);
    expect(blind).toAlwaysHold(claim, { ...FEW, ...ALLOW });
    await replay(await save(create(declared, writes)));
    const seeing = await openStrict(create(declared, writes + result));
    expect(seeing).toHold(claim);
    expect(seeing).toAlwaysHold(claim, FEW);
  });

  test('of a live system needs a read, but its other claims do not', async () => {
    const scenario = await openStrict('live/raft', { variant: 'local-reads' });
    await scenario.command('A', 'write', 1);
    await scenario.finish();
    expect(() => expect(scenario).toHold('register-is-linearizable')).toThrow('lost write');
    expect(scenario).toHold();
    await replay(await save(scenario.link));
    await scenario.command('B', 'read');
    await scenario.finish();
    expect(scenario).toHold('register-is-linearizable');
  });
});
