/** Edited runs of the lock lessons: tolerated faults, and claims that keep their meaning. */
import { expect, it } from 'vitest';
import { ms } from '../../sim-core/base/time.ts';
import { crash, pause } from '../../sim-core/network/faults.ts';
import { drop, reboot, runEdited } from '../testing/run-edited.ts';
import { scenario as lease } from './lessons/lease/scenario.ts';
import { scenario as readersWriter } from './lessons/readers-writer/scenario.ts';

it('loses an update if Redis restarts, which fencing assumes that it does not', () => {
  const { violated } = runEdited(lease, 'all-checked', reboot('Redis', 28.907, 50));
  expect(violated).toEqual(['update-lost', 'older-token-after-newer', 'token-grows']);
});

it('rejects the paused holder after a restart of the file', () => {
  const { violated, results } = runEdited(lease, 'all-checked', reboot('file', 155, 1));
  expect(violated).toEqual([]);
  expect(results.toSorted()).toEqual(['add fail', 'add ok']);
});

it('resends a request to the file after a broken connection', () => {
  const drops = ['A', 'B'].map((holder) => drop(holder, 'file', 'read'));
  expect(runEdited(lease, 'all-checked', drops).violated).toEqual([]);
});

it('asks for the token again if the command fails', () => {
  const drops = ['A', 'B'].map((holder) => drop(holder, 'Redis', 'INCR'));
  const { events } = runEdited(lease, 'second-command', drops);
  const tokens = events.filter(({ type }) => type === 'believes');
  expect(tokens).toMatchObject([{ data: { value: 1 } }, { data: { value: 2 } }]);
});

it('does not blame a crashed owner for a crashed Redis', () => {
  const edit = { do: 'fault', at: ms(1), fault: crash('Redis') } as const;
  expect(runEdited(lease, 'no-lease', [edit]).violated).toEqual(['an-update-is-written']);
});

it('forgets the locks of a process that restarts', () => {
  const { violated } = runEdited(readersWriter, 'writers-first', reboot('process', 51.514, 50));
  expect(violated).not.toContain('reader-starves');
});

it('ends the lesson’s pause even if the user pauses a node first', () => {
  const { results } = runEdited(lease, 'all-checked', [
    { do: 'fault', at: 1, fault: pause('file') },
  ]);
  expect(results).not.toContain('add info');
});

it('expires a lease after Redis’s clock was set far back', () => {
  const fault = { type: 'clockStep', node: 'Redis', by: ms(-3000) } as const;
  const { results } = runEdited(lease, 'all-checked', [{ do: 'fault', at: 1, fault }]);
  expect(results).toContain('add fail');
});
