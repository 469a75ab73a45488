import { describe, expect, test } from 'vitest';
import { ms, seconds } from '../../../sim-core/base/time.ts';
import { rpc } from './system.ts';
import { toScenario } from '../../shared/live/system.ts';
import { playScript, playSuggestion } from '../../shared/live/testing/script.ts';

const scenario = toScenario(rpc);

function readAccount({ nodes }) {
  const { parts } = nodes.find(({ name }) => name === 'S').state;
  return parts.find(({ name }) => name === 'server').context.account;
}

// The screen pauses between the steps, while the reply is in flight.
test('a suggestion deposits twice', () => {
  const played = playSuggestion(scenario, rpc.suggestions[0], 0);
  expect(played.violated).toEqual(['executed-twice']);
  expect(readAccount(played).balance).toBe(20);
});

describe.each([0, seconds(9)])('a suggestion with pauses of %i µs', (delay) => {
  const play = (index) => playSuggestion(scenario, rpc.suggestions[index], delay);

  test('gives up on a call that is executed later', () => {
    const played = play(1);
    expect(played.results).toEqual([{ error: 'no answer' }]);
    expect(readAccount(played).balance).toBe(10);
    expect(played.finish()).toEqual([]);
  });

  test('waits behind a slow call', () => {
    const played = play(2);
    expect(played.notes).toContainEqual(expect.stringMatching(/^B timed out/));
    expect(played.results).toHaveLength(3);
    expect(readAccount(played).balance).toBe(15);
    expect(played.finish()).toEqual([]);
  });
});

test('calls wait in a queue, and a restarted client uses new numbers', () => {
  const steps = ['deposit 5; deposit -2', seconds(3), 'crash A; restart A; balance', seconds(2)];
  expect(readAccount(playScript(scenario, steps))).toEqual({
    balance: 3,
    'call 1': 'A#1 deposit 5',
    'call 2': 'A#2 deposit -2',
    'call 3': 'A#1001 balance',
  });
});

test.each([
  ['no-keys', 'executed-twice', ['deposit 5', ms(750), 'drop S A reply']],
  ['keys-in-memory', 'executed-twice', ['deposit 5', ms(750), 'crash S; restart S']],
  ['no-timeout', 'answered-or-given-up', ['deposit 5; crash S; restart S']],
  ['late-reply', 'late-reply-taken-for-the-new-one', ['audit; balance']],
])('the bug %s violates %s, and the correct variant does not', (bug, claim, steps) => {
  expect(playScript(scenario, steps, [bug]).finish()).toContain(claim);
  expect(playScript(scenario, steps).finish()).toEqual([]);
});
