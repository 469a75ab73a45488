/** `explore --liveness` on the duelling Paxos proposers, on other lessons and on models. */
import { describe, expect, test } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { startMinimizing } from '../../../sim-core/explore/shrink/minimize.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { run } from '../../../sim-core/run/run.ts';
import { parseLink } from '../../../sim-core/spec/schema.ts';
import { chooseShare } from '../../../sim-core/testing/depth.ts';
import { getVerdict, unwrap } from '../../../sim-core/testing/authoring/user-protocol.ts';
import { explore } from '../explore.ts';

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 300, progress: () => undefined };
const typed = (line: string) => explore(line.split(' '), SCENARIOS, terminal);

const CHOSEN = 'a-value-is-chosen-in-time';
const PAXOS = 'classics/paxos --variant';

describe('Paxos', () => {
  test('the duel is a lasso, and its link shows the livelock', () => {
    const { out, exit } = typed(`${PAXOS} retries-at-once --liveness`);
    expect(exit).toBe(1);
    expect(out).toMatch(/✕ +a-value-is-chosen-in-time +livelock \(stem: 25 steps, loop: 26 steps/);
    expect(out).toMatch(/fairness +every message in flight is eventually delivered/);
    const loop = out.slice(out.indexOf('\n  loop\n'));
    expect(loop).toMatch(/P1 wakes up: P1 sends accept[^]*P2 wakes up: P2 sends accept/);
    expect(loop).toContain('steps 26 to 51 repeat with higher values of ballot and promised');
    const link = unwrap(parseLink(out.slice(out.indexOf('#/'))));
    const { scenario, spec } = unwrap(prepareRun(SCENARIOS, link.spec));
    const result = run(scenario, spec);
    expect(result.fingerprint).toBe(link.fingerprint);
    expect(getVerdict(result, CHOSEN)).toMatchObject({ outcome: 'violated', lasso: {} });
    expect(startMinimizing(scenario, spec)).toMatchObject({
      error: expect.stringContaining('cannot be shrunk'),
    });
  });

  test('random backoff makes the duel improbable, which is not a failure', () => {
    const line = `${PAXOS} random-backoff --liveness --claim ${CHOSEN} --states 8000 --json`;
    const { out, exit } = typed(line);
    const [claim] = JSON.parse(out).claims;
    expect(claim).toMatchObject({ outcome: 'not judged', liveness: 'improbable', isExact: false });
    expect(claim.run.sentence).toContain('probability 0');
    expect(claim.run.told).toHaveLength(claim.steps.length);
    expect(exit).toBe(0);
  });

  test('a distinguished proposer has no fair cycle', () => {
    const { out, exit } = typed(`${PAXOS} distinguished-proposer --liveness`);
    expect(out).toMatch(/✓ +a-value-is-chosen-in-time +no fair cycle \(all \d+ states\)/);
    expect(exit).toBe(0);
  });

  test('the search for safety violations names the flag', () => {
    expect(typed(`${PAXOS} retries-at-once --depth 3`).out).toContain('add --liveness');
    expect(typed('store/put-versus-update').out).not.toContain('--liveness');
  });
});

test.each(chooseShare('elections', ['models/election --size 2', 'raft/election --variant three']))(
  'the elections of %s can fail forever, with higher terms',
  (name) => {
    const { claims } = JSON.parse(typed(`${name} --liveness --states 2000 --json`).out);
    expect(claims).toMatchObject([{ liveness: 'improbable', counters: ['currentTerm'] }]);
  },
);

test('a lesson that always finishes has no fair cycle', () => {
  const { out, exit } = typed('store/put-versus-update --liveness');
  expect(out).toMatch(/✓ +both-clients-read-back +no fair cycle \(all/);
  expect(exit).toBe(0);
});

test('a claim that a finished run violates does not hold', () => {
  const line = 'classics/two-phase-commit --variant coordinator-stays-down --liveness --json';
  const [claim] = JSON.parse(typed(line).out).claims;
  expect(claim).toMatchObject({ endsUnmet: true, outcome: 'not judged' });
  expect(typed(`${line} --claim ${claim.claim}`).exit).toBe(2);
});

test.each([
  ['classics/paxos --liveness --depth 4', '--depth cannot be combined with --liveness.'],
  ['classics/paxos --liveness --timeouts 2', '--timeouts cannot be combined with --liveness.'],
  ['classics/paxos --liveness --claim agreement', 'has no eventually claim “agreement”'],
  ['classics/paxos --liveness --states 0', '--states'],
  ['classics/paxos --states 10', '--states needs --liveness.'],
  ['models/abd --liveness', 'This model has no eventually claim'],
  ['rpc/executed-twice --liveness', 'depends on elapsed time'],
  ['raft/election --variant equal --liveness', 'no minimal model'],
])('%s is invalid input', (line, error) => {
  expect(typed(line)).toMatchObject({ exit: 2, errors: [expect.stringContaining(error)] });
});
