/** Regression tests of the pubsub lessons under a user's edits. */
import { expect, it } from 'vitest';
import { crash, restart } from '../../sim-core/network/faults.ts';
import { drop, faultAt, findViolations, reboot } from '../testing/run-edited.ts';
import { SCENARIOS } from './scenarios.ts';

const judge = (name, ...edits) => findViolations(SCENARIOS, `pubsub/${name}`, edits.flat());

it.each([
  ['B', 'P', 'ready'],
  ['A', 'P', 'ready'],
])('the hello handshake recovers if %s’s first message to %s of type %s is lost', (...message) => {
  expect(judge('slow-joiner hello', drop(...message))).toEqual({});
});

it('a run ends although P would greet a crashed subscriber forever', () => {
  expect(judge('slow-joiner hello', faultAt(1, crash('B')))).toEqual({
    'publishing-begins': 'No number was published.',
  });
});

it('a run ends although B never gets the stop request', () => {
  expect(judge('blocking-subscriber term', drop('M', 'B', 'stop'))).toEqual({});
});

it('lists each missing number once after the publisher restarts', () => {
  const edits = [
    { do: 'fault', at: 14_981, fault: crash('P') },
    { do: 'fault', at: 214_981, fault: restart('P') },
  ];
  expect(judge('slow-subscriber credit', edits)).toMatchInlineSnapshot(`
    {
      "fast-reader-has-gaps": "A got 0 of 20: 1 to 20 are missing.",
      "slow-reader-has-gaps": "B got 0 of 20: 1 to 20 are missing.",
    }
  `);
});

it('remembers the dropped numbers of a subscriber that crashes later', () => {
  expect(judge('slow-subscriber burst', faultAt(900, crash('A')))).toEqual(
    judge('slow-subscriber burst'),
  );
});

it.each([10, 2000])('reports a hung shutdown although B restarts at %i ms', (time) => {
  expect(judge('blocking-subscriber thread', reboot('B', time))).toHaveProperty('shutdown-hangs');
});

it('expects no heartbeats from a process that has stopped', () => {
  expect(judge('blocking-subscriber term', reboot('M', 1200))).toEqual({});
});
