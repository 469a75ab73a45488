/** The captions of a user's XState machine. */
import { expect, test } from 'vitest';
import { loadTrustedScenario } from '../../../../sim-core/authoring/source/load-trusted.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { ORDER } from '../testing/order.ts';
import { startLive, unwrap } from '../testing/play.ts';

const scenario = unwrap(loadTrustedScenario(ORDER));

test('a caption says how a command, a result or a reply moved the machine', () => {
  expect(tell(['BUY', 'ADD', 'BUY'])).toEqual([
    '“BUY” left order in cart. Nothing changed.',
    '“ADD” left order in cart. It set items = 1.',
    '“BUY” moved order from cart to checking.screening. ',
    'order went from checking.screening to charging. ' +
      'Its actor screen returns 1. It sent “charge” to the bank.',
    'The bank sent “done” to order. The bank had received “charge” from order.',
    'order went from charging to shipping (courier: packing). ' +
      'It received “done” from the bank. It sent “thanks” to the bank.',
    'order went from shipping (courier: packing) to shipping (courier: driving). ' +
      'Its “30ms” timer fired.',
  ]);
});

test('a result is no timeout, and a late reply is told', () => {
  const captions = tell(['ADD', 'BUY', 'timeout order', 'CANCEL']);
  expect(captions).toContain('You ended order’s “screen” early. ');
  expect(captions.at(-1)).toBe(
    'order ignored the late reply “done” from the bank. ' +
      'It had left the state that made the request.',
  );
});

test('an event without an example points to the option that gives it data', () => {
  expect(JSON.stringify(startLive(scenario).act('ADD 5'))).toContain('option “events”');
});

function tell(lines: readonly string[]): string[] {
  const player = startLive(scenario);
  for (const line of lines) unwrap(player.act(line));
  const { history } = unwrap(player.advance(ms(100))).narration;
  return history.map(({ text, reason }) => `${text} ${reason}`);
}
