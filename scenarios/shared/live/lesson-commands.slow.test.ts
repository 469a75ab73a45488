/** The commands of lessons and examples: their results, and the claims that judge them. */
import { describe, expect, it } from 'vitest';
import { readText } from '../../../sim-core/testing/repository.ts';
import { loadSource } from '../../../sim-core/testing/authoring/user-protocol.ts';
import { loadCommanded, ODD_WORDS } from '../../testing/commanded.ts';
import { runDiagnosed } from '../../testing/diagnosed-run.ts';
import { Session } from './testing/session.ts';
import { getLessonFolder } from '../../../sim-core/lesson/folder.ts';

/** Long enough for a script, or for a few commands, in milliseconds. */
const WAIT = 2000;

const start = (name, variant, seed = 1) => new Session(loadCommanded(name), { variant, seed });

/** Starts on the first seed whose script ends with every claim true. */
function startAfterScript(name, variant, scenario = loadCommanded(name)) {
  for (let seed = 1; seed < 100; seed++) {
    const session = new Session(scenario, { variant, seed });
    session.do('', WAIT);
    if (session.player.view.verdicts.every(({ outcome }) => outcome === 'holds')) return session;
  }
  throw new Error('The script always violates a claim.');
}

/** A step is a line, or a time to wait. Returns the claims that are violated after Finish. */
function finish(session, steps = []) {
  for (const step of steps) session.do(...(typeof step === 'number' ? ['', step] : [step]));
  session.player.finish();
  // A possibility counts as violated when it happens.
  return session.listViolated().filter((claim) => claim !== 'a-commit');
}

const repeat = (times, ...steps) => Array(times).fill(steps).flat();

describe.each([
  ['classics/paxos', 'random-backoff'],
  ['paxos.ts', 'main'],
])('%s', (name, variant) => {
  it('chooses an early proposal, and returns it to every later one', () => {
    const session = start(name, variant);
    expect(session.do('crash P2; P1 propose tea', WAIT)).toEqual(['P1 propose tea']);
    const results = session.do('restart P2; P2 propose a; P2 propose b; P1 propose c', 3 * WAIT);
    expect(results.sort()).toEqual(['P1 propose tea', 'P2 propose tea', 'P2 propose tea']);
    expect(finish(session)).toEqual([]);
  });

  it('does not call a proposer without a request stuck', () => {
    const source = readText(
      name.endsWith('.ts') ? `examples/${name}` : `${getLessonFolder(name)}/protocol.ts`,
    );
    const edited = source.replace('sim.always(', "sim.atEnd('never', () => false); $&");
    const session = new Session(loadSource(edited).scenario, { variant });
    finish(session, [3 * WAIT]);
    const { sentence } = session.player.view.verdicts.find(({ claim }) => claim === 'never');
    expect(sentence).toBe('“never” is false when the run ends.');
  });
});

describe.each([
  ['classics/two-phase-commit', 'log-and-resend'],
  ['two-phase-commit.ts', 'main'],
])('%s', (name, variant) => {
  it('gives each transaction its own outcome', () => {
    const session = startAfterScript(name, variant);
    const results = session.do('latency 5 5; P2 vote no; transaction; transaction', WAIT);
    expect(results).toEqual(['coordinator transaction abort', 'coordinator transaction commit']);
    expect(finish(session)).toEqual([]);
  });

  it('does not count a late yes for the next transaction', () => {
    const session = startAfterScript(name, variant);
    session.do('latency 5 5; transaction', 7);
    session.do('hold P1 coordinator', WAIT);
    const results = session.do('pause P1; transaction; release P1 coordinator', WAIT);
    expect(results).toEqual(['coordinator transaction abort']);
  });

  it('reports a later transaction that blocks', () => {
    const session = startAfterScript(name, variant);
    expect(finish(session, ['transaction', 1, 'crash coordinator'])).toContain('all-decide');
  });
});

