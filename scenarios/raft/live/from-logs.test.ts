import { expect, test } from 'vitest';
import type { Json } from '../../../sim-core/base/json.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { readLiveStart, writeLiveLink } from '../../../sim-core/sketches/logs/live-link.ts';
import { judgeLogs } from '../../../sim-core/sketches/logs/rules.ts';
import { FIGURE_7, FIGURE_7_LEADER } from '../../../sim-core/sketches/logs/testing/examples.ts';
import { toLogs } from '../../../sim-core/sketches/logs/testing/examples.ts';
import { fillTemplates } from '../../../sim-core/trace/words/label-templates.ts';
import { MESSAGE_LABELS } from './labels.ts';
import { goLive, RAFT, readLogs, toSpec } from '../../shared/live/testing/given-logs.ts';
import { unwrap } from '../../shared/live/testing/play.ts';

const WITHOUT_LEADER = `${FIGURE_7_LEADER}\n${FIGURE_7}\ndown: L`;

function listCaptions(session: ReturnType<typeof goLive>): string[] {
  return session.player.view.narration.history.map(({ text, reason }) => `${text} ${reason}`);
}

test('the servers start with their logs, and one that is down keeps its own', () => {
  const session = goLive('a: 1 1 / b: 1 2 / c: 1 / down: b');
  expect(readLogs(session)).toEqual({ Sa: '1 1', Sb: '1 2', Sc: '1' });
  expect(session.player.view.status.nodes.map(({ is }) => is).join()).toBe('up,up,up,down,up');
  expect(listCaptions(session)).toEqual([]);
  session.do('restart Sb');
  expect(readLogs(session)['Sb']).toBe('1 2');
});

test('a wins in Figure 7, repairs b, e and f, and needs a write for c and d', () => {
  const session = goLive(WITHOUT_LEADER);
  session.do('timeout Sa', 600);
  const log = '1 1 1 4 4 5 5 6 6';
  expect(readLogs(session)).toMatchObject({ Sb: log, Sd: `${log} 6 7 7`, Se: log, Sf: log });
  expect(listCaptions(session)).toContain(
    'Sa won term 8 with 4 of 7 votes. Sa, Sb, Se and Sf voted for Sa. ' +
      'Sc and Sd refused: their logs are more up to date.',
  );
  expect(session.player.view.narration.current?.reason).toContain('extra entries of Sc and Sd');
  expect(session.do('restart SL; A write 1', 600)).toEqual(['A write 1']);
  expect(new Set(Object.values(readLogs(session)))).toEqual(new Set([`${log} 8`]));
  const { verdicts } = unwrap(session.player.finish());
  expect(verdicts.filter(({ outcome }) => outcome !== 'holds')).toEqual([]);
  expect(listCaptions(session).join()).not.toContain('no-op');
});

test('every count of a winner’s votes is that of the sketch', () => {
  const session = goLive('1 2 4 / 1 2 / 1 2 / 1 / 1 3 / down: S1');
  session.do('timeout S5', 60);
  expect(listCaptions(session).filter((caption) => caption.includes('voted'))).toEqual([
    'S5 got 4 votes in term 5, and needs 3. S2, S3, S4 and S5 voted for S5.',
    'S5 won term 5 with 4 of 5 votes. S2, S3, S4 and S5 voted for S5.',
  ]);
  expect(session.player.view.narration.current?.text).not.toContain('3 of 5');
});

test.each([
  ['1 / 1 / 1', ''],
  ['index: 2 / S1: 3 / S2: 3 4 / S3: 3', 'Entry 1 was filled in with term 3. '],
  ['index: 20 / S1: 3 / S2: 3 4 / S3: 3', 'Entries 1 to 19 were filled in with term 3. '],
])('the first caption of %j says what was filled in, and what to choose', (text, filling) => {
  expect(goLive(text).player.view.narration.intro.reason).toBe(
    `${filling}Click a server and choose “Time out”. It needs two votes.`,
  );
});

