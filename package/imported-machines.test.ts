/** The missing fields of a machine that a test has imported, with its helpers and its input. */
import { expect, test } from 'vitest';
import { assign, createMachine } from 'xstate';
import { check, protocol } from './index.ts';

const isLarge = (one) => one.n > 1;
const rules = {
  isLarge,
  any(list) {
    return list.some((one) => this.isOver(one));
  },
  isOver: (one) => one.n > 1,
};
const RULES = [isLarge];
const listEmpty = (one) => ['n', 'k'].filter((key) => !one[key]);

class Cart {
  static total(list) {
    return list.reduce((sum, one) => sum + one.n, 0);
  }
}

/** Returns the error, or an empty text. */
async function judge(guard, item, store = ({ event }) => [event.item]) {
  const machine = createMachine({
    context: ({ input }) => ({ items: [], given: input.item }),
    on: { add: { actions: assign({ items: store }) }, use: { guard } },
  });
  const imported = protocol('Test', (sim) => {
    const app = sim.machine('app', machine, { input: { item } });
    sim.network({ link: 'fifo' });
    sim.role('user').onStart((me) => {
      me.send(app, 'add', { item });
      me.send(app, 'use');
    });
  });
  const rows = await check(imported, { seeds: 1, effort: 0 });
  return rows.map((row) => row.example?.sentence ?? '').join('');
}

test.each([
  ({ context }) => context.items.some(isLarge),
  ({ context }) => rules.isLarge(context.items[0]),
  ({ context }) => rules.any(context.items),
  ({ context }) => Cart.total(context.items) > 1,
  ({ context }) => context.items.some((one) => RULES.every((rule) => rule(one))),
  ({ context }) => context.given.n > 1,
])('%s needs the field', async (guard) => {
  expect(await judge(guard, { m: 2 })).toMatch(/reads context\.(?:items\[\]|given)\.n/);
  expect(await judge(guard, { n: 2 })).toBe('');
});

test('a helper may look a field up', async () => {
  expect(await judge(({ context }) => listEmpty(context.items[0]), { m: 2 })).toBe('');
});

test('structuredClone copies a watched object', async () => {
  const before = structuredClone;
  const store = ({ event }) => [structuredClone(event.item)];
  const guard = ({ context }) => structuredClone(context.items).some(isLarge);
  expect(await judge(guard, { n: 2 }, store)).toBe('');
  expect(await judge(guard, { m: 2 }, store)).toContain('reads context.items[].n');
  expect(structuredClone).toBe(before);
});
