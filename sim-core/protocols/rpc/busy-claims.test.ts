/** Tests on hand-written traces in which A and B call S. */
import { describe, expect, it } from 'vitest';
import { event, judged, measured } from '../../testing/told.ts';
import { answerForAnother, longestWaitOf, shortRequestsWait } from './busy-claims.ts';

const asks = (client) => event('begin', { node: client, type: 'call', request: `${client}#1` });
const hears = (client) => event('end', { node: client, type: 'call', request: `${client}#1` });
const gets = (client, request) => event('deliver', { node: client, peer: 'S', request });

describe('a short request', () => {
  const does = (request) => event('fact', { node: 'S', type: 'executed', data: { request } });
  // An event's time equals its index.
  const told = [asks('A'), asks('B'), does('A#1'), does('B#1'), hears('B')];

  it('violates the claim if it is late and another request ran first', () => {
    expect(judged(shortRequestsWait('B', 2), told)).toMatchObject({
      outcome: 'violated',
      sentence: 'B waited 0.003 ms behind A#1.',
      witness: [1, 4],
    });
    expect(judged(shortRequestsWait('B', 3), told)).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
  });

  it('does not violate the claim if it is late but no other request ran first', () => {
    const alone = [asks('B'), does('B#1'), does('A#1'), hears('B')];
    expect(judged(shortRequestsWait('B', 1), alone)).toMatchObject({ outcome: 'holds' });
    const earlier = [does('A#1'), asks('B'), does('B#1'), asks('A'), hears('B')];
    expect(judged(shortRequestsWait('B', 1), earlier)).toMatchObject({ outcome: 'holds' });
  });

  it('is measured only for the given client', () => {
    const longer = [asks('A'), asks('B'), hears('B'), asks('B'), hears('A')];
    expect(measured(longestWaitOf('B'), longer)).toBe(1);
  });
});

describe('a misdirected reply', () => {
  const claim = answerForAnother();

  it('is detected if the client never made that request', () => {
    const told = [asks('A'), asks('B'), gets('A', 'B#1')];
    expect(judged(claim, told)).toMatchObject({ outcome: 'violated', witness: [1, 2] });
  });

  it('is not confused with a message to a server or a client’s own reply', () => {
    const told = [asks('A'), asks('B'), gets('S', 'B#1'), gets('B', 'B#1'), gets('A', 'A#1')];
    expect(judged(claim, told)).toMatchObject({ outcome: 'holds', premises: 2 });
  });
});
