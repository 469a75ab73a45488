/** An assignment's steps and figures leave out the records of its grader. */
import { expect, it } from 'vitest';
import { describeSteps, openGuidedTrace } from '../../../run/steps/describe-steps.ts';
import { withSteps } from '../../../spec/steps.ts';
import { run } from '../../../run/run.ts';
import { loadBody } from '../../../testing/authoring/user-protocol.ts';

function tell(assignment: string, options: string) {
  const { scenario, spec } = loadBody(`
    const own = sim.role('own', { state: { log: [] } });
    const judge = sim.role('judge', { state: { shown: 0, record: [] } });
    judge.onStart((me) => me.send(own, 'ping'));
    own.on('ping', (me) => { me.state.log.push(1); me.reply('pong'); });
    judge.on('pong', (me) => { me.state.shown++; me.state.record.push(1); });
    sim.always('empty', () => judge.state.shown + judge.state.record.length === 0, ${options});
    ${assignment}`);
  const result = run(scenario, withSteps(spec, [], { goesOn: true }), { record: true });
  const steps = describeSteps(openGuidedTrace(scenario, result)).map(({ sentence }) => sentence);
  return { steps: steps.join('\n'), reads: result.trace?.claimReads?.map(({ name }) => name) };
}

const ASSIGNMENT = "sim.assignment({ role: own, task: 'Reply.' })";
const EXPLAINED = "{ explain: () => 'It is not empty.' }";

it('keeps the student’s fields and the shown ones', () => {
  const { steps, reads } = tell(ASSIGNMENT, EXPLAINED);
  expect(steps).toContain('own sets log = [1]');
  expect(steps).toMatch(/judge sets shown = 1$/);
  expect(reads).toEqual(['shown']);
});

it('still draws what a claim without a sentence has read', () => {
  expect(tell(ASSIGNMENT, '{}').reads).toEqual(['shown', 'record']);
});

it('omits nothing from other protocols', () => {
  const { steps, reads } = tell('', EXPLAINED);
  expect(steps).toContain('record = [1]');
  expect(reads).toEqual(['shown', 'record']);
});
