/** A claim that needs the clients to finish excuses only calls that a fault interrupted. */
import { expect, it } from 'vitest';
import { crash, isolate, pause } from '../../../sim-core/network/faults.ts';
import { drop, faultAt, reboot, runEdited } from '../../testing/run-edited.ts';
import { SCENARIOS } from '../scenarios.ts';

const LOST_REPLY = drop('server', 'B', 'reply');
const COUNTER = 'counter compare-and-swap cas-loop-ends';

function judge(name, ...edits) {
  const [id, variant, claim] = name.split(' ');
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === `store/${id}`);
  return runEdited(scenario, variant, edits).verdicts.find((one) => one.claim === claim);
}

it.each([
  ['put-versus-update both-put both-clients-read-back', 'B'],
  ['put-versus-update both-put conflict-refused', 'B'],
  ['shared-value newest both-clients-read-back', 'B'],
  ['client-order sequential everybody-looks', 'A'],
  ['counter get-and-update everybody-counts', 'B'],
  [COUNTER, 'B'],
  ['thread-safe mutex every-thread-adds-one', 'A'],
])('excuses a lost reply, but not a silent server: %s', (name, client) => {
  expect(judge(name, drop('server', client, 'reply'))).toMatchObject({
    outcome: 'holds',
    premises: 0,
    sentence: expect.stringContaining('got no reply, because a message was lost.'),
  });
  expect(judge(name, faultAt(0.1, pause('server'))).outcome).toBe('violated');
});

it.each([
  ['another client is cut off', [LOST_REPLY, faultAt(0.1, isolate('A'))]],
  ['another client never calls', [LOST_REPLY, faultAt(0.1, crash('A'))]],
  [
    'the crash follows the timeout',
    [faultAt(0.1, pause('server')), faultAt(70_000, crash('server'))],
  ],
  [
    'a restarted client gets no reply',
    [LOST_REPLY, faultAt(400, pause('server')), ...reboot('B', 500)],
  ],
])('stays violated if %s', (_, edits) => {
  expect(judge(COUNTER, ...edits).outcome).toBe('violated');
});
