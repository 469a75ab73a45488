/** Tests of every pub/sub claim and measure on hand-written traces, both holding and violated. */
import { describe, expect, it } from 'vitest';
import { caused, crashes, reports } from '../../../../sim-core/testing/events/request-events.ts';
import { event, judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import { firstMessagesMissed, lastIsHeard, nothingLeftOut, publishingBegins } from './claims.ts';
import { HEARTBEAT_NOT_SENT } from './health-claim-words.ts';
import { heartbeatNotSent, shutdownHangs } from './health-claims.ts';
import { FAST_READER_HAS_GAPS } from './queue-claim-words.ts';
import { allIsPublished, allWaitForTheSlowest, hasGaps } from './queue-claims.ts';

let calls = 0;

/** Creates the begin and end events of a call. */
function called(node, type, { value = null, result = null, key = 'news', why = 'ok' }) {
  const request = `${node}#${++calls}`;
  const args = value === null ? {} : { value };
  return [
    event('begin', { node, type, request, data: { process: 0, key, args } }),
    event('end', { node, type, request, why, data: { value: result } }),
  ];
}

const publishes = (...numbers) => numbers.flatMap((value) => called('P', 'publish', { value }));
const gets = (node, ...numbers) => numbers.flatMap((result) => called(node, 'receive', { result }));
const waits = (node) => called(node, 'receive', {}).slice(0, 1);

describe('the first message', () => {
  const claim = firstMessagesMissed(['A', 'B']);

  it('counts as received by all, ignoring earlier hellos', () => {
    const hello = [...called('P', 'publish', {}), ...gets('A', 'hello')];
    const events = [...hello, ...publishes(1, 2), ...gets('A', 1), ...gets('B', 1, 2)];
    expect(judgeEvents(claim, events)).toMatchObject({ outcome: 'holds', premises: 2 });
    expect(judgeEvents(claim, hello)).toMatchObject({ outcome: 'holds', premises: 0 });
  });

  it.each([
    [[4], 'The first number that B got was 4. It missed 1 to 3.', [1, 11]],
    [[2, 3], 'The first number that B got was 2. It missed 1.', [1, 11]],
    [[], 'B got none of the numbers.', [1]],
  ])('is missed by a subscriber that receives %j', (numbers, sentence, witness) => {
    const events = [
      ...publishes(1, 2, 3, 4),
      ...gets('A', 1),
      ...gets('B', ...numbers),
      ...waits('B'),
    ];
    expect(judgeEvents(claim, events)).toMatchObject({ outcome: 'violated', sentence, witness });
  });

  it('does not count as missed by a subscriber that was down', () => {
    const events = [...waits('B'), crashes('B'), ...publishes(1), ...gets('A', 1)];
    expect(judgeEvents(claim, events)).toMatchObject({
      outcome: 'holds',
      sentence: 'A got 1, the first number.',
      premises: 1,
    });
    expect(judgeEvents(claim, [...publishes(1), crashes('A')])).toMatchObject({ premises: 0 });
  });
});

describe('a subscriber', () => {
  const some = [...publishes(1, 2, 3, 4, 5), ...gets('A', 2, 3)];

  it('has a gap if it skips a number', () => {
    expect(judgeEvents(nothingLeftOut(['A']), some).outcome).toBe('holds');
    const gap = [...some, ...gets('A', 5)];
    const sentence = 'A got 5 after 3, and missed 4.';
    const expected = { outcome: 'violated', sentence, witness: [13, 15] };
    expect(judgeEvents(nothingLeftOut(['A']), gap)).toMatchObject(expected);
  });

  it('has its missing numbers listed, including the last ones', () => {
    const claim = hasGaps(FAST_READER_HAS_GAPS, 'A');
    const one = [...some, ...gets('A', 5), ...gets('A', 1)];
    expect(judgeEvents(claim, one)).toMatchObject({
      outcome: 'violated',
      sentence: 'A got 4 of 5: 4 is missing.',
      witness: [7, 15],
    });
    expect(judgeEvents(claim, [...publishes(1, 2, 3, 4, 5), ...gets('A', 2)])).toMatchObject({
      outcome: 'violated',
      sentence: 'A got 1 of 5: 1 and 3 to 5 are missing.',
    });
    expect(judgeEvents(claim, [...some, ...gets('A', 1, 4, 5)]).outcome).toBe('holds');
    const two = [...publishes(1, 2, 3, 4, 5), ...gets('A', 1, 4)];
    expect(judgeEvents(claim, two).sentence).toBe('A got 2 of 5: 2, 3 and 5 are missing.');
    expect(judgeEvents(claim, [...two, crashes('A')]).sentence).toBe(
      'A got 2 of 5: 2 and 3 are missing, and 1 more had not reached it yet.',
    );
    const none = { outcome: 'holds', premises: 0 };
    expect(judgeEvents(claim, [...publishes(1), crashes('A')])).toMatchObject(none);
    expect(judgeEvents(claim, [])).toMatchObject(none);
  });

  it('has no gap when a restarted publisher starts again at 1', () => {
    const events = [...publishes(1, 2, 1), ...gets('A', 1, 2, 1)];
    expect(judgeEvents(nothingLeftOut(['A']), events).outcome).toBe('holds');
  });

  it('must receive the last number if it is still waiting', () => {
    const waiting = [...some, ...waits('A')];
    expect(judgeEvents(lastIsHeard(['A']), waiting)).toMatchObject({
      outcome: 'violated',
      sentence: 'A never got 5, the last number.',
      premises: 1,
    });
    expect(judgeEvents(lastIsHeard(['A']), waiting, true).outcome).toBe('unknown');
    const all = [...some, ...gets('A', 4, 5), ...waits('B')];
    const sentence = 'A got 5, the last number.';
    expect(judgeEvents(lastIsHeard(['A', 'B']), all)).toMatchObject({ outcome: 'holds', sentence });
  });

  it('need not receive the last number if it stopped, crashed or joined late', () => {
    const stopped = [...gets('A', 1), ...publishes(1, 2)];
    const crashed = [...publishes(1, 2), ...gets('A', 1), ...waits('A'), crashes('A')];
    const late = [...publishes(1), ...waits('A')];
    for (const events of [stopped, crashed, late, waits('A')]) {
      expect(judgeEvents(lastIsHeard(['A']), events)).toMatchObject({
        outcome: 'holds',
        premises: 0,
      });
    }
  });
});

describe('a publisher', () => {
  it('violates publishing-begins at the end of a run without messages', () => {
    expect(judgeEvents(publishingBegins(), publishes(1))).toMatchObject({ outcome: 'holds' });
    expect(judgeEvents(publishingBegins(), waits('A'))).toMatchObject({
      outcome: 'violated',
      witness: [0],
    });
  });

  it('violates all-is-published if it publishes too few numbers', () => {
    expect(judgeEvents(allIsPublished(2), publishes(1, 2)).outcome).toBe('holds');
    expect(judgeEvents(allIsPublished(3), publishes(1, 2)).sentence).toBe(
      'P published 2 of 3 numbers.',
    );
  });

  it('counts as blocked if a message arrives during its publish call', () => {
    const [begin, end] = publishes(1);
    const arrives = event('deliver', { node: 'P', type: 'tcp.window' });
    expect(judgeEvents(allWaitForTheSlowest(), [begin, end, arrives]).outcome).toBe('holds');
    expect(judgeEvents(allWaitForTheSlowest(), [begin, arrives, end])).toMatchObject({
      outcome: 'violated',
      sentence: 'P waited 0.002 ms before it could publish its next number.',
      witness: [0, 2],
    });
  });
});

describe('a process that blocks', () => {
  const dead = reports('M', { fact: 'believes', about: 'B', value: 'dead' });

  it('violates the claim if it is declared dead while it is alive', () => {
    expect(judgeEvents(heartbeatNotSent('B'), [...waits('B'), dead])).toMatchObject({
      outcome: 'violated',
      sentence: 'M declared B dead, but it was alive and blocked in receive since 0 ms.',
      witness: [0, 1],
    });
    expect(judgeEvents(heartbeatNotSent('B'), [...waits('B'), crashes('B'), dead]).outcome).toBe(
      'holds',
    );
    expect(judgeEvents(heartbeatNotSent('A'), [dead])).toMatchObject({
      outcome: 'holds',
      premises: 0,
    });
    expect(heartbeatNotSent('B')).toMatchObject(HEARTBEAT_NOT_SENT);
  });

  it('counts as having sent a heartbeat that was lost', () => {
    const beats = event('send', { node: 'B', peer: 'M', type: 'heartbeat' });
    const arrives = caused(event('deliver', { node: 'M', type: 'heartbeat' }), 0);
    expect(judgeEvents(heartbeatNotSent('B'), [beats, dead])).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
    expect(judgeEvents(heartbeatNotSent('B'), [beats, arrives, dead]).outcome).toBe('violated');
  });

  it('violates the claim if it neither stops nor crashes after a stop request', () => {
    const events = event('deliver', { node: 'B', type: 'stop' });
    const stops = event('send', { node: 'B', type: 'stopped' });
    const gaveUp = event('end', { node: 'M', type: 'stop', why: 'fail' });
    const claim = shutdownHangs('B');
    expect(judgeEvents(claim, [events, stops, gaveUp])).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
    expect(judgeEvents(claim, [events, crashes('B')]).outcome).toBe('holds');
    expect(judgeEvents(claim, [events, gaveUp])).toMatchObject({
      outcome: 'violated',
      witness: [0, 1],
    });
    expect(judgeEvents(claim, [gaveUp])).toMatchObject({ outcome: 'holds', premises: 0 });
  });
});
