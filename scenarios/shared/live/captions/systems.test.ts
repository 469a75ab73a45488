/** The captions of the store, the KVS, the RPC server and the ring, case by case. */
import { describe, expect, test } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import { runForDisplay } from '../../../../sim-core/run/display/display-run.ts';
import { createLiveServer } from '../../../../sim-core/run/live/server.ts';
import { kvs } from '../../../kvs/live/system.ts';
import { ring } from '../../../ring/live/system.ts';
import { rpc } from '../../../rpc/live/system.ts';
import { store } from '../../../store/live/system.ts';
import { toScenario, type LiveSystem } from '../system.ts';
import { startLive, unwrap } from '../testing/play.ts';

/** A script separates console lines, milliseconds and `finish` with commas. */
function play(system: LiveSystem, script: string, variant = 'correct', size = system.size.usual) {
  const player = startLive(toScenario(system), { variant, parameters: { size } });
  for (const step of script.split(', ')) {
    if (step === 'finish') unwrap(player.finish());
    else unwrap(Number(step) > 0 ? player.advance(ms(Number(step))) : player.act(step));
  }
  const { current, history } = player.view.narration;
  return { player, current, labels: history.flatMap(({ mark }) => mark?.label ?? []) };
}

type Case = readonly [variant: string, script: string, text: string, reason: string];

function testCases(system: LiveSystem, cases: readonly Case[]): void {
  test.each(cases)('%s: %s', (variant, script, text, reason) => {
    expect(play(system, script, variant).current).toMatchObject({
      text: expect.stringContaining(text),
      reason: expect.stringContaining(reason),
    });
  });
}

const RACE = 'A put car roadster; B update car sedan, 40';
const QUEUES = 'A put k 1; A get k; B put k 2; B put z 7; B get z';
const CHAIN = 'A chain; B launch';
const PHASE_2 = 'X batch 6; Y add D, 480';
const LOST_STEP = `${PHASE_2}, drop Master B SYNC`;
const RESIZE = 'X batch 12; Y add D, 420, crash B';

describe('actions that are given together', () => {
  testCases(kvs, [
    ['correct', 'crash rank1; B put cpu 1; B put cpu 2, 1', 'rank1 crashed', ''],
    ['correct', 'crash rank1; B put cpu 1; B put cpu 2', 'is queued', ''],
    ['correct', 'partition rank1 A; B put cpu 5, 1', 'A partition', ''],
    ['correct', 'crash rank1, 1, B put cpu 1, 1', 'has started', ''],
  ]);
  testCases(ring, [['correct', 'crash Master, 2400, restart Master; Y add D, 1', 'restarted', '']]);
  testCases(rpc, [['correct', 'A audit; B deposit 10; B deposit 5, 1', 'start together', '']]);

  test('moving to the next caption stays within the run', () => {
    const { spec, view } = play(kvs, 'crash rank1; B put cpu 1').player;
    for (const at of [0, view.at]) {
      const next = unwrap(createLiveServer()([toScenario(kvs)], { spec, at, toNextCaption: true }));
      expect(next.at).toBeGreaterThan(at);
      expect(next.at).toBeLessThanOrEqual(next.ends);
    }
  });
});