it('lets one proposer that ignores reported values break agreement', () => {
  const session = start('classics/paxos', 'proposes-its-own-value');
  session.do('crash P2', WAIT);
  expect(session.listViolated()).toEqual([]);
  expect(finish(session, ['propose z'])).toEqual(['agreement']);
});

it.each([
  [0, 'P1 propose tea'],
  [160, 'latency default'],
  [400, 'P2 propose tea'],
])('gives a duel no time to run out of ballots, at %i ms after “%s”', (at, line) => {
  const session = start('classics/paxos', 'retries-at-once', 18);
  expect(finish(session, [at, line])).toEqual(['a-value-is-chosen-in-time']);
  if (at < 170) expect(session.player.view.ends).toBe(170_000);
});

it('tells each abort once, although a participant records it again', () => {
  const lesson = loadCommanded('classics/two-phase-commit');
  // A user's protocol has no commentator.
  const plain = { ...lesson, build: (...all) => ({ ...lesson.build(...all), live: {} }) };
  const session = startAfterScript('', 'abort-on-timeout', plain);
  finish(session, ['latency 5 5; P2 vote no; transaction']);
  const told = session.player.view.narration.history.filter(({ at }) => at > WAIT * 1000);
  const aborters = told.flatMap(({ text }) => /^(P\d) aborts/.exec(text)?.[1] ?? []);
  expect(aborters).toContain('P2');
  expect(aborters).toEqual([...new Set(aborters)]);
});

it('names a long assumption in full', () => {
  const session = startAfterScript('classics/quorums', 'write-back');
  const restart = 'crash writer; restart writer';
  finish(session, ['write a; write b', WAIT, restart, WAIT, 'write c', WAIT, 'read']);
  expect(session.player.view.narration.current.reason).toMatch(/^Outside.*writer stays down\.$/);
});

it('reports an item that returns after the script has removed a user’s add', () => {
  const session = start('classics/crdts', 'union', 3);
  expect(finish(session, ['laptop add milk'])).toContain('a-removed-item-stays-removed');
  expect(finish(start('classics/crdts', 'or-set', 3), ['laptop add milk'])).toEqual([]);
});

it('reads back every word that is written to the quorums', () => {
  const session = startAfterScript('classics/quorums', 'write-back');
  for (const word of [...ODD_WORDS, '0']) {
    session.do(`write "${word}"`, WAIT);
    expect(session.do('read', WAIT)).toEqual([`reader read ${word}`]);
  }
  expect(finish(session)).toEqual([]);
});

it('blames the faults for a stuck write, although the run rests at once', () => {
  const session = start('classics/quorums', 'write-back');
  expect(finish(session, ['crash R1; crash R2; write a'])).not.toEqual([]);
  const { diagnoses } = runDiagnosed([loadCommanded('classics/quorums')], session.player.spec);
  expect(diagnoses.map(({ assumption }) => assumption?.sentence).join()).toContain('majority');
});

