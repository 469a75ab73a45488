/** The key of generated logs against the real Raft. */
import { expect, test } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { MAX_REASON_LENGTH, MAX_TEXT_LENGTH } from '../../../sim-core/run/live/captions/caption.ts';
import { buildCluster, runCluster } from '../../../sim-core/run/run.ts';
import { LEVELS, type Level } from '../../../sim-core/sketches/notation/dice.ts';
import { generateSketch } from '../../../sim-core/sketches/generate.ts';
import { FIGURE_7, getAnswers } from '../../../sim-core/sketches/logs/testing/examples.ts';
import { byDepth, chooseShare } from '../../../sim-core/testing/depth.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { goLive, RAFT, readLogs, toSpec } from '../../shared/live/testing/given-logs.ts';
import { createDraw, playAtRandom, repairAll, unwrap } from '../../shared/live/testing/play.ts';
import { flattenEvents } from '../../shared/live/testing/run-past.ts';

const timeout = byDepth(60_000, 1_800_000);

/** Returns possible logs, without the row that selects the questions. */
function listSketches(level: Level, seeds: number): string[] {
  return chooseShare('live logs', [...Array(seeds).keys()])
    .map((seed) => generateSketch({ kind: 'logs', level, seed }).replace(/\nask:.*/, ''))
    .filter((text) => getAnswers(text)['possible'] === 'yes');
}

test.each(LEVELS)('the real Raft gives the votes of level %i', { timeout }, (level) => {
  const [timeOut] = unwrap(goLive('S1: 1 / S2: 1').player.act('timeout S1')).added;
  const texts = listSketches(level, byDepth(48, 1000));
  for (const text of texts) {
    const answers = getAnswers(text);
    const spec = toSpec(text);
    const cluster = buildCluster(RAFT, spec);
    for (const name of text.match(/^S\d/gm) ?? []) {
      if (text.includes(`down: ${name}`)) continue;
      const interventions = [{ ...timeOut, node: name }];
      // The replies arrive within 52 ms, and no other timer fires before 150 ms.
      const { trace } = runCluster(
        cluster,
        { ...spec, interventions, ends: ms(60) },
        { record: true },
      );
      const events = flattenEvents(openTrace(trace));
      const grants = events.filter(({ kind, data }) => kind === 'send' && data?.voteGranted);
      const voters = [name, ...grants.map(({ node }) => node)].sort();
      const leads = events.some(({ type, node }) => type === 'leads' && node === name);
      expect(answers[`votes ${name}`], text).toBe(voters.join(', '));
      expect(answers[`wins ${name}`], text).toBe(leads ? 'yes' : 'no');
    }
  }
});

test.each(LEVELS)('random faults lose no safe entry of level %i', { timeout }, (level) => {
  for (const [seed, text] of listSketches(level, byDepth(16, 120)).entries()) {
    const session = goLive(text, seed);
    const { player } = session;
    const given = Object.values(readLogs(session));
    expect(given, text).toEqual(text.match(/(?<=^S\d: ).*/gm));
    playAtRandom(player, createDraw(seed), 20, (action) => {
      return action.type !== 'command' || seed % 2 === 0;
    });
    repairAll(player);
    session.do('crash S1; restart S1', 1500);
    session.do('A write 1', 1500);
    unwrap(player.finish());
    expect(session.listViolated().filter((claim) => claim !== 'every-command-ends')).toEqual([]);
    const [log, ...others] = new Set(Object.values(readLogs(session)));
    expect(others, text).toEqual([]);
    const length = Number(getAnswers(text)['safe']);
    const cut = (terms: string) => terms.split(' ').slice(0, length).join(' ');
    const keepers = given.filter((one) => cut(one) === cut(log));
    expect(keepers.length * 2, text).toBeGreaterThan(given.length);
    for (const caption of player.view.narration.history) {
      expect(caption.text.length).toBeLessThanOrEqual(MAX_TEXT_LENGTH);
      expect(caption.reason.length, caption.reason).toBeLessThanOrEqual(MAX_REASON_LENGTH);
      expect(`${caption.text} ${caption.reason}`).not.toMatch(/no-op|undefined|NaN/);
    }
  }
});

test.each(['S1', 'S2', 'S3'])('the suggestion for %s ends with equal logs', (name) => {
  const text = '1 1 3 / 1 2 2 2 / 1 1';
  const { suggestions } = goLive(text).player.setup;
  const { parameters, steps = [] } = suggestions.find(({ title }) => title.includes(name)) ?? {};
  expect(parameters).toEqual(toSpec(text).parameters);
  const session = goLive(text);
  for (const { lines, takes } of steps) session.do(lines.join(';'), takes / ms(1));
  expect(new Set(Object.values(readLogs(session))).size).toBe(1);
});

test.each([{ prevote: 1 }, { snapshots: 1 }])('Figure 7 is repaired with %j', (features) => {
  const session = goLive(`${FIGURE_7}\ndown: f`, 1, features);
  session.do('timeout Sa', 600);
  expect(session.do('A write 1', 600)).toEqual(['A write 1']);
  session.do('restart Sf; crash Sb; restart Sb', 900);
  expect(new Set(Object.values(readLogs(session))).size).toBe(1);
  const { verdicts } = unwrap(session.player.finish());
  expect(verdicts.filter(({ outcome }) => outcome !== 'holds')).toEqual([]);
});