describe('the store', () => {
  test('a second lost write is a violation too', () => {
    const lose = (key: string) =>
      `A put ${key} 1, 40, crash server; restart server, 60, A get ${key}`;
    expect(play(store, `${lose('car')}, 60, ${lose('bike')}, 60`, 'no-disk').current).toMatchObject(
      {
        tone: 'violated',
        text: 'A’s get did not find “bike”.',
      },
    );
  });

  testCases(store, [
    [
      'correct',
      RACE,
      'A’s put was rejected, because “car” already exists.',
      'B’s update arrived 2 ms earlier and created it.',
    ],
    [
      'correct',
      `${RACE}, A update bike a, 40, B put bike b, 40`,
      'B’s put was rejected, because “bike”',
      'A’s update',
    ],
    [
      'correct',
      'A put k 1, 5, B update k 2, 40',
      'B’s update overwrote A’s value, and A was not told.',
      'A’s put of “1”',
    ],
    [
      'correct',
      'A put k 1, 40, B get k; B update k 2, 80',
      'B’s update set “k” to “2”',
      'replaced “1”',
    ],
    ['correct', 'A put k 1, 40, B cas k 2 3, 40', 'because “k” is “1”', 'expected “2”'],
    [
      'correct',
      'put k 1, 17, drop server A, 150',
      'timed out',
      'You dropped the reply. The server had already',
    ],
    ['correct', 'pause server; put k 1, 150', 'timed out', 'was paused. The server had not'],
    ['correct', 'isolate A; put k 1, 150, heal, 40', 'after A had timed out', 'Nothing cancels'],
    ['correct', 'put k 1, 40, B update k 2; A put k 3, 50', 'rejected', 'A’s own put arrived'],
    ['correct', `${QUEUES}, 40`, 'B’s put was rejected', 'A’s put'],
    ['correct', `${QUEUES}, 50`, 'A read “1”', 'A’s put'],
    ['correct', `${QUEUES}, 200`, 'B read “7”', 'B’s put'],
    ['correct', 'A put k 1; B get z', 'together', 'any order'],
    ['correct', 'A get k; B get k', 'together', 'A get returns'],
    ['correct', 'put k 1; drop A server, 20, B put k 2, 18', 'executed B’s put.', 'dropped'],
    ['correct', 'isolate A; put k 1, 150, B put k 2, 40, heal', 'changed nothing', 'existed'],
    [
      'correct',
      'isolate server; A get k; drop A server, 50, B put k 1, 100',
      'A’s get timed out.',
      'You dropped the request. B’s put still waits.',
    ],
    ['correct', 'isolate server; get k; drop A server, 150, put k 1', 'waits', 'broken connection'],
    ['correct', 'pause server', 'The server is paused.', 'until it resumes'],
    ['correct', 'pause server; isolate A; get k', 'waits', 'paused and cut off from A'],
    ['correct', 'get k; hold A server; pause A', 'waits', 'A is paused. You are holding'],
    ['correct', 'isolate A; put k 1, 5, B put k 2', 'B’s put has started', 'partition'],
    ['correct', 'get k; hold A server, 150, get z', 'waits', 'behind a message'],
    ['correct', 'get k; hold A server, 150, drop A server', 'to the server', 'TCP'],
    ['correct', 'get k; hold A server, 20, release A server', 'released', 'arrived 20 ms'],
    ['correct', 'get k; timeout A', 'timed out', 'You fired its timer'],
    ['blind-retry', 'put k 1, 17, drop server A, 170', 'A’s put was rejected', 'a blind retry'],
    ['no-disk', 'put k 1, 40, crash server; restart server', 'without A’s put', 'only in memory'],
    [
      'write-cache',
      'put k 1, 33, crash server; restart server, 9, get k, 40',
      'did not find',
      'before a write is on disk',
    ],
    ['write-cache', 'put k 1, 99, crash server; restart server', 'restarted.', 'from its disk'],
  ]);

  test('a call that is cut off is in no race', () => {
    expect(play(store, 'isolate A; put k 1; B put k 2, 40').labels).not.toContain('first');
  });

  test('two reads have no other order to try', () => {
    expect(play(store, 'A get k; B get k, 40').current).not.toHaveProperty('race');
  });

  test('a rejection names its race, and both arrivals have a mark', () => {
    const { current, labels } = play(store, RACE);
    expect(current).toMatchObject({ tone: 'refused', race: { first: 'B#1', second: 'A#1' } });
    expect(labels).toEqual(['first', '2 ms later']);
  });
});

