/** Edited runs of the query lessons: tolerated faults, and claims that keep their meaning. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../sim-core/base/time.ts';
import { crash, pause, restart, resume, type Fault } from '../../sim-core/network/faults.ts';
import type { Intervention } from '../../sim-core/spec/spec.ts';
import { drop, reboot, runEdited } from '../testing/run-edited.ts';
import { scenario as askTheDatabase } from './lessons/ask-the-database/scenario.ts';
import { scenario as cancelAndRerun } from './lessons/cancel-and-rerun/scenario.ts';
import { scenario as deadOwner } from './lessons/dead-owner/scenario.ts';
import { scenario as errorIsForEver } from './lessons/error-is-for-ever/scenario.ts';
import { scenario as halfBuiltMachine } from './lessons/half-built-machine/scenario.ts';
import { scenario as lockTooLate } from './lessons/lock-too-late/scenario.ts';
import { scenario as oneProcessLock } from './lessons/one-process-lock/scenario.ts';
import { scenario as poolDeadlock } from './lessons/pool-deadlock/scenario.ts';
import { scenario as redisLost } from './lessons/redis-lost/scenario.ts';
import { scenario as runPollGet } from './lessons/run-poll-get/scenario.ts';

const at = (time: number, fault: Fault): Intervention => ({ do: 'fault', at: ms(time), fault });
const RESET: Fault = { type: 'reset', between: ['A', 'FlowDB'] };

describe('a broken connection', () => {
  it('to Redis does not make a query unknown', () => {
    const { violated, results } = runEdited(runPollGet, 'one-backend', [
      drop('A', 'Redis', 'GET', 1),
    ]);
    expect(results).toContain('get fail');
    expect(violated).toEqual(['client-has-the-result']);
  });

  it('to Redis does not make a job compute its dependency again', () => {
    const edits = [drop('A', 'Redis', 'EVAL', 13)];
    expect(runEdited(poolDeadlock, 'dependencies-first', edits).violated).toEqual([]);
  });

  it('to Redis does not leave a gap in a state machine', () => {
    const edits = ['A', 'B'].map((node) => drop(node, 'Redis', 'HSET'));
    expect(runEdited(halfBuiltMachine, 'table-first', edits).violated).toEqual(['is-accepted']);
  });

  it('to FlowDB is not taken for another user’s row', () => {
    const { results } = runEdited(askTheDatabase, 'row', [drop('B', 'FlowDB', 'INSERT')]);
    expect(results).toContain('get fail');
  });

  it('to FlowDB also ends the transaction of a paused process', () => {
    const { violated } = runEdited(askTheDatabase, 'row', [
      { do: 'when', when: { kind: 'send', node: 'FlowDB' }, fault: pause('A') },
      at(200, RESET),
      at(300, resume('A')),
    ]);
    expect(violated).toEqual([]);
  });

  it('to FlowDB also ends an idle transaction', () => {
    const { results } = runEdited(oneProcessLock, 'rlock', [
      { do: 'when', when: { kind: 'fact', type: 'wants' }, fault: RESET },
    ]);
    expect(results).not.toContain('get ok');
  });

  it('to FlowAPI fails the request, which the client then repeats', () => {
    const { results } = runEdited(errorIsForEver, 'like-cancelled', [
      drop('C', 'FlowAPI', 'POST run'),
    ]);
    expect(results).toEqual(expect.arrayContaining(['run fail', 'get ok']));
  });
});

it('keeps a committed table when FlowDB restarts', () => {
  expect(runEdited(redisLost, 'resync', reboot('FlowDB', 1400, 10)).violated).toEqual([]);
});

it('ends the call of a process that restarted while a server was down', () => {
  const edits = (server: string) => [...reboot(server, 500, 500), ...reboot('A', 600, 1)];
  expect(runEdited(askTheDatabase, 'row', edits('FlowDB')).violated).not.toContain(
    'waits-for-ever',
  );
  expect(runEdited(lockTooLate, 'queued', edits('Redis')).results).not.toContain('store info');
});

it('rejects a cancelled run’s error while the query is being reset', () => {
  const edits = [at(1216, pause('Redis')), at(2470, resume('Redis'))];
  expect(runEdited(cancelAndRerun, 'numbered', edits).violated).toEqual([]);
});

it('runs a query whose process crashed before it took the lease', () => {
  const when = { kind: 'deliver', node: 'Redis', peer: 'A', after: { kind: 'restart' } } as const;
  const { violated } = runEdited(deadOwner, 'lease', [{ do: 'when', when, fault: crash('A') }]);
  expect(violated).toEqual([]);
});

describe('a claim', () => {
  it.each([
    ['returned-without-result', lockTooLate, 'queued', reboot('Redis', 1, 95)],
    ['two-owners', redisLost, 'flushed', reboot('FlowDB', 361, 200)],
    ['never-run-again', errorIsForEver, 'like-cancelled', reboot('A', 1000, 10)],
    ['failed-though-there', cancelAndRerun, 'numbered', [drop('B', 'FlowDB', 'INSERT')]],
    [
      'two-jobs',
      runPollGet,
      'equal-requests',
      [at(1, crash('D')), ...['A', 'Redis', 'C'].flatMap((node) => reboot(node, 500, 1))],
    ],
  ])('%s is not violated by what a fault has undone', (claim, scenario, variant, edits) => {
    expect(runEdited(scenario, variant, edits).violated).not.toContain(claim);
  });

  it('does not take a restarted user for a second one', () => {
    const edits = [at(1, crash('B')), ...reboot('A', 500, 1)];
    expect(runEdited(askTheDatabase, 'row', edits).violated).toContain('another-asks');
  });
});

it('rolls back a statement that a paused process sent after FlowDB had restarted', () => {
  const interventions = [
    at(1105.755, pause('A')),
    at(2543.074, crash('FlowDB')),
    at(2553.074, restart('FlowDB', 'empty')),
    at(4253.349, resume('A')),
  ];
  const seeded = { ...oneProcessLock, lesson: { ...oneProcessLock.lesson, seed: 447_482 } };
  const { violated, events } = runEdited(seeded, 'rlock', interventions);
  expect(events.filter(({ type }) => type === 'ROLLBACK')).not.toEqual([]);
  expect(violated).not.toContain('waits-for-ever');
});
