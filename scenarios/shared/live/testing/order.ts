/** A machine with a command, a listed result, a request and a child machine. */
export const ORDER = `import { protocol } from 'lightcone';
import { assign, createMachine, fromPromise, sendTo, setup } from 'xstate';
const courier = createMachine({
  context: { stops: 0 },
  initial: 'packing',
  states: {
    packing: { after: { 30: { target: 'driving', actions: assign({ stops: 1 }) } } },
    driving: {},
  },
});
const remote = fromPromise(async () => 1);
const order = setup({ actors: { courier, charge: remote, screen: remote } }).createMachine({
  context: { items: 0 },
  initial: 'cart',
  states: {
    cart: {
      on: {
        ADD: { actions: assign({ items: 1 }) },
        BUY: { guard: ({ context }) => context.items > 0, target: 'checking' },
      },
    },
    checking: {
      initial: 'screening',
      states: { screening: { invoke: { src: 'screen', onDone: 'ok' } }, ok: { type: 'final' } },
      onDone: 'charging',
    },
    charging: {
      invoke: { src: 'charge', onDone: 'shipping', onError: 'failed' },
      on: { CANCEL: 'failed' },
    },
    shipping: { entry: sendTo('bank', { type: 'thanks' }), invoke: { src: 'courier' } },
    failed: {},
  },
});
export default protocol('Order', (sim) => {
  const bank = sim.role('bank');
  bank.on('charge', (me) => me.reply('done'));
  bank.on('thanks', () => {});
  sim.machine('order', order, { actors: { charge: { to: bank }, screen: { results: [1] } } });
});`;
