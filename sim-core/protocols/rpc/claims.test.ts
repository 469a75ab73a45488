/** Clients that ask, told by hand: what is judged of them, and what is not. */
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

/** The kernel closes what a client has open when it dies. */
const dies = (client) => [
  crashes(client),
  event('end', { node: client, request: `${client}#1`, why: 'info', data: { error: 'crashed' } }),
];
const asks = (client) => begins(client, `${client}#1`);
const hears = (client) => ends(client, `${client}#1`);
const givesUp = (client) => ends(client, `${client}#1`, 'info');
const noPremise = { outcome: 'holds', premises: 0 };

describe('a client that dies', () => {
  it('waits for nothing, has not given up, and need not be answered', () => {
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

describe('what is said of clients', () => {
  it('reads well for one request, for more, and for none', () => {
    const [one, two] = [
      [asks('A'), hears('A')],
      [asks('B'), givesUp('B')],
    ];
    const said = (claim, ...told) => judged(claim, told).sentence;
    expect(said(waitsForEver())).toBe('There was no request.');
    expect(said(waitsForEver(), ...one)).toBe('The request was answered or given up.');
    expect(said(waitsForEver(), ...one, ...two)).toBe('2 requests, each answered or given up.');
    expect(said(clientGivesUp(), ...one, ...two)).toBe('1 of 2 requests was given up, by B.');
    expect(said(someAreAnswered(), ...one, ...two)).toBe('1 of 2 requests was answered.');
    expect(said(threeSendsAtMost())).toBe('No request was sent.');
  });

  it('says since when one waits, and that it was not answered', () => {
    const told = [asks('A'), asks('B'), hears('B')];
    const sentence = 'A asked at 0 ms, and still waits for the answer at 0.002 ms.';
    expect(judged(waitsForEver(), told)).toMatchObject({ outcome: 'violated', sentence });
    expect(judged(anotherIsServed('A'), told)).toMatchObject({
      outcome: 'violated',
      sentence: 'A was not answered.',
      witness: [0],
      premises: 1,
    });
    expect(judged(anotherIsServed('C'), told)).toMatchObject(noPremise);
    expect(judged(anotherIsServed('B'), told)).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('gives one that asked last the time that it may take', () => {
    const told = [asks('A'), hears('A'), asks('B'), hears('C')];
    expect(judged(answeredOrGivenUp(1), told)).toMatchObject({ outcome: 'holds', premises: 1 });
    expect(judged(answeredOrGivenUp(1), [...told, hears('C')]).outcome).toBe('violated');
  });
});

describe('an answer over a new connection', () => {
  const claim = responseAfterReconnect();
  const stands = event('linkUp', { node: 'A' });

  it('comes, or does not, to one that asks over it', () => {
    expect(judged(claim, [asks('A'), stands, hears('A')])).toMatchObject({ outcome: 'holds' });
    expect(judged(claim, [asks('A'), stands])).toMatchObject({
      outcome: 'violated',
      witness: [0, 1],
      premises: 1,
    });
  });

  it('is not asked of one that gave up before, or died', () => {
    expect(judged(claim, [asks('A'), givesUp('A'), stands])).toMatchObject(noPremise);
    expect(judged(claim, [asks('A'), stands, ...dies('A')])).toMatchObject(noPremise);
  });
});