describe('the KVS', () => {
  testCases(kvs, [
    [
      'correct',
      `${CHAIN}, 220`,
      'A never saw that job B1 was “reserved”.',
      'Its second watch arrived 24 ms after “running” had replaced that value.',
    ],
    ['correct', `A follow; ${CHAIN}, 300`, 'A’s chain never saw', 'second watch'],
    ['correct', `${CHAIN}, 250, B launch, 300`, 'job B2 was “reserved”', 'second watch'],
    ['correct', `${CHAIN}, 30, pause B, 200, resume B, 300`, 'all three states', 'won the race'],
    ['correct', 'B launch, 200, A follow, 120', '“reserved”, “running” and “complete”', 'the log'],
    [
      'correct',
      'partition rank1 A; B put cpu 5, 70, A get cpu, 50',
      'A read “0” from “cpu”, although B had committed “5”.',
      'cut off',
    ],
    [
      'correct',
      'A watch cpu, 50, crash rank1; B put cpu 1; B put cpu 2, 130, restart rank1, 170',
      'reported “2”, and skipped “1”',
      'lost its connection',
    ],
    ['correct', 'A watch cpu, 50, pause rank1; B put cpu 1, 70', 'succeeded', 'rank1 is paused'],
    ['correct', 'watch cpu, 50, pause A; B put cpu 1, 200', 'succeeded', 'A is paused'],
    ['correct', 'watch cpu, 50, crash A', 'A crashed', 'watches'],
    ['correct', 'watch cpu, 15, drop rank1 A', 'lost its connection', 'You dropped'],
    ['correct', 'follow; drop A rank1, 30', 'and then reconnected', 'You dropped'],
    ['correct', 'follow, 100, crash rank1, 30', 'its connection to rank1.', 'when it can'],
    ['correct', 'follow, 100', 'follow the log', 'is empty'],
    ['correct', 'isolate rank0', 'partition', 'commit of A or B'],
    ['correct', 'B put a 1, 100, pause rank0; get a, 50', 'waits', 'cache. rank0 is paused'],
    [
      'correct',
      'watch a; B put a 1, 200, crash rank1; B put a 2; B put a 1, 200, restart rank1, 400',
      'skipped “2”',
      'lost its connection',
    ],
    ['correct', 'pause rank0; isolate A; watch a', 'watch', 'rank0 is paused and a partition'],
    ['correct', 'A put a 1; B put a 2, 99', 'succeeded', 'overwrote A’s “1”'],
    ['correct', 'chain, 50, pause rank1; B launch, 200', 'B moved', 'rank1 is paused'],
    ['correct', 'follow, 50, pause rank1; B launch, 200', 'B moved', 'rank1 is paused'],
    ['correct', 'crash rank1; restart rank1', 'restarted', 'empty cache'],
    ['correct', 'follow; drop A rank1; put a 1', 'was queued', 'no working connection'],
    ['lost-setroot', 'B put a 1, 28, drop rank0 rank1, 99, get a, 50', 'although', 'was lost'],
    ['lost-setroot', 'watch a; B put a 1, 28, drop rank0 rank1, 99', 'succeeded', 'was lost'],
    ['lost-setroot', 'put a 1, 25, drop rank0 rank1, 200', 'timed out', 'announcement'],
    ['two-caches', 'chain, 50, B put cpu 1, 70, watch cpu, 50', '“0”', 'can be behind'],
    ['correct', 'pause rank0; put cpu 1, 50', 'waits', 'rank0 is paused'],
    ['correct', 'put cpu 1; drop A rank1, 1', 'broken connection', 'had not committed'],
    [
      'no-sync',
      'put a 1, 70, crash rank0; restart rank0, 99, get a, 99',
      'A was served “a” from version 0',
      'no checkpoint',
    ],
    ['two-caches', 'chain, 50, put cpu 1, 90, watch cpu, 50', 'than its own write', 'second cache'],
    [
      'lost-setroot',
      'watch a; B put a 1, 28, drop rank0 rank1, finish',
      'A’s watch never reported',
      'from rank0 to rank1 was lost',
    ],
  ]);

  test('a chain that is away for two jobs is said to skip the first', () => {
    const script = 'chain, 50, crash rank1; B launch; B launch, 400, restart rank1, 130';
    expect(play(kvs, script).current?.text).toBe('A’s chain never heard of job B1.');
  });

  test('a broker that serves no client is said not to matter', () => {
    expect(play(kvs, 'crash rank5', 'correct', 7).current?.reason).toContain('neither client');
  });

  test('the marks and the story of a missed state include the late watch', () => {
    const { player, labels } = play(kvs, `${CHAIN}, 220`);
    expect(labels).toEqual(['job created', 'overwritten', '24 ms too late', 'missed']);
    const options = { asks: false, isFrozen: false };
    const { beats } = unwrap(runForDisplay([toScenario(kvs)], player.spec, options));
    expect(beats.map(({ text }) => text).join(' ')).toMatch(
      /stores job.B1.state = running.*rank1 receives “watch job.B1.state” from A/,
    );
  });
});

