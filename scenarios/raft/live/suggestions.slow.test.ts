/** The demonstrations of a Raft talk happen in the trace, and their captions name them. */
import { describe, expect, test } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { run } from '../../../sim-core/run/run.ts';
import { byDepth } from '../../../sim-core/testing/depth.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { scenario as figure8 } from '../lessons/figure-8/scenario.ts';
import { raft } from './system.ts';
import { toScenario } from '../../shared/live/system.ts';
import { startLive, unwrap } from '../../shared/live/testing/play.ts';
import { flattenEvents } from '../../shared/live/testing/run-past.ts';

const scenario = toScenario(raft);
const find = (title: string) => raft.suggestions.find((one) => one.title.includes(title));

/** @param lateness the milliseconds that the user lets pass after each step is due */
function follow(title: string, lateness: number) {
  const { parameters = {}, delay = 0, steps } = find(title);
  const player = startLive(scenario, { parameters });
  const shown = steps.map(({ lines, takes }, step) => {
    unwrap(player.advance(step === 0 ? delay : ms(lateness)));
    unwrap(player.act(...lines));
    const { text, reason } = unwrap(player.advance(takes)).narration.current;
    return `${text} ${reason}`;
  });
  const events = flattenEvents(openTrace(run(scenario, player.spec, { record: true }).trace));
  const list = (type: string) => events.filter((one) => one.type === type && one.at > raft.starts);
  const told = player.view.narration.history.map(({ text }) => text);
  const { verdicts } = unwrap(player.finish());
  expect(verdicts.filter(({ outcome }) => outcome === 'violated')).toEqual([]);
  return { shown, list, told };
}

const LATENESSES = Array.from({ length: byDepth(3, 40) }, (_, n) => n * byDepth(1013, 137));

describe.each(LATENESSES)('with each step %i ms late', (lateness) => {
  test('a vote is split', () => {
    const { shown, list } = follow('Split', lateness);
    expect(list('stands').filter(({ term }) => term === 2)).toHaveLength(2);
    expect(list('leads')).toMatchObject([{ term: 3 }]);
    expect(shown[0]).toMatch(/^A split vote/);
    expect(shown[1]).toContain('is committed');
  });

  test('a log is repaired', () => {
    const { shown, list, told } = follow('Repair', lateness);
    expect(list('truncated')).toMatchObject([{ node: 'S3' }]);
    expect(told.at(-2)).toMatch(/^Log repair: S3 deleted A’s write of 2/);
    expect(shown[2]).toMatch(/x is now 3\. A’s write of 2 was deleted, and not committed/);
  });

  test('a server that rejoins deposes the leader', () => {
    const { shown, list } = follow('disruptive', lateness);
    expect(list('resigns')[0]).toMatchObject({ node: 'S3' });
    expect(shown[1]).toMatch(/disruptive server:? S4/);
  });

  test('with PreVote, the same actions cause no election', () => {
    const { shown, list } = follow('PreVote', lateness);
    expect(list('PreVote')[0]).toMatchObject({ node: 'S4' });
    expect([...list('stands'), ...list('resigns')]).toEqual([]);
    expect(shown[1]).toMatch(/^PreVote prevented a disruption/);
  });

  test('a lagging follower gets a snapshot', () => {
    const { shown, list } = follow('snapshot', lateness);
    expect(list('installed')).toMatchObject([{ node: 'S4' }]);
    expect(shown[0]).toContain('S4 needs a snapshot');
    expect(shown[1]).toMatch(/^S4 installed a snapshot/);
  });
});

test('Figure 8 overwrites a committed entry', () => {
  expect(find('Figure 8').lesson).toBe(figure8.lesson.id);
  const player = startLive(figure8, { variant: find('Figure 8').variant });
  expect(player.view.narration.intro.reason).toContain('Figure 8');
  const { verdicts } = unwrap(player.advance(player.setup.scriptEnds));
  const verdict = verdicts.find(({ claim }) => claim === 'committed-entry-overwritten');
  expect(verdict.outcome).toBe('violated');
});
