/** Tests of the claims about clients, on hand-written traces. */
import { describe, expect, it } from 'vitest';
import { begins, crashes, ends } from '../../../sim-core/testing/events/request-events.ts';
import { event, judgeEvents } from '../../../sim-core/testing/events/event-builder.ts';
import {
  anotherIsServed,
  answeredOrGivenUp,
  clientGivesUp,
  someAreAnswered,
  threeSendsAtMost,
  waitsForever,
} from './claims.ts';
import { responseAfterReconnect, sentAfterGivingUp } from './retry-claims.ts';

/** The kernel closes a client's open calls when it crashes. */
const crashMidCall = (client) => [
  crashes(client),
  event('end', { node: client, request: `${client}#1`, why: 'info', data: { error: 'crashed' } }),
];
const callBegins = (client) => begins(client, `${client}#1`);
const callEnds = (client) => ends(client, `${client}#1`);
const givesUp = (client) => ends(client, `${client}#1`, 'info');
const noPremise = { outcome: 'holds', premises: 0 };

describe('a client that crashes', () => {
  it('does not count as waiting, giving up or needing a reply', () => {
    const events = [callBegins('A'), ...crashMidCall('A')];
    for (const claim of [waitsForever(), clientGivesUp(), anotherIsServed('A')]) {
      expect(judgeEvents(claim, events)).toMatchObject(noPremise);
    }
    expect(judgeEvents(answeredOrGivenUp(1), events)).toMatchObject(noPremise);
    const sent = event('send', { node: 'A', type: 'ask', request: 'A#1' });
    expect(judgeEvents(sentAfterGivingUp(), [...events, sent])).toMatchObject(noPremise);
    expect(judgeEvents(sentAfterGivingUp(), [callBegins('A'), givesUp('A'), sent]).outcome).toBe(
      'violated',
    );
  });
});

describe('a verdict about clients', () => {
  it('is grammatical for zero, one and several requests', () => {
    const one = [callBegins('A'), callEnds('A')];
    const two = [callBegins('B'), givesUp('B')];
    const describeVerdict = (claim, ...events) => judgeEvents(claim, events).sentence;
    expect(describeVerdict(waitsForever())).toBe('There was no request.');
    expect(describeVerdict(waitsForever(), ...one)).toBe(
      '1 request completed or abandoned, and none is still open.',
    );
    expect(describeVerdict(waitsForever(), ...one, ...two)).toBe(
      '2 requests completed or abandoned, and none is still open.',
    );
    expect(describeVerdict(clientGivesUp(), ...one, ...two)).toBe(
      '1 of 2 requests was abandoned, by B.',
    );
    expect(describeVerdict(someAreAnswered(), ...one, ...two)).toBe(
      '1 of 2 requests was answered in time.',
    );
    expect(describeVerdict(threeSendsAtMost())).toBe('No request was sent.');
  });

  it('reports when a waiting client called, and that it got no reply', () => {
    const events = [callBegins('A'), callBegins('B'), callEnds('B')];
    const sentence = 'A’s call began at 0 ms and is still open at 0.002 ms.';
    expect(judgeEvents(waitsForever(), events)).toMatchObject({ outcome: 'violated', sentence });
    expect(judgeEvents(anotherIsServed('A'), events)).toMatchObject({
      outcome: 'violated',
      sentence: 'A got no reply.',
      witness: [0],
      premises: 1,
    });
    expect(judgeEvents(anotherIsServed('C'), events)).toMatchObject(noPremise);
    expect(judgeEvents(anotherIsServed('B'), events)).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
  });

  it('allows an open call its full time limit', () => {
    const events = [callBegins('A'), callEnds('A'), callBegins('B'), callEnds('C')];
    expect(judgeEvents(answeredOrGivenUp(1), events)).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
    expect(judgeEvents(answeredOrGivenUp(1), [...events, callEnds('C')]).outcome).toBe('violated');
  });
});

describe('a reply after a reconnect', () => {
  const claim = responseAfterReconnect();
  const linkUp = event('linkUp', { node: 'A' });

  it('is required for a call that is open on the new connection', () => {
    expect(judgeEvents(claim, [callBegins('A'), linkUp, callEnds('A')])).toMatchObject({
      outcome: 'holds',
    });
    expect(judgeEvents(claim, [callBegins('A'), linkUp])).toMatchObject({
      outcome: 'violated',
      witness: [0, 1],
      premises: 1,
    });
  });

  it('is not required for a client that gave up earlier or crashed', () => {
    expect(judgeEvents(claim, [callBegins('A'), givesUp('A'), linkUp])).toMatchObject(noPremise);
    expect(judgeEvents(claim, [callBegins('A'), linkUp, ...crashMidCall('A')])).toMatchObject(
      noPremise,
    );
  });
});
