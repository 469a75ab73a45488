/** Tests entry expiry on the daemon's state machine. */
import { describe, expect, it } from 'vitest';
import { readState, standardStepper } from '../../../../sim-core/kernel/parts/stepper.ts';
import { EXPIRY } from './expiry.ts';
import type { StoreRequest } from './messages.ts';
import { serverMachine } from './server.machine.ts';

const put = (content: string, expires?: number): StoreRequest => {
  return { type: 'put', alias: 'lock', content, ...(expires ? { expires } : {}) };
};

describe('an expiring entry', () => {
  it('has its own timer, with the lifetime given in its put', () => {
    const { timers, context } = after(put('A', 50));
    expect(timers).toEqual(['setTimer lock']);
    expect(EXPIRY).toBeTypeOf('function');
    expect((EXPIRY as (context: object) => object)(context)).toEqual({ low: 50, high: 50 });
  });

  it('is removed when its timer fires, which increments its version', () => {
    const { context, facts } = after(put('A', 50), { type: 'expiry', key: 'lock' });
    expect(context).toMatchObject({ entries: {}, versions: { lock: 2 } });
    const gone = { fact: 'committed', store: 'S', key: 'lock', version: 2, value: null };
    expect(facts).toEqual([gone]);
  });

  it('loses its timer when a call without a lifetime changes it', () => {
    const update: StoreRequest = { type: 'update', alias: 'lock', content: 'B' };
    expect(after(put('A', 50), update).timers).toEqual(['clearTimer lock']);
    expect(after(put('A', 50), { type: 'remove', alias: 'lock' }).timers).toEqual([
      'clearTimer lock',
    ]);
  });

  it('is not extended by a rejected put or by a read', () => {
    expect(after(put('A', 50), put('B', 90)).timers).toEqual([]);
    expect(after(put('A', 50), { type: 'get', alias: 'lock' }).timers).toEqual([]);
  });
});

it('an entry that is put without a lifetime does not expire', () => {
  expect(after(put('A')).timers).toEqual(['clearTimer lock']);
});

type Input = StoreRequest | { readonly type: 'expiry'; readonly key: string };

/** Applies the inputs and returns the effects of the last one. */
function after(...inputs: readonly Input[]) {
  const stepper = standardStepper();
  const machine = serverMachine({}, { expiry: true });
  const self = { node: 'S', part: 'store' };
  const partInput = { self, peers: ['S'], restored: null, key: '', opened: {} };
  let stepped = stepper.start(machine, partInput);
  for (const input of inputs) {
    stepped = stepper.step(machine, stepped.state, { ...input, from: 'A/store', request: 'A#1' });
  }
  const { effects, state } = stepped;
  return {
    context: readState(state).context,
    timers: effects.flatMap((effect) =>
      effect.type === 'setTimer' || effect.type === 'clearTimer'
        ? [`${effect.type} ${effect.params.key}`]
        : [],
    ),
    facts: effects.flatMap((effect) => (effect.type === 'fact' ? effect.params : [])),
  };
}