describe('the RPC server', () => {
  const lostReply = 'deposit 10, 730, drop S A reply';
  testCases(rpc, [
    ['correct', 'A audit, 500, B deposit 1, 500', 'had to queue', 'busy with A’s audit'],
    ['correct', 'A deposit 10; B audit; C balance', '3 commands', 'any order'],
    ['correct', 'audit, 2600', 'attempt 2 of 3', 'still working'],
    ['correct', `${lostReply}, 2900`, 'as a duplicate', 'did not execute the call again'],
    ['correct', `${lostReply}, 4000`, 'the balance 10 after 2 attempts', 'only once'],
    ['correct', 'crash S; balance, 7600', 'A gave up', 'S was down'],
    [
      'correct',
      'deposit 10; hold A S, 7600, release A S, 2000',
      'after A had given up',
      'became 10',
    ],
    ['correct', 'isolate A; deposit 1, 2400, heal, 3000', 'after 2 attempts', 'partition blocked'],
    ['correct', 'pause S; deposit 1, 2400, resume S, 3000', 'after 2 attempts', 'S was paused'],
    ['correct', 'crash S; deposit 1, 2400, restart S, 3000', 'after 2 attempts', 'had been down'],
    ['correct', 'latency 1500 1600; deposit 1, 5100', 'attempt 3', 'still connecting'],
    ['correct', 'deposit 1, 730, drop S A reply, 1900', 'attempt 2', 'could not know'],
    ['correct', 'deposit 1, 400, crash A, 900', 'after A had crashed', 'cancels nothing'],
    ['correct', 'balance; hold A S; pause S, 5100', 'attempt 3', 'paused, and a message'],
    ['correct', 'pause A; A balance, 9, resume A', 'has started', 'was queued'],
    ['no-timeout', 'deposit 1, 400, crash S; restart S, 900', 'waits', 'never retries'],
    ['no-keys', 'audit, 5100', 'attempt 3', 'another copy'],
    ['correct', 'deposit 1, 1500', 'returned the balance 1', 'needed no retry'],
    ['correct', lostReply, 'A’s deposit of 10 waits.', 'You dropped the reply.'],
    ['no-timeout', lostReply, 'A’s deposit of 10 waits.', 'With this bug, A never retries.'],
    ['no-keys', `${lostReply}, 4000`, 'twice. The balance became 20', 'You dropped the reply'],
    ['keys-in-memory', 'deposit 10, 730, crash S; restart S, 4000', 'twice', 'forgotten'],
    ['late-reply', 'audit; deposit 1, 6000', 'reply to an earlier audit', 'does not check'],
    ['no-timeout', `${lostReply}, finish`, 'got no reply', 'never retries'],
  ]);
});

