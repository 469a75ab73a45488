/** Tests on hand-written traces in which A and B call S. */
import { describe, expect, it } from 'vitest';
import {
  event,
  judgeEvents,
  measureEvents,
} from '../../../sim-core/testing/events/event-builder.ts';
import { replyForAnother, longestClientWait, shortRequestsWait } from './busy-claims.ts';

const callBegins = (client) =>
  event('begin', { node: client, type: 'call', request: `${client}#1` });
const callEnds = (client) => event('end', { node: client, type: 'call', request: `${client}#1` });
const gets = (client, request) => event('deliver', { node: client, peer: 'S', request });

describe('a short request', () => {
  const executes = (request) => event('fact', { node: 'S', type: 'executed', data: { request } });
  const arrives = event('deliver', { node: 'S', peer: 'B', request: 'B#1' });
  // An event's time equals its index.
  const events = [
    callBegins('B'),
    arrives,
    callBegins('A'),
    executes('A#1'),
    executes('B#1'),
    callEnds('B'),
  ];

  it('violates the claim if it is late and another request ran first', () => {
    expect(judgeEvents(shortRequestsWait('B', 2), events)).toMatchObject({
      outcome: 'violated',
      sentence: 'B’s call took 0.005 ms and waited behind A#1.',
      witness: [0, 5],
    });
    expect(judgeEvents(shortRequestsWait('B', 5), events)).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
  });

  it('does not violate the claim if it is late but no other request ran first', () => {
    const alone = [callBegins('B'), arrives, executes('B#1'), executes('A#1'), callEnds('B')];
    expect(judgeEvents(shortRequestsWait('B', 1), alone)).toMatchObject({ outcome: 'holds' });
    const earlier = [
      executes('A#1'),
      callBegins('B'),
      arrives,
      executes('B#1'),
      callBegins('A'),
      callEnds('B'),
    ];
    expect(judgeEvents(shortRequestsWait('B', 1), earlier)).toMatchObject({ outcome: 'holds' });
  });

  it('does not violate the claim if it arrives after the other request has run', () => {
    const delayed = [callBegins('B'), executes('A#1'), arrives, executes('B#1'), callEnds('B')];
    expect(judgeEvents(shortRequestsWait('B', 1), delayed).outcome).toBe('holds');
  });

  it('is measured only for the given client', () => {
    const longer = [
      callBegins('A'),
      callBegins('B'),
      callEnds('B'),
      callBegins('B'),
      callEnds('B'),
      callEnds('A'),
    ];
    expect(measureEvents(longestClientWait('B'), longer)).toBe(1);
  });
});

describe('a misdirected reply', () => {
  const claim = replyForAnother();

  it('is detected if the client never made that request', () => {
    const events = [callBegins('A'), callBegins('B'), gets('A', 'B#1')];
    expect(judgeEvents(claim, events)).toMatchObject({ outcome: 'violated', witness: [1, 2] });
  });

  it('is not confused with a message to a server or a client’s own reply', () => {
    const events = [
      callBegins('A'),
      callBegins('B'),
      gets('S', 'B#1'),
      gets('B', 'B#1'),
      gets('A', 'A#1'),
    ];
    expect(judgeEvents(claim, events)).toMatchObject({ outcome: 'holds', premises: 2 });
  });
});
