/** Claims about broker crashes and announcements, on hand-written runs. */
import { describe, expect, it } from 'vitest';
import {
  caused,
  crashes,
  sends,
  reports,
} from '../../../../sim-core/testing/events/request-events.ts';
import {
  event,
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import {
  earlyBirdNeverKnows,
  everybodyKnows,
  itIsAnnounced,
  lateJoinerNeverKnows,
  notifiedWithoutValue,
} from './maintenance-claims.ts';
import { allIsWritten, committedWithoutAck, othersAreCutOff } from './outage-claims.ts';

function commits(node: string, value: string): EventBuilder {
  const data = { process: 0, key: node, args: { value } };
  return event('begin', { node, type: 'commit', request: `${node}#1`, data });
}

function ends(node: string, error = ''): EventBuilder {
  const outcome =
    error === '' ? { why: 'ok', data: { value: null } } : { why: 'info', data: { error } };
  return event('end', { node, request: `${node}#1`, ...outcome });
}

function committed(key: string, value: string): EventBuilder {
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
    const verdict = judgeEvents(cutOff('rank1'), below);
    expect(verdict).toMatchObject({ outcome: 'violated', witness: [0, 2] });
    expect(judgeEvents(cutOff('rank2'), [crashes('rank2'), ...below]).outcome).toBe('holds');
    expect(judgeEvents(cutOff('rank1', 'B'), below).outcome).toBe('holds');
  });

  it('is not blamed for a broken connection or another broker’s crash', () => {
    const clientLinkBreaks = [crashes('rank1'), loses('A', 'rank3')];
    const brokerLinkBreaks = [loses('rank3', 'rank1'), exits('rank3'), loses('A', 'rank3', 1)];
    const ownBrokerCrashes = [crashes('rank1'), crashes('rank3'), loses('A', 'rank3', 1)];
    // Descendants exit first.
    const above = [crashes('rank0'), exits('rank3'), loses('A', 'rank3', 1), exits('rank1')];
    for (const events of [clientLinkBreaks, brokerLinkBreaks, ownBrokerCrashes, above]) {
      expect(judgeEvents(cutOff('rank1'), events).outcome).toBe('holds');
    }
    expect(judgeEvents(cutOff('rank0'), above).outcome).toBe('violated');
  });

  it('counts the other clients’ calls that complete afterwards', () => {
    const completed = [crashes('rank2'), commits('A', 'x'), ends('A')];
    expect(judgeEvents(cutOff('rank2'), completed)).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
    expect(judgeEvents(cutOff('rank2'), [crashes('rank2'), ...lost.slice(1)]).premises).toBe(0);
    expect(judgeEvents(cutOff('rank2'), completed.slice(1)).premises).toBe(0);
  });

  it('misleads a client whose write was committed anyway', () => {
    const done = [commits('A', 'x'), committed('A', 'x'), ends('A', 'EHOSTUNREACH')];
    expect(judgeEvents(committedWithoutAck(), done)).toMatchObject({
      outcome: 'violated',
      witness: [0, 1],
    });
    expect(judgeEvents(committedWithoutAck(), lost).outcome).toBe('holds');
    expect(judgeEvents(committedWithoutAck(), [...done.slice(0, 2), ends('A')]).outcome).toBe(
      'holds',
    );
  });

  it('must not prevent the final writes', () => {
    expect(judgeEvents(allIsWritten({ A: 'x' }), [committed('A', 'x')]).outcome).toBe('holds');
    expect(judgeEvents(allIsWritten({ A: 'y' }), [committed('A', 'x')]).outcome).toBe('violated');
  });
});

describe('an announcement', () => {
  const knows = (node: string) => reports(node, { fact: 'believes', about: 'it', value: 'x' });
  const adopts = reports('rank1', { fact: 'adopted', store: 'primary', version: 1 });
  const announced = [commits('operator', 'x'), ends('operator')];

  it('must be acknowledged and reach every recipient', () => {
    expect(judgeEvents(itIsAnnounced(), announced).outcome).toBe('holds');
    expect(judgeEvents(itIsAnnounced(), announced.slice(0, 1)).outcome).toBe('violated');
    expect(judgeEvents(everybodyKnows(['A', 'B']), [knows('A'), knows('B')]).outcome).toBe('holds');
    expect(judgeEvents(everybodyKnows(['A', 'B']), [knows('A')]).sentence).toContain('B never');
  });

  it('is flagged if its value has to be fetched', () => {
    expect(judgeEvents(notifiedWithoutValue(), [adopts, knows('rank1')]).outcome).toBe('violated');
    expect(judgeEvents(notifiedWithoutValue(), [knows('rank1')]).outcome).toBe('holds');
  });

  it('distinguishes late and early clients that miss it', () => {
    const asks = sends('A', 'rank1', 'A#1');
    const late = lateJoinerNeverKnows(['A']);
    const early = earlyBirdNeverKnows(['A']);
    expect(judgeEvents(late, [...announced, asks]).outcome).toBe('violated');
    expect(judgeEvents(early, [...announced, asks]).outcome).toBe('holds');
    expect(judgeEvents(late, [asks, ...announced]).outcome).toBe('holds');
    expect(judgeEvents(early, [asks, ...announced]).outcome).toBe('violated');
    expect(judgeEvents(late, [...announced, asks, knows('A')]).outcome).toBe('holds');
  });
});