describe('the ring', () => {
  const unfenced = 'partition A | Record; X batch 6, 600, partition A | Master Deputy, 2000';
  testCases(ring, [
    ['correct', 'X batch 6, 1500', 'All 6 jobs are done.', '1 for A, 2 for B and 3 for C'],
    [
      'correct',
      `${RESIZE}, 400`,
      'The resize waits for B, which is down. No job can run.',
      'The Master drops a member after 5 missed checks. B has missed 2.',
    ],
    ['correct', `${RESIZE}, 3000`, 'A, C and D. All 12 jobs', 'dropped B and added D'],
    ['correct', 'crash B, 1500, restart B, 900', 'with A, B and C', 'readmitted B'],
    ['correct', 'add D, 300, crash D, 1800', 'with A, B and C', 'dropped D'],
    ['correct', 'batch 6; crash Master, 1232', '3 of 6 jobs are done', 'Deputy took over'],
    ['correct', 'crash Master, 1000', 'with A, B and C', 'Deputy took over'],
    ['correct', 'crash Master; crash Deputy', 'no one leads', 'Deputy cannot take over'],
    ['correct', 'crash A; crash B; crash C, 1500', 'are down', 'No member answers'],
    ['correct', 'pause Record, 200', 'Record is paused', 'no standby'],
    [
      'correct',
      'partition C | Record; submit, 500, crash C, 2000',
      'Job 1 was run twice: by C, then by A.',
      'C crashed first',
    ],
    [
      'correct',
      'submit, 250, pause C, 2000, resume C, 200',
      'different lists',
      'does not pause in a job',
    ],
    ['correct', 'batch 6, 50, crash X', 'when X crashed', 'Record had accepted'],
    ['correct', 'batch 6, 50, crash X, 1500', 'All 6 jobs', 'arcs'],
    ['correct', 'latency 200 300; batch 6, 2000', 'lease has expired', 'late or missing'],
    ['correct', 'partition Master | Deputy, 900', 'did not let Deputy', 'had not heard'],
    ['correct', 'timeout Deputy', 'You fired', 'take over'],
    ['correct', 'crash Master, 1100', 'takeover ended', 'The Master was down'],
    ['correct', 'crash A; isolate B, 200', 'A and B are not answering', 'missed checks'],
    ['correct', 'partition A | Record; batch 6, 600, add D, 900', 'resize waits', 'confirmed'],
    ['no-resend', 'add D, 280, crash A, 150', 'waits for A, which is down', 'drops a member'],
    ['correct', 'pause Deputy, 300', 'Deputy is paused', 'the standby'],
    ['correct', 'timeout D', 'D’s “lease” timer', 'a spare'],
    ['correct', 'isolate D', 'separates D', 'a spare'],
    ['correct', 'add D, 340, timeout B', 'B’s “lease” timer', 'already stopped'],
    ['correct', 'add D, 100', 'X learnt that Record had accepted', 'wanted members'],
    ['correct', 'remove B; crash A, 290', 'began a resize', 'waits for A, which is down'],
    ['correct', 'crash D, 300', 'D crashed', 'not in the ring'],
    ['correct', 'crash Master; restart Master', 'restarted', 'as a standby'],
    ['correct', 'submit; drop X Record', 'You dropped', 'retries'],
    ['correct', 'submit, 200, submit; crash X', 'when X crashed', 'does not know'],
    ['correct', 'drop Record Master, 290', 'A, B and C have stopped', 'renewed a lease in time'],
    ['correct', 'drop Record Master, 900', 'A, B and C got new leases', 'renews'],
    ['correct', 'pause B; isolate B, 200', 'B is paused and cut off', 'drops'],
    ['correct', `${RESIZE}, 830`, 'B has missed the last 5 checks', 'Record'],
    ['correct', 'crash B, 830', 'B has missed the last 5 checks', 'Record'],
    ['correct', 'add D, 900', 'The resize ended with A, B, C and D', 'added D'],
    ['correct', 'crash Master; crash B, 1050', 'The takeover waits for B', 'drops'],
    ['no-detector', `${RESIZE}, finish`, 'Finished. The resize waits for B', 'never drops'],
    [
      'no-resend',
      'add D, 280, isolate A, 50, heal, 900',
      'stuck: the Master waits for “stopped” from A',
      '“stop” to A was lost, and with this bug the Master never resends',
    ],
    ['correct', `${LOST_STEP}, 100`, 'The Master sent “catch up” to B again.', 'was lost'],
    ['correct', `${LOST_STEP}, 1500`, 'ended with A, B, C and D', 'resend “catch up” to B'],
    [
      'correct',
      `${PHASE_2}, 30, drop B Master SYNC 7, 70`,
      '“catch up” to B again',
      'B’s “caught up” was lost',
    ],
    ['correct', `${PHASE_2}, drop Master Record, 120`, 'its request to Record again', 'was lost'],
    ['correct', 'partition X Y Record Master Deputy A', 'separates B and C from', ''],
    ['no-fencing', `${unfenced}, heal, 400`, 'and another from A', 'accepts every result'],
    ['no-keys', 'submit, 50, drop Record X, 900', 'two numbers', 'takes a retry'],
  ]);

  test('the header calls a resize stuck only if no timer will end the wait', () => {
    const readStall = (script: string, variant: string) =>
      play(ring, script, variant).player.view.narration.stall;
    expect(readStall(`${LOST_STEP}, 300`, 'no-resend')).toBe('The resize is stuck');
    expect(readStall(`${LOST_STEP}, 30`, 'correct')).toBeUndefined();
    expect(readStall(`${RESIZE}, 400`, 'correct')).toBeUndefined();
    expect(readStall(`${RESIZE}, 400`, 'no-detector')).toBe('The resize is stuck');
  });

  test('a second violation of a claim is told with its own values', () => {
    const script = 'submit, 50, drop Record X, 1500, Y submit, 50, drop Record Y, 1500';
    expect(play(ring, script, 'no-keys').current?.text).toContain('two numbers, 3 and 4');
  });

  test('a job that a paused member finishes late is blamed on the lease', () => {
    const { history } = play(ring, 'submit, 250, pause C, 2000, resume C, 200').player.view
      .narration;
    expect(history.find(({ claim }) => claim === 'executed-twice')).toMatchObject({
      text: 'Job 1 was run twice: by A, then by C.',
      reason: expect.stringContaining('C had been dropped'),
    });
  });

  test('a job is done when it has run, even if Record never gets the result', () => {
    const { history } = play(ring, 'partition C | Record; submit, 500').player.view.narration;
    expect(history.map(({ text }) => text)).toContain('Job 1 is done.');
  });

  test('the history has one count of jobs, which follows a rewind', () => {
    const { player } = play(ring, 'batch 6, 1500');
    const listAfterStart = (at: number) => unwrap(player.look(ms(at))).narration.history.slice(2);
    expect(listAfterStart(1700)).toMatchObject([{ text: 'All 6 jobs are done.' }]);
    expect(listAfterStart(600)).toMatchObject([{ text: '3 of 6 jobs are done.' }]);
  });

  test('leases that expire one after another share an entry', () => {
    const { history } = play(ring, '600, crash Record, 900').player.view.narration;
    const expiries = history.filter(({ text }) => text.includes('expired'));
    expect(expiries).toMatchObject([
      { text: 'A, B and C have stopped, because their leases expired.' },
    ]);
  });

  test('a spare’s timer has no disc', () => {
    expect(play(ring, 'timeout D; timeout A').labels).toEqual(['times out']);
  });

  test('a member is no longer silent once its reply has arrived', () => {
    const script = 'pause B, 300, crash C, 235, resume B';
    expect(play(ring, `${script}, 35`).current?.text).toContain('B and C are not answering');
    expect(play(ring, `${script}, 47`).current?.text).toContain('C is down');
  });

  test('only a wait that the failure detector ends can be skipped', () => {
    const { current, labels } = play(ring, `${RESIZE}, 400`);
    expect(labels).toEqual(['adds D', '', 'needs all 4', 'waits for B']);
    expect(current?.isWait).toBe(true);
    expect(play(ring, `${RESIZE}, 400`, 'no-detector').current?.isWait).toBeUndefined();
  });
});
