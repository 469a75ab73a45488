/** A far limit also leaves a claim undecided in a machine, in a history and in the searches. */
import { expect, it } from 'vitest';
import { chooseShare } from '../../testing/depth.ts';
import { getVerdict, loadBody, loadSource } from '../../testing/authoring/user-protocol.ts';

const judge = (protocol) => getVerdict(protocol.run(1, { record: false }), 'done').outcome;

const toJob = (limit) => `
    const job = createMachine({ context: { n: 0 }, initial: 'busy', states: {
      done: { type: 'final' }, busy: {
      always: { guard: ({ context }) => context.n === ${limit}, target: 'done' },
      after: { 1000: { target: 'busy', reenter: true,
        actions: assign({ n: ({ context }) => context.n + 1 }) } } } } });`;

it.each(
  chooseShare('machines', [
    [54_321, 'unknown'],
    [-1, 'violated'],
  ]),
)('follows the count of a machine to %i', (limit, outcome) => {
  const source = `import { protocol } from 'lightcone';
    import { assign, createMachine } from 'xstate';
    ${toJob(limit)}
    export default protocol('Test', (sim) => { const worker = sim.machine('worker', job);
      sim.atEnd('done', () => worker.state.matches('done')); });`;
  expect(judge(loadSource(source))).toBe(outcome);
});

it.each(
  chooseShare('child machines', [
    [54_321, 'unknown'],
    [-1, 'violated'],
  ]),
)('follows the count of a child machine to %i', (limit, outcome) => {
  const source = `import { protocol } from 'lightcone';
    import { assign, createMachine } from 'xstate';
    ${toJob(limit)}
    const parent = createMachine({ initial: 'busy', states: { done: {},
      busy: { invoke: { src: job, onDone: 'done' } } } });
    export default protocol('Test', (sim) => { const worker = sim.machine('worker', parent);
      sim.atEnd('done', () => worker.state.matches('done')); });`;
  expect(judge(loadSource(source))).toBe(outcome);
});

it.each(
  chooseShare('counted marks', [
    ['marks.length >= 15', 'holds', []],
    ['marks.length >= LIMIT', 'unknown', []],
    ['marks.filter(({ data }) => data === 0).length >= 7', 'unknown', []],
    ['marks.some(({ time }) => time > 1e9)', 'unknown', []],
    ['isEnough(marks)', 'unknown', []],
    [`marks.filter(({ label }) => label === 'won').length > 0`, 'violated', ['done']],
  ]),
)('follows the claim %s beside a loop that adds marks', (condition, outcome, livelocks) => {
  const protocol = loadBody(`const LIMIT = 300 * 300;
    function isEnough({ length }) { return length === LIMIT; }
    sim.role('s').repeat((me) => { me.sleep(250); me.mark('step'); });
    sim.role('pulse').repeat((me) => me.sleep(5));
    sim.atEnd('done', ({ marks }) => ${condition});`);
  expect(judge(protocol)).toBe(outcome);
  const { examples } = protocol.runJob('liveness', { options: { maxStates: 30 } });
  expect(examples.map(({ claim }) => claim)).toEqual(livelocks);
});

const toCounter = (limit) => `const s = sim.role('s', { state: { n: 0, done: false } });
  s.repeat((me) => { me.sleep(100); me.state.done ||= ++me.state.n === ${limit}; });
  sim.atEnd('done', () => s.state.done);`;

it.each(
  chooseShare('searched counters', [
    [900_000, 'not judged'],
    [-1, 'violated'],
  ]),
)('applies the same rule to a state of a search, with a limit of %i', (limit, outcome) => {
  const request = { states: 100, options: { claims: ['done'] } };
  const { report } = loadBody(toCounter(limit)).runJob('explore', request);
  expect(report.findings[0].outcome).toBe(outcome);
});

it.each([
  [1000, 'not judged'],
  [2000, 'violated'],
])('tests an exact loop of the model in real time, with a job every %i ms', (time, outcome) => {
  const protocol = loadBody(`const s = sim.role('s', { state: { backlog: 50_000 } });
    sim.role('producer').repeat((me) => { me.sleep(700); me.send(s, 'job'); me.sleep(1300); });
    s.on('job', (me) => void me.state.backlog++);
    s.repeat((me) => { me.sleep(${time}); if (me.state.backlog > 0) me.state.backlog--; });
    sim.role('pulse').repeat((me) => me.sleep(10));
    sim.atEnd('done', () => s.state.backlog === 0);`);
  const { report } = protocol.runJob('explore', { states: 100, options: { claims: ['done'] } });
  expect(report.findings[0].outcome).toBe(outcome);
});

it.each([
  [900_000, []],
  [-1, ['done']],
])('takes a loop for a livelock only if its counter has no limit: %i', (limit, claims) => {
  const protocol = loadBody(toCounter(limit));
  const { examples } = protocol.runJob('liveness', { options: { maxStates: 200 } });
  expect(examples.map(({ claim }) => claim)).toEqual(claims);
});
