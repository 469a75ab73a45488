/** `check` names the handlers that never ran, and fails nothing because of them. */
import { expect, it } from 'vitest';
import { loadBody } from '../../../testing/authoring/user-protocol.ts';

const toShop = (answer, more = '') => `
  const [shop, bank] = [sim.role('shop'), sim.role('bank')];
  shop.onStart((me) => me.send(bank, 'charge'));
  bank.on('charge', (me) => me.reply(${answer}));
  shop.on('paid', () => {});
  shop.on('declined', () => {}); ${more}`;

function check(body, options = {}) {
  const { rows } = loadBody(body).runJob('check', { seeds: 3, strict: true, ...options });
  expect(rows.filter(({ ok }) => !ok)).toEqual([]);
  return rows[0].unusedHandlers;
}

it('names the handlers of messages, timers and restarts', () => {
  const more = `shop.onTimer('retry', () => {}); bank.onRestart(() => {});`;
  expect(check(toShop(`'paid'`, more))).toEqual([
    "shop.on('declined') in line 5",
    "shop.onTimer('retry') in line 5",
    'bank.onRestart in line 5',
  ]);
});

it('omits a handler that only the search runs', () => {
  expect(check(toShop(`me.chance(0.00001) ? 'declined' : 'paid'`))).toBeUndefined();
});

it('omits a handler that only the seeds run', () => {
  const limit = `const limit = sim.parameter('limit', 9, { min: 0, max: 9, explore: 0 });`;
  expect(check(toShop(`limit > 0 ? 'declined' : 'paid'`, limit))).toBeUndefined();
});

it('names a handler whose messages all go to a waiting script', () => {
  const body = `
    const [shop, bank] = [sim.role('shop'), sim.role('bank')];
    shop.run((me) => void me.call(bank, 'charge', {}, { reply: 'paid' }));
    bank.on('charge', (me) => me.reply('paid'));
    shop.on('paid', () => {});`;
  expect(check(body)).toEqual(["shop.on('paid') in line 4"]);
});
