import { expect, test } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import { createLiveServer } from '../../../../sim-core/run/live/server.ts';
import { raft } from '../system.ts';
import { toScenario } from '../../../shared/live/system.ts';
import { unwrap } from '../../../shared/live/testing/play.ts';
import { playScript } from '../../../shared/live/testing/script.ts';

const scenario = toScenario(raft);
const WRITE = ['A write 1', ms(200)];
const BOTH_SIDES = [...WRITE, 'partition leader follower A; A write 2; B write 3', ms(600)];
const NO_MAJORITY = 'crash S1; crash S2; crash S3; A write 1';

function tell(steps: (string | number)[], bug?: string): string {
  const { intro, current } = playScript(scenario, steps, bug ? [bug] : []).player.view.narration;
  const { text, reason } = current ?? intro;
  return `${text} | ${reason}`;
}

test.each([
  ['Five servers keep one value, x. S3 is their leader.', [ms(100)]],
  ['The leader S3 crashed. | There is no leader now. The first member', ['crash leader', ms(50)]],
  ['committed. A’s write of 2 still waits. | S3 still leads term 1, but it reaches', BOTH_SIDES],
  ['S3 deleted A’s write of 2 from its log.', [...BOTH_SIDES, 'heal', ms(50)]],
  [
    'x is now 2. | B’s write of 3 was committed first. A’s write of 2 was deleted, retried and',
    [...BOTH_SIDES, 'heal', ms(900)],
  ],
  [
    'x is now 3. | A’s write of 2 was deleted, and not committed. B’s write of 3 was committed.',
    [...BOTH_SIDES, 'crash A; heal', ms(900)],
  ],
  ['A partition separates S4 and S5 from all other nodes.', ['partition S1 S2 S3 A B']],
  ['A partition separates S6 from', ['partition S6']],
  ['The leader, S3, is paused. No server reaches more', ['pause S3; partition S1 S2', ms(900)]],
  ['S1 and S4 have two votes each.', ['crash leader; timeout S1; timeout S4', ms(60)]],
  ['Term 2 was a split vote.', ['crash leader; timeout S1; timeout S4', ms(400)]],
  ['separates S3 from S1. | The leader, S3, still reaches 4 of 5', ['partition S3 | S1', ms(100)]],
  ['S5 has caught up', ['crash S5', ...WRITE, 'restart S5', ms(200)]],
  ['S3 recognised the retry', ['A write 1', ms(125), 'drop S3 A', ms(300)]],
  ['S6 was added to the cluster. | That made a cluster of 6', ['A add S6', ms(400)]],
  ['committed. S1 and S2 cannot win', ['partition S1 S2 | S3 S4 S5; A write 1', ms(1000)]],
  ['returned 1. S5 timed out, but', [...WRITE, 'isolate S5', ms(400), 'A read', ms(200)]],
  ['start together. | The calls overlap', ['A write 1; B read']],
  ['next member to time out starts term 3', ['crash leader; timeout S1; timeout S4', ms(60)]],
  ['paused. It is also cut off', ['isolate S3; pause S3']],
  ['S3 resumed. | S3 still leads term 1', ['isolate S3; pause S3', ms(700), 'resume S3']],
  ['S6 was not a member, so it started no election', ['timeout S6']],
  ['asks for votes in term 4', ['A remove S3', ms(665)]],
  ['B is paused.', ['isolate S5', ms(400), 'pause B', ms(600)]],
])('tells “%s”', (expected, steps) => {
  expect(tell(steps)).toContain(expected);
});

test('tells a commit once, if an action comes before its reply', () => {
  const { player } = playScript(scenario, ['A write 1', ms(125), 'crash S5', ms(200)], []);
  const texts = player.view.narration.history.map(({ text }) => text);
  expect(texts.filter((text) => /write of 1 is (?:committed|acknowledged)/.test(text))).toEqual([
    'A’s write of 1 is committed.',
    'A’s write of 1 is acknowledged.',
  ]);
});

test.each([
  [
    'S1’s pre-vote failed',
    'recently heard from a leader',
    ['partition S3 | S1; timeout S1', ms(40)],
  ],
  ['S1 passed the pre-vote', 'not yet a vote', ['crash leader', ms(185)]],
  ['S6 installed a snapshot', 'S3 had compacted', ['write 1; write 2; write 3; add S6', ms(380)]],
])('with PreVote and snapshots, tells “%s”', (text, reason, steps) => {
  const { player } = playScript(scenario, steps, [], { prevote: 1, snapshots: 1 });
  expect(player.view.narration.current?.text).toContain(text);
  expect(player.view.narration.current?.reason).toContain(reason);
});

