/** Property tests of the register table, over arbitrary message sequences. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseAmount } from './amount.ts';
import { poll, emptyTable, push, register, DEFAULT_RULES } from './register-table.ts';

const PEERS = { worker: ['worker_1', 'worker_2', 'worker_3'], master: ['master_1'] };
const sources = fc.constantFrom(...Object.values(PEERS).flat(), 'coworker_1');
const messages = fc.array(sources, { maxLength: 20 });
const units = fc.constantFrom('worker:update:2', '*:update:3', 'worker:*:60%', 'master:update:1');
const rules = fc.record({ counts: fc.constantFrom('messages', 'senders') });

/** Pushes one message per sender and polls the table after each. */
function pushAll(unit, senders, overrides) {
  let table = register(emptyTable(PEERS, { ...DEFAULT_RULES, ...overrides }), 'on', unit).value;
  const batches = [];
  for (const [id, source] of senders.entries()) {
    const polled = poll(push(table, { source, tag: 'update', id }));
    table = polled.table;
    batches.push(...polled.batches.map((batch) => batch.messages));
  }
  return { batches, waiting: table.events[0].queues[unit] };
}

test('every matching message is either in exactly one batch or still queued', async () => {
  await fc.assert(
    fc.property(units, messages, rules, (unit, senders, overrides) => {
      const { batches, waiting } = pushAll(unit, senders, overrides);
      const [source] = unit.split(':');
      const matching = senders.flatMap((sender, id) => {
        return source === '*' || sender.includes(source) ? [id] : [];
      });
      const seen = [...batches.flat(), ...waiting].map(({ id }) => id);
      expect(seen.toSorted((a, b) => a - b)).toEqual(matching);
    }),
  );
});

test('a batch has no sender twice if the table counts senders', async () => {
  await fc.assert(
    fc.property(units, messages, (unit, senders) => {
      for (const batch of pushAll(unit, senders, { counts: 'senders' }).batches) {
        const from = batch.map(({ source }) => source);
        expect(new Set(from).size).toBe(from.length);
      }
    }),
  );
});

test('a second event never changes the batches of the first', async () => {
  await fc.assert(
    fc.property(units, units, messages, (one, other, senders) => {
      const alone = pushAll(one, senders, {}).batches;
      let table = register(emptyTable(PEERS), 'other', other).value;
      table = register(table, 'on', one).value;
      const together = senders.flatMap((source, id) => {
        const polled = poll(push(table, { source, tag: 'update', id }));
        table = polled.table;
        return polled.batches.flatMap(({ name, messages }) => (name === 'on' ? [messages] : []));
      });
      expect(together).toEqual(alone);
    }),
  );
});

test.each([
  ['２', { amount: 2 }],
  ['٦٠%', { amount: 60, percent: true }],
  ['²', null],
  ['½', null],
])('parses the digits of every script, but no other numerals: %s', (text, amount) => {
  expect(parseAmount(text)).toEqual(amount);
});
