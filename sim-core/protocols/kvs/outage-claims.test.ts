/** Claims about broker crashes and announcements, on hand-written runs. */
import { describe, expect, it } from 'vitest';
import { caused, crashes, sends, states } from '../../testing/posted.ts';
import { event, judged, type Said } from '../../testing/told.ts';
import {
  earlyBirdNeverKnows,
  everybodyKnows,
  itIsAnnounced,
  lateJoinerNeverKnows,
  toldThatAndNotWhat,
} from './maintenance-claims.ts';
import { allIsWritten, doneAndNotTold, othersAreCutOff } from './outage-claims.ts';

function commits(node: string, value: string): Said {
  const data = { process: 0, key: node, args: { value } };
  return event('begin', { node, type: 'commit', request: `${node}#1`, data });
}

function ends(node: string, error = ''): Said {
  const how =
    error === '' ? { why: 'ok', data: { value: null } } : { why: 'info', data: { error } };
  return event('end', { node, request: `${node}#1`, ...how });
}

function committed(key: string, value: string): Said {
  const data = { store: 'primary', key, version: 1, value };
  return event('fact', { node: 'rank0', type: 'committed', request: `${key}#1`, data });
}

/** Ranks 1 and 2 are children of the root, and rank 3 is a child of rank 1. */
const tree = { size: 4, fanout: 2 };

const cutOff = (failed: string, client = 'A') =>
  othersAreCutOff({ failed, clients: [client], tree });

/** The broker exits because it lost its parent. */
const exits = (node: string) => event('crash', { node, data: { unsynced: 'lost', exit: 1 } });

/** @param cause the crash of its broker; omitted if only the connection broke */
const loses = (node: string, peer: string, cause = -1) =>
  caused(event('linkDown', { node, peer }), cause);

describe('a broker crash', () => {
  const lost = [crashes('rank1'), commits('A', 'x'), ends('A', 'ECONNRESET')];

  it('cuts off the clients in its subtree, and no others', () => {
    const below = [crashes('rank1'), exits('rank3'), loses('A', 'rank3', 1)];
    const verdict = judged(cutOff('rank1'), below);
    expect(verdict).toMatchObject({ outcome: 'violated', witness: [0, 2] });
    expect(judged(cutOff('rank2'), [crashes('rank2'), ...below]).outcome).toBe('holds');
    expect(judged(cutOff('rank1', 'B'), below).outcome).toBe('holds');
  });

  it('is not blamed for a broken connection or another broker’s crash', () => {
    const own = [crashes('rank1'), loses('A', 'rank3')];
    const between = [loses('rank3', 'rank1'), exits('rank3'), loses('A', 'rank3', 1)];
    const byItself = [crashes('rank1'), crashes('rank3'), loses('A', 'rank3', 1)];
    // Descendants exit first.
    const above = [crashes('rank0'), exits('rank3'), loses('A', 'rank3', 1), exits('rank1')];
    for (const told of [own, between, byItself, above]) {
      expect(judged(cutOff('rank1'), told).outcome).toBe('holds');
    }
    expect(judged(cutOff('rank0'), above).outcome).toBe('violated');
  });

  it('counts the other clients’ calls that complete afterwards', () => {
    const went = [crashes('rank2'), commits('A', 'x'), ends('A')];
    expect(judged(cutOff('rank2'), went)).toMatchObject({ outcome: 'holds', premises: 1 });
    expect(judged(cutOff('rank2'), [crashes('rank2'), ...lost.slice(1)]).premises).toBe(0);
    expect(judged(cutOff('rank2'), went.slice(1)).premises).toBe(0);
  });

  it('misleads a client whose write was committed anyway', () => {
    const done = [commits('A', 'x'), committed('A', 'x'), ends('A', 'EHOSTUNREACH')];
    expect(judged(doneAndNotTold(), done)).toMatchObject({ outcome: 'violated', witness: [0, 1] });
    expect(judged(doneAndNotTold(), lost).outcome).toBe('holds');
    expect(judged(doneAndNotTold(), [...done.slice(0, 2), ends('A')]).outcome).toBe('holds');
  });

  it('must not prevent the final writes', () => {
    expect(judged(allIsWritten({ A: 'x' }), [committed('A', 'x')]).outcome).toBe('holds');
    expect(judged(allIsWritten({ A: 'y' }), [committed('A', 'x')]).outcome).toBe('violated');
  });
});

describe('an announcement', () => {
  const knows = (node: string) => states(node, { fact: 'believes', about: 'it', value: 'x' });
  const adopts = states('rank1', { fact: 'adopted', store: 'primary', version: 1 });
  const made = [commits('operator', 'x'), ends('operator')];

  it('must be acknowledged and reach every recipient', () => {
    expect(judged(itIsAnnounced(), made).outcome).toBe('holds');
    expect(judged(itIsAnnounced(), made.slice(0, 1)).outcome).toBe('violated');
    expect(judged(everybodyKnows(['A', 'B']), [knows('A'), knows('B')]).outcome).toBe('holds');
    expect(judged(everybodyKnows(['A', 'B']), [knows('A')]).sentence).toContain('B never');
  });

  it('is flagged if its value has to be fetched', () => {
    expect(judged(toldThatAndNotWhat(), [adopts, knows('rank1')]).outcome).toBe('violated');
    expect(judged(toldThatAndNotWhat(), [knows('rank1')]).outcome).toBe('holds');
  });

  it('distinguishes late and early clients that miss it', () => {
    const asks = sends('A', 'rank1', 'A#1');
    const [late, early] = [lateJoinerNeverKnows(['A']), earlyBirdNeverKnows(['A'])];
    expect(judged(late, [...made, asks]).outcome).toBe('violated');
    expect(judged(early, [...made, asks]).outcome).toBe('holds');
    expect(judged(late, [asks, ...made]).outcome).toBe('holds');
    expect(judged(early, [asks, ...made]).outcome).toBe('violated');
    expect(judged(late, [...made, asks, knows('A')]).outcome).toBe('holds');
  });
});