test('the suggestions start with the servers that can win', () => {
  const { suggestions } = goLive('1 / 1 2 / 1 2 / 1 2 2 / 1 2 2 / down: S4').player.setup;
  expect(suggestions.map(({ title }) => title)).toEqual(
    ['S2', 'S3', 'S5', 'S1'].map((name) => `Let ${name} time out in a new run`),
  );
});

test('a given entry is not labelled as a no-op', () => {
  const label = (entry: Json) => {
    return fillTemplates(MESSAGE_LABELS, 'AppendEntries', [{ entries: [entry] }]);
  };
  expect(label({ term: 2, command: null, isGiven: true })).toEqual(['append an entry']);
  expect(label({ term: 2, command: null })).toEqual(['append no-op']);
});

test('a candidate that loses is told who refused', () => {
  const session = goLive(WITHOUT_LEADER);
  session.do('timeout Se', 60);
  expect(session.player.view.narration.current).toMatchObject({
    text: 'Se got 3 votes in term 8, and needs 4.',
    reason: 'Sb, Se and Sf voted for Se. Sa, Sc and Sd refused: their logs are more up to date.',
  });
});

test.each([
  ['N1: 1 / N2: 1 / term: 5', 'N1=1 N2=1', 5],
  ['Leader: 1 / A: 1 / Server 3: 1', 'SL=1 SA=1 S3=1', 1],
  ['Alice: 1 / S1: 1 2', 'S1=1 S2=12', 2],
  ['a: 1 / A: 1', 'S1=1 S2=1', 1],
  ['index: 3 / S1: 2 3 / S2: 2 / S3:', 'S1=2223 S2=222 S3=22', 3],
  ['index: 3 / S1: / S2:', 'S1=11 S2=11', 1],
  [
    `${'7 '.repeat(24)}\n`.repeat(5),
    [1, 2, 3, 4, 5].map((n) => `S${n}=${'7'.repeat(24)}`).join(' '),
    7,
  ],
])('the link of %j has its names, logs and term', (text, expected, term) => {
  const start = unwrap(readLiveStart(String(toSpec(text).parameters['logs'])));
  expect(start.servers.map(({ name, log }) => `${name}=${log.join('')}`).join(' ')).toBe(expected);
  expect(start.term).toBe(term);
});

test.each([
  ['1 2 / 2 1', 'never fall'],
  ['S1: 1', 'Add another log'],
  ['index: 500 / S1: 1 / S2: 1', 'smaller indices'],
  [`${Array.from({ length: 20 }, (_, term) => term + 1).join(' ')}\n`.repeat(5), 'too long'],
])('%j gets no link', (text, error) => {
  expect(writeLiveLink(toLogs(text))).toMatchObject({ error: expect.stringContaining(error) });
});

test.each([
  ['S1: 1 x', '“x” is not a log entry'],
  ['S1: 1 2; S2: 2 2', 'Log matching'],
  ['S1: 1*99; S2: 1', 'A log can have'],
  [' ', 'Add a log'],
])('the cluster refuses the parameter %j', (logs, error) => {
  const spec = { scenario: 'live/raft', parameters: { logs }, interventions: [] };
  expect(prepareRun([RAFT], spec)).toMatchObject({ error: expect.stringContaining(error) });
});

test('Raft repairs logs that no series of elections gives', () => {
  const text = 'S1: 1 1 1 1 / S2: 1 2 / S3: 1 3 3';
  expect(judgeLogs(toLogs(text))).toMatchObject({ rule: 'votes' });
  const session = goLive(text);
  session.do('timeout S2', 600);
  session.do('A write 1', 600);
  expect(Object.values(readLogs(session))).toEqual(['1 2 4', '1 2 4', '1 2 4']);
  const { verdicts } = unwrap(session.player.finish());
  expect(verdicts.filter(({ outcome }) => outcome !== 'holds')).toEqual([]);
});
