/** Every claim and measure about news, held and violated, on runs made by hand. */
import { describe, expect, it } from 'vitest';
import { caused, crashes, states } from '../../testing/posted.ts';
import { event, judged, measured } from '../../testing/told.ts';
import { firstMessagesMissed, lastIsHeard, nothingLeftOut, publishingBegins } from './claims.ts';
import { HEARTBEAT_NOT_SENT } from './health-claim-words.ts';
import { heartbeatNotSent, shutdownHangs } from './health-claims.ts';
import { FAST_READER_HAS_GAPS } from './queue-claim-words.ts';
import {
  allIsPublished,
  allWaitForTheSlowest,
  hasGaps,
  longestQueue,
  publishingTook,
} from './queue-claims.ts';

let calls = 0;

/** Two events: a call, and its end. */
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

  it('is there for all, whatever was said before', () => {
    const hello = [...called('P', 'publish', {}), ...gets('A', 'hello')];
    const told = [...hello, ...publishes(1, 2), ...gets('A', 1), ...gets('B', 1, 2)];
    expect(judged(claim, told)).toMatchObject({ outcome: 'holds', premises: 2 });
    expect(judged(claim, hello)).toMatchObject({ outcome: 'holds', premises: 0 });
  });

  it.each([
    [[4], 'The first number that B got was 4. It missed 1 to 3.', [1, 11]],
    [[2, 3], 'The first number that B got was 2. It missed 1.', [1, 11]],
    [[], 'B got none of the numbers.', [1]],
  ])('is missed by one that gets %j', (numbers, sentence, witness) => {
    const told = [
      ...publishes(1, 2, 3, 4),
      ...gets('A', 1),
      ...gets('B', ...numbers),
      ...waits('B'),
    ];
    expect(judged(claim, told)).toMatchObject({ outcome: 'violated', sentence, witness });
  });

  it('is not missed by one that was down', () => {
    const told = [...waits('B'), crashes('B'), ...publishes(1), ...gets('A', 1)];
    expect(judged(claim, told)).toMatchObject({
      outcome: 'holds',
      sentence: 'A got 1, the first number.',
      premises: 1,
    });
    expect(judged(claim, [...publishes(1), crashes('A')])).toMatchObject({ premises: 0 });
  });
});

describe('a subscriber', () => {
  const some = [...publishes(1, 2, 3, 4, 5), ...gets('A', 2, 3)];

  it('misses what is left out in between', () => {
    expect(judged(nothingLeftOut(['A']), some).outcome).toBe('holds');
    const gap = [...some, ...gets('A', 5)];
    const sentence = 'A got 5 after 3, and missed 4.';
    const found = { outcome: 'violated', sentence, witness: [13, 15] };
    expect(judged(nothingLeftOut(['A']), gap)).toMatchObject(found);
  });

  it('is told which ones it misses, at the end as well', () => {
    const claim = hasGaps(FAST_READER_HAS_GAPS, 'A');
    const one = [...some, ...gets('A', 5), ...gets('A', 1)];
    expect(judged(claim, one)).toMatchObject({
      outcome: 'violated',
      sentence: 'A got 4 of 5: 4 is missing.',
      witness: [7, 15],
    });
    expect(judged(claim, [...publishes(1, 2, 3, 4, 5), ...gets('A', 2)])).toMatchObject({
      outcome: 'violated',
      sentence: 'A got 1 of 5: 1 and 3 to 5 are missing.',
    });
    expect(judged(claim, [...some, ...gets('A', 1, 4, 5)]).outcome).toBe('holds');
    const two = [...publishes(1, 2, 3, 4, 5), ...gets('A', 1, 4)];
    expect(judged(claim, two).sentence).toBe('A got 2 of 5: 2, 3 and 5 are missing.');
    expect(judged(claim, [...two, crashes('A')]).sentence).toBe(
      'A got 2 of 5: 2 and 3 are missing.',
    );
    const none = { outcome: 'holds', premises: 0 };
    expect(judged(claim, [...publishes(1), crashes('A')])).toMatchObject(none);
    expect(judged(claim, [])).toMatchObject(none);
  });

  it('of a publisher that was started anew misses nothing', () => {
    const told = [...publishes(1, 2, 1), ...gets('A', 1, 2, 1)];
    expect(judged(nothingLeftOut(['A']), told).outcome).toBe('holds');
  });

  it('gets the last, or does not', () => {
    const waiting = [...some, ...waits('A')];
    expect(judged(lastIsHeard(['A']), waiting)).toMatchObject({
      outcome: 'violated',
      sentence: 'A never got 5, the last number.',
      premises: 1,
    });
    expect(judged(lastIsHeard(['A']), waiting, true).outcome).toBe('unknown');
    const all = [...some, ...gets('A', 4, 5), ...waits('B')];
    const sentence = 'A got 5, the last number.';
    expect(judged(lastIsHeard(['A', 'B']), all)).toMatchObject({ outcome: 'holds', sentence });
  });

  it('need not get the last if it was not there', () => {
    const stopped = [...gets('A', 1), ...publishes(1, 2)];
    const died = [...publishes(1, 2), ...gets('A', 1), ...waits('A'), crashes('A')];
    const late = [...publishes(1), ...waits('A')];
    for (const told of [stopped, died, late, waits('A')]) {
      expect(judged(lastIsHeard(['A']), told)).toMatchObject({ outcome: 'holds', premises: 0 });
    }
  });
});

