/** Session expiry (thesis, section 6.3): applying logs whose clients go idle. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import { createApplier } from './applying.ts';
import { counter } from '../index.ts';
import { expire } from './sessions.ts';
import { server } from '../testing/servers.ts';
import { startClock, advanceClock } from './time.ts';

const TIMEOUT = ms(500);

/** Parses a log. `100 A adds 1` is A's first command, timestamped 100 ms, in its session 1. */
function parseLog(log) {
  return log.map((line) => {
    const [at, clientId, verb, number = '0'] = line.split(' ');
    const clock = ms(Number(at));
    const sessionRequest = { clientId, sequenceNum: -1 };
    if (verb === 'registers')
      return { term: 1, clock, command: { ...sessionRequest, command: REGISTER } };
    const session = clientId === 'A' ? 1 : 2;
    if (verb === 'stays') {
      return {
        term: 1,
        clock,
        command: { ...sessionRequest, session, command: { op: 'KeepAlive' } },
      };
    }
    const command = { op: 'add', by: 1 };
    return { term: 1, clock, command: { clientId, sequenceNum: Number(number), session, command } };
  });
}

const REGISTER = { op: 'RegisterClient' };
const BOTH = ['0 A registers', '0 B registers'];

/** Returns the counter after this log, and the leader's reply to the last entry. */
function applyLog(log, { mistake = null, steady = 0, known = 0 } = {}) {
  const rules = { isEnabled: true, timeout: TIMEOUT, mistake, emitsStates: true };
  const { apply, answers } = createApplier(counter(), rules);
  const entries = parseLog(log);
  const before = server({ currentTerm: 1, log: entries, commitIndex: known, state: 0 });
  const earlier = { ...before, ...apply(before, { type: '', steady: 0 }) };
  const now = { ...earlier, commitIndex: entries.length };
  const { state } = { ...now, ...apply(now, { type: '', steady }) };
  const [status] = answers(now, { type: '', steady })
    .flatMap(({ payload }) => payload.status)
    .slice(-1);
  return `${state} ${status}`;
}

describe('a command', () => {
  it.each([
    ['is executed once, however often it arrives', ['10 A adds 1', '20 A adds 1'], '1 OK'],
    ['is executed if its sequence number is new', ['10 A adds 1', '20 A adds 2'], '2 OK'],
    [
      'with an earlier sequence number has no cached response',
      ['10 A adds 2', '20 A adds 1'],
      '1 SESSION_EXPIRED',
    ],
    [
      "is too late once the log's clock has passed the session timeout",
      ['10 A adds 1', '511 B adds 1', '520 A adds 1'],
      '2 SESSION_EXPIRED',
    ],
    [
      'is in time at exactly the session timeout',
      ['10 A adds 1', '510 B adds 1', '520 A adds 1'],
      '2 OK',
    ],
    [
      'may be arbitrarily late if no other command came in between',
      ['10 A adds 1', '9000 A adds 1'],
      '1 OK',
    ],
    [
      'is in time if its client has sent a keep-alive',
      ['10 A adds 1', '300 A stays', '600 B adds 1', '610 A adds 1'],
      '2 OK',
    ],
  ])('%s', (_, log, expected) => {
    expect(applyLog([...BOTH, ...log])).toBe(expected);
  });

  it('is not executed for a client that has not registered', () => {
    expect(applyLog(['0 A adds 1'])).toBe('0 SESSION_EXPIRED');
  });

  it('is executed again by servers that treat its client as new', () => {
    const log = [...BOTH, '10 A adds 1', '511 B adds 1', '520 A adds 1'];
    expect(applyLog(log, { mistake: 'makes sessions anew' })).toBe('3 OK');
  });
});

describe("a server's own clock", () => {
  const log = [...BOTH, '10 A adds 1', '20 B adds 1', '30 A adds 1'];
  const mistake = 'expires sessions by its own clock';

  it('gives a paused server a different state after the same log', () => {
    expect(applyLog(log, { mistake, known: 3, steady: ms(400) })).toBe('2 OK');
    expect(applyLog(log, { mistake, known: 3, steady: ms(600) })).toBe('3 OK');
  });

  it('makes no difference if the log has the time', () => {
    expect(applyLog(log, { known: 3, steady: ms(600) })).toBe('2 OK');
  });
});

it('keeps the same table object if no session is idle', () => {
  const sessions = { 1: { sequenceNum: 1, response: null, lastActive: 10 } };
  expect(expire(sessions, 20, 10)).toBe(sessions);
  expect(expire(sessions, 21, 10)).toEqual({});
});

describe('the cluster time', () => {
  const last = { term: 1, command: null, clock: 700 };

  it("continues from the last entry, using the new leader's clock", () => {
    const leader = server({ log: [last] });
    const begun = { ...leader, ...startClock(leader, { type: '', steady: 50 }) };
    expect(begun.clock).toEqual({ time: 700, at: 50 });
    expect(advanceClock(begun, { type: '', steady: 80 }).clock).toEqual({ time: 730, at: 80 });
  });

  it('continues from the snapshot if no entry follows it', () => {
    const snapshot = { lastIndex: 3, lastTerm: 1, clock: 900, state: 0, sessions: {} };
    const leader = server({ snapshot, firstIndex: 4 });
    expect(startClock(leader, { type: '', steady: 50 }).clock).toEqual({ time: 900, at: 50 });
  });
});