it('keeps an add that a remove has not seen, even after an acknowledgement', () => {
  const session = startAfterScript('classics/crdts', 'or-set');
  session.do('latency 5 5; phone add tea; laptop add tea; drop laptop phone sync', 12);
  expect(session.do('phone remove tea', WAIT).join()).toMatch(/^phone remove tea#\d+@phone$/);
  expect(session.player.view.verdicts.filter(({ outcome }) => outcome !== 'holds')).toEqual([]);
  expect(session.do('phone remove tea', WAIT).join()).toMatch(/^phone remove tea#\d+@laptop$/);
  expect(finish(session)).toEqual([]);
});

it('gives a lease holder one turn for each command, besides its own', () => {
  const results = start('locks/lease', 'all-checked').do('A add; A slow-add; A add', WAIT);
  expect(results.filter((result) => result.startsWith('A add'))).toHaveLength(4);
});

it('reports a later deposit that is never answered', () => {
  const session = startAfterScript('starter.ts', 'main');
  expect(finish(session, ['crash bank; deposit 5'])).toContain('the-client-is-answered');
});

it.each([
  ['classics/paxos', 'distinguished-proposer', 'P2 propose z', 'only P1 proposes'],
  ['classics/crdts', 'or-set', 'remove tea', 'not in this cart'],
  ['starter.ts', 'main', 'deposit 0', 'the amount must be positive'],
])('%s, %s refuses “%s”', (name, variant, line, reason) => {
  expect(startAfterScript(name, variant).do(line, WAIT)).toEqual([expect.stringContaining(reason)]);
});

const READS = repeat(12, 'read').join('; ');
const RACING_READS = [...'abababab'].flatMap((word) => [`write ${word}; ${READS}`, 400]);
const POWER_CUT = 'crash A1; crash A2; crash A3; restart A1; restart A2; restart A3';
const LOST_COMMIT = [
  'latency 5 5; transaction',
  12,
  'drop coordinator P1; crash coordinator',
  10,
  'restart coordinator',
];

// A bug in recovery also needs its crash.
describe.each([
  ['classics/paxos', 'forgetful-acceptors', 'agreement', [POWER_CUT, 'propose z']],
  ['classics/two-phase-commit', 'abort-on-timeout', 'all-decide-alike', repeat(8, 'transaction')],
  ['classics/two-phase-commit', 'no-log', 'all-decide-alike', LOST_COMMIT],
  ['two-phase-commit.ts', 'no-log', 'all-decide-alike', LOST_COMMIT],
  ['classics/quorums', 'read-one', 'reads-see-completed-writes', RACING_READS],
  ['classics/quorums', 'read-a-majority', 'linearizable', RACING_READS],
  ['classics/quorums', 'background-read-repair', 'linearizable', RACING_READS],
  ['classics/crdts', 'union', 'a-removed-item-stays-removed', ['phone remove eggs']],
  ['classics/crdts', 'last-write-wins', 'no-add-is-lost', ['phone add tea; laptop add jam']],
  ['classics/crdts', 'two-phase-set', 'no-add-is-lost', ['add tea; remove tea; add tea']],
  ['locks/lease', 'lease', 'update-lost', ['A slow-add', 20, 'B add']],
  ['locks/lease', 'writes-checked', 'update-lost', ['A slow-add; B slow-add']],
  ['lease-lock.ts', 'no-fencing', 'linearizable', ['C1 slow-add', 20, 'C2 add']],
  ['lease-lock.ts', 'checks-its-clock', 'linearizable', ['C1 slow-add', 20, 'C2 add']],
  ['starter.ts', 'forgets-requests', 'applied-at-most-once', repeat(50, 'deposit 1')],
])('after the script of %s', (name, bug, claim, steps) => {
  it(`commands make ${bug} violate ${claim}, but not the fix`, () => {
    expect(finish(startAfterScript(name, bug), steps)).toContain(claim);
    const fix = loadCommanded(name).lesson.fix?.variant ?? 'main';
    expect(finish(startAfterScript(name, fix), steps)).toEqual([]);
  });
});

it.each(['classics/two-phase-commit', 'two-phase-commit.ts'])(
  '%s compares the reported outcome with the participants’',
  (name) => {
    const { player } = startAfterScript(name, 'no-log');
    const listDecisions = () =>
      player.view.status.messages.filter(({ type }) => type === 'decision');
    player.act('latency 5 5; transaction');
    for (let step = 0; step < 100 && listDecisions().length === 0; step++) player.advance(1000);
    const drops = listDecisions().map(({ to }) => `drop coordinator ${to} decision`);
    expect(player.act(...drops, 'crash coordinator', 'restart coordinator').ok).toBe(true);
    const alike = player.finish().value.verdicts.find(({ claim }) => claim === 'all-decide-alike');
    expect(alike.outcome).toBe('violated');
  },
);
