/** Claims about lagging ranks, on hand-written runs. */
import { describe, expect, it } from 'vitest';
import { begins, ends } from '../../../../sim-core/testing/events/request-events.ts';
import {
  event,
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { actedBeforeTheData, readOlderThanAcknowledged } from './follower-claims.ts';

function commits(key: string, version: number): EventBuilder {
  const data = { store: 'primary', key, version, value: 'new' };
  return event('fact', { node: 'rank0', type: 'committed', request: 'A#1', data });
}

function reads(version: number): EventBuilder {
  const data = { key: 'config', version };
  return event('fact', { node: 'rank2', type: 'read', request: 'B#1', data });
}

const written = [begins('A', 'A#1', 'commit', 'config'), commits('config', 1), ends('A', 'A#1')];
const looksUp = (version: number) => [
  begins('B', 'B#1', 'lookup', 'config'),
  reads(version),
  ends('B', 'B#1'),
];

describe.each([readOlderThanAcknowledged(), actedBeforeTheData()])('$name', (claim) => {
  it('is violated by a later lookup that reads an older version', () => {
    const verdict = judgeEvents(claim, [...written, ...looksUp(0)]);
    expect(verdict).toMatchObject({ outcome: 'violated', premises: 1, witness: [1, 2, 3, 4] });
  });

  it('holds for reads of that version or a later one', () => {
    for (const version of [1, 2]) {
      const verdict = judgeEvents(claim, [...written, ...looksUp(version)]);
      expect(verdict).toMatchObject({ outcome: 'holds', premises: 1 });
    }
  });

  it('ignores a lookup that started before the ack, and other keys', () => {
    const [begun = begins('B', 'B#1', 'lookup', 'config'), ...rest] = looksUp(0);
    const early = judgeEvents(claim, [begun, ...written, ...rest]);
    expect(early).toMatchObject({ outcome: 'holds', premises: 0 });
    const other = [
      begins('A', 'A#1', 'commit', 'config'),
      commits('other', 1),
      ends('A', 'A#1'),
      ...looksUp(0),
    ];
    expect(judgeEvents(claim, other)).toMatchObject({ outcome: 'holds', premises: 0 });
  });

  it('ignores a commit that failed or has an unknown outcome', () => {
    for (const why of ['fail', 'info'] as const) {
      const events = [...written.slice(0, 2), ends('A', 'A#1', why), ...looksUp(0)];
      expect(judgeEvents(claim, events)).toMatchObject({ outcome: 'holds', premises: 0 });
    }
  });
});