describe('a publisher', () => {
  it('begins, or is seen at the end not to have begun', () => {
    expect(judged(publishingBegins(), publishes(1))).toMatchObject({ outcome: 'holds' });
    expect(judged(publishingBegins(), waits('A'))).toMatchObject({
      outcome: 'violated',
      witness: [0],
    });
  });

  it('publishes everything, or less', () => {
    expect(judged(allIsPublished(2), publishes(1, 2)).outcome).toBe('holds');
    expect(judged(allIsPublished(3), publishes(1, 2)).sentence).toBe('P published 2 of 3 numbers.');
  });

  it('waits if a message arrives while it publishes', () => {
    const [begin, end] = publishes(1);
    const arrives = event('deliver', { node: 'P', type: 'tcp.window' });
    expect(judged(allWaitForTheSlowest(), [begin, end, arrives]).outcome).toBe('holds');
    expect(judged(allWaitForTheSlowest(), [begin, arrives, end])).toMatchObject({
      outcome: 'violated',
      sentence: 'P waited 0.002 ms before it could publish its next number.',
      witness: [0, 2],
    });
  });

  it('is measured from its first call to its last, and by what waits for one subscriber', () => {
    expect(measured(publishingTook(), publishes(1, 2, 3))).toBe(5);
    const full = states('P', { fact: 'dropped', to: 'B/news', why: 'full' });
    const told = [...publishes(1, 2), ...gets('A', 1, 2), full, ...publishes(3), ...gets('B', 1)];
    expect(measured(longestQueue(['A']), told)).toBe(2);
    expect(measured(longestQueue(['A', 'B']), [...told, ...publishes(4, 5)])).toBe(3);
  });
});

describe('a process that blocks', () => {
  const dead = states('M', { fact: 'believes', about: 'B', value: 'dead' });

  it('is taken for dead, and that is wrong unless it is', () => {
    expect(judged(heartbeatNotSent('B'), [...waits('B'), dead])).toMatchObject({
      outcome: 'violated',
      sentence: 'M took B for dead, but it was alive: it had waited in receive since 0 ms.',
      witness: [0, 1],
    });
    expect(judged(heartbeatNotSent('B'), [...waits('B'), crashes('B'), dead]).outcome).toBe(
      'holds',
    );
    expect(judged(heartbeatNotSent('A'), [dead])).toMatchObject({ outcome: 'holds', premises: 0 });
    expect(heartbeatNotSent('B')).toMatchObject(HEARTBEAT_NOT_SENT);
  });

  it('has sent its heartbeat, though that is lost', () => {
    const beats = event('send', { node: 'B', peer: 'M', type: 'heartbeat' });
    const arrives = caused(event('deliver', { node: 'M', type: 'heartbeat' }), 0);
    expect(judged(heartbeatNotSent('B'), [beats, dead])).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
    expect(judged(heartbeatNotSent('B'), [beats, arrives, dead]).outcome).toBe('violated');
  });

  it('stops when it is told to, or does not', () => {
    const told = event('deliver', { node: 'B', type: 'stop' });
    const stops = event('send', { node: 'B', type: 'stopped' });
    const gaveUp = event('end', { node: 'M', type: 'stop', why: 'fail' });
    const claim = shutdownHangs('B');
    expect(judged(claim, [told, stops, gaveUp])).toMatchObject({ outcome: 'holds', premises: 1 });
    expect(judged(claim, [told, crashes('B')]).outcome).toBe('holds');
    expect(judged(claim, [told, gaveUp])).toMatchObject({ outcome: 'violated', witness: [0, 1] });
    expect(judged(claim, [gaveUp])).toMatchObject({ outcome: 'holds', premises: 0 });
  });
});
