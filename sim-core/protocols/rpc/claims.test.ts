/** Tests of the claims about clients, on hand-written traces. */
import { describe, expect, it } from 'vitest';
import { begins, crashes, ends } from '../../testing/posted.ts';
import { event, judged } from '../../testing/told.ts';
import {
  anotherIsServed,
  answeredOrGivenUp,
  clientGivesUp,
  someAreAnswered,
  threeSendsAtMost,
  waitsForEver,
} from './claims.ts';
import { responseAfterReconnect, sentAfterGivingUp } from './retry-claims.ts';

/** The kernel closes a client's open calls when it crashes. */
const dies = (client) => [
  crashes(client),
  event('end', { node: client, request: `${client}#1`, why: 'info', data: { error: 'crashed' } }),
];
const asks = (client) => begins(client, `${client}#1`);
const hears = (client) => ends(client, `${client}#1`);
const givesUp = (client) => ends(client, `${client}#1`, 'info');
const noPremise = { outcome: 'holds', premises: 0 };

describe('a client that crashes', () => {
  it('does not count as waiting, giving up or needing a reply', () => {
    const told = [asks('A'), ...dies('A')];
    for (const claim of [waitsForEver(), clientGivesUp(), anotherIsServed('A')]) {
      expect(judged(claim, told)).toMatchObject(noPremise);
    }
    expect(judged(answeredOrGivenUp(1), told)).toMatchObject(noPremise);
    const sent = event('send', { node: 'A', type: 'ask', request: 'A#1' });
    expect(judged(sentAfterGivingUp(), [...told, sent])).toMatchObject(noPremise);
    expect(judged(sentAfterGivingUp(), [asks('A'), givesUp('A'), sent]).outcome).toBe('violated');
  });
});

describe('a verdict about clients', () => {
  it('is grammatical for zero, one and several requests', () => {
    const [one, two] = [
      [asks('A'), hears('A')],
      [asks('B'), givesUp('B')],
    ];
    const said = (claim, ...told) => judged(claim, told).sentence;
    expect(said(waitsForEver())).toBe('There was no request.');
    expect(said(waitsForEver(), ...one)).toBe('The request completed or was abandoned.');
    expect(said(waitsForEver(), ...one, ...two)).toBe('2 requests, each completed or abandoned.');
    expect(said(clientGivesUp(), ...one, ...two)).toBe('1 of 2 requests was abandoned, by B.');
    expect(said(someAreAnswered(), ...one, ...two)).toBe('1 of 2 requests was served.');
    expect(said(threeSendsAtMost())).toBe('No request was sent.');
  });

  it('reports when a waiting client called, and that it got no reply', () => {
    const told = [asks('A'), asks('B'), hears('B')];
    const sentence = 'A made a request at 0 ms and is still waiting at 0.002 ms.';
    expect(judged(waitsForEver(), told)).toMatchObject({ outcome: 'violated', sentence });
    expect(judged(anotherIsServed('A'), told)).toMatchObject({
      outcome: 'violated',
      sentence: 'A got no reply.',
      witness: [0],
      premises: 1,
    });
    expect(judged(anotherIsServed('C'), told)).toMatchObject(noPremise);
    expect(judged(anotherIsServed('B'), told)).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('allows an open call its full time limit', () => {
    const told = [asks('A'), hears('A'), asks('B'), hears('C')];
    expect(judged(answeredOrGivenUp(1), told)).toMatchObject({ outcome: 'holds', premises: 1 });
    expect(judged(answeredOrGivenUp(1), [...told, hears('C')]).outcome).toBe('violated');
  });
});

describe('a reply after a reconnect', () => {
  const claim = responseAfterReconnect();
  const stands = event('linkUp', { node: 'A' });

  it('is required for a call that is open on the new connection', () => {
    expect(judged(claim, [asks('A'), stands, hears('A')])).toMatchObject({ outcome: 'holds' });
    expect(judged(claim, [asks('A'), stands])).toMatchObject({
      outcome: 'violated',
      witness: [0, 1],
      premises: 1,
    });
  });

  it('is not required for a client that gave up earlier or crashed', () => {
    expect(judged(claim, [asks('A'), givesUp('A'), stands])).toMatchObject(noPremise);
    expect(judged(claim, [asks('A'), stands, ...dies('A')])).toMatchObject(noPremise);
  });
});
