/** What a node waits for, read from its `$runtime`. */
import { expect, it } from 'vitest';
import { describeScript, listAwaitedCalls } from './user-script.ts';

it('a machine waits for its invocations, but not for a child machine', () => {
  const invoked = {
    'order/ship': { actor: 'ship', callId: 'order#2' },
    'order/pay': { actor: 'payment', value: 'charging', context: {} },
    'order/pay/charge': { actor: 'charge', callId: 'order#3' },
    'order/screen': { actor: 'screen' },
  };
  expect(describeScript({ invoked })).toBe('waiting for charge, screen and ship');
  expect(listAwaitedCalls({ invoked })).toEqual([
    ['order/pay/charge', 'order#3'],
    ['order/ship', 'order#2'],
  ]);
});

it('a script, the served requests and their mailbox are described together', () => {
  const runtime = {
    script: { waiting: { types: [] }, mailbox: [] },
    requests: { 'book from A': { waiting: { types: ['row'], callId: 'api#1' } } },
    mailbox: [{ type: 'pay', from: 'B' }],
  };
  expect(describeScript(runtime)).toBe(
    'sleeping, and serving book from A (waiting for row); mailbox: pay from B',
  );
});