test('a leader that the majority has replaced is not deposed by a disruptive server', () => {
  const steps = ['isolate S4', ms(2000), 'isolate S3', ms(700), 'heal', ms(100)];
  const { history } = playScript(scenario, steps).player.view.narration;
  expect(history.map(({ text }) => text)).toContain('S3 stepped down as the leader of term 1.');
});

test('the opening keeps the leader that the run began with', () => {
  const { intro } = playScript(scenario, ['crash leader', ms(900)]).player.view.narration;
  expect(intro.text).toContain('S3 is their leader');
});

test('the header says when no majority is left, even without a call', () => {
  const readStall = (line: string) => playScript(scenario, [line]).player.view.narration.stall;
  expect(readStall('crash S1; crash S2')).toBeUndefined();
  expect(readStall('crash S1; crash S2; crash S4')).toBe('No majority can commit');
});

test('a call does not wait for a held request that it has sent again', () => {
  expect(tell(['A write 1; hold A S1', ms(120)])).not.toContain('holding');
});

test('a lost heartbeat is called harmless only while a leader works', () => {
  const heartbeat = ['timeout S3; hold S3 S1'];
  expect(tell([...heartbeat, 'drop S3 S1'])).toContain('Raft tolerates');
  expect(tell([...heartbeat, 'crash S3; drop S3 S1'])).toContain('There is no leader');
});

test('a change of members that skips the majority names the bug', () => {
  expect(tell(['A remove S1', ms(200)], 'early-ack')).toContain('did not wait for a majority');
});

test('a rewind to an entry of the history shows that entry', () => {
  const { player } = playScript(scenario, BOTH_SIDES);
  const { history } = player.view.narration;
  const shown = history.map(({ at }) => unwrap(player.look(at)).narration.current?.id);
  expect(shown).toEqual(history.map(({ id }) => id));
});

test('a violation outlasts a later result, but moving to the next caption stops there', () => {
  const steps = [...WRITE, 'partition leader A; B write 2', ms(600), 'A read; B read; B write 3'];
  const { spec, view } = playScript(scenario, [...steps, ms(400)], ['local-reads']).player;
  const { current, history } = view.narration;
  expect(current?.tone).toBe('violated');
  const result = history.at(-1)!;
  expect(result.kind).toBe('result');
  const next = createLiveServer()([scenario], { spec, at: result.at - 1, toNextCaption: true });
  expect(unwrap(next).narration.current).toEqual(result);
});

test('each stale read is a finding with its cause', () => {
  const read = ['A read', ms(100)];
  const steps = [...WRITE, 'partition leader A; B write 2', ms(600), ...read, ...read];
  expect(tell(steps, 'local-reads')).toMatch(/^A read 1, although .* S3 answered without checking/);
});

test('the other bugs name their causes', () => {
  const lost = ['partition leader A; A write 1', ms(900)];
  expect(tell(lost, 'early-ack')).toMatch(/lacks A’s write of 1.* without waiting for a majority/);
  const retried = ['A write 1', ms(125), 'drop S3 A', ms(300)];
  expect(tell(retried, 'no-sessions')).toMatch(/executed again.* without sessions/);
  const forgotten = [
    'partition S1 S2 | S4 S5; timeout S1; timeout S4; hold S4 S3 RequestVote',
    ms(30),
    'crash S3; restart S3; release S4 S3',
    ms(40),
  ];
  expect(tell(forgotten, 'unsaved-votes')).toContain('both won term 2. | S3 voted for both.');
});

test.each([NO_MAJORITY, 'loss 100; A write 1', 'latency 400 500'])(
  'the endless elections after “%s” stop adding to the history',
  (line) => {
    const { history } = playScript(scenario, [line, ms(4000)]).player.view.narration;
    expect(history.filter(({ at }) => at > ms(3000))).toEqual([]);
  },
);

test('finishing without a majority names the assumption', () => {
  const { player } = playScript(scenario, [NO_MAJORITY]);
  const { current } = unwrap(player.finish()).narration;
  expect(current?.tone).toBe('violated');
  expect(current?.reason).toMatch(/^Outside the fault model.* majority/);
});
