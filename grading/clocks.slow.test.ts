/** Grading of answers that read a clock. The student's code runs in the sandbox. */
import { expect, test } from 'vitest';
import {
  countFromReply,
  countFromRequest,
  expireByTimers,
} from '../sim-core/testing/authoring/leases.ts';
import { toSource } from '../sim-core/testing/authoring/user-protocol.ts';
import { gradeSource } from './grade-source.ts';

function grade(answer, solution = countFromRequest(500)) {
  const assignment = { source: toSource(solution), isTrusted: true, roles: ['server'] };
  return gradeSource({ assignment, source: toSource(answer), options: { seeds: 3 } });
}

test('a correct lease passes', async () => {
  expect(await grade(countFromRequest(400))).toMatchObject({ mark: 'right' });
});

test('a lease that fails in a narrow window fails', async () => {
  const { failure } = await grade(countFromReply(95), countFromReply(110));
  expect(failure.claim).toBe('one-holder');
});

test('an assignment whose long timer is too short marks nobody', async () => {
  const body = `${expireByTimers(90)} sim.explore({ longTimers: ['expire'] });`;
  expect(JSON.stringify(await grade(body, body))).toContain('The assignment has an error. longT');
});
