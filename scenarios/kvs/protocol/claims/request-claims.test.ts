/** Claims about requests and responses through the KVS, on hand-written runs. */
import { describe, expect, it } from 'vitest';
import { begins, ends } from '../../../../sim-core/testing/events/request-events.ts';
import {
  event,
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { eachRequestWritten, requestForgotten, servedTwice } from './request-claims.ts';

const requests = [{ client: 'A', response: 'A.response' }];

/** The request is committed and acknowledged. */
const written = [begins('A', 'A#1', 'commit'), commits('A.request', 'A#1'), ends('A', 'A#1')];

const response = commits('A.response', 'clerk#1');

function commits(key: string, request: string): EventBuilder {
  const data = { store: 'primary', key, version: 1, value: 'yes' };
  return event('fact', { node: 'rank0', type: 'committed', request, data });
}

describe('a request in the KVS', () => {
  it('is forgotten if it is never served, whether or not it was acknowledged', () => {
    const forgotten = requestForgotten(requests);
    expect(judgeEvents(forgotten, written)).toMatchObject({ outcome: 'violated', witness: [1] });
    expect(judgeEvents(forgotten, written.slice(0, 2)).outcome).toBe('violated');
    expect(judgeEvents(forgotten, [...written, response])).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
  });

  it('is not forgotten before it is written or while it may still be served', () => {
    const forgotten = requestForgotten(requests);
    expect(judgeEvents(forgotten, written.slice(0, 1))).toMatchObject({
      outcome: 'holds',
      premises: 0,
    });
    expect(judgeEvents(forgotten, written, true).outcome).toBe('unknown');
    expect(judgeEvents(eachRequestWritten(requests), written.slice(0, 2)).outcome).toBe('violated');
  });

  it('may be served once, but not twice', () => {
    const twice = servedTwice(requests);
    expect(judgeEvents(twice, [...written, response]).outcome).toBe('holds');
    expect(judgeEvents(twice, [...written, response, response])).toMatchObject({
      outcome: 'violated',
      witness: [3, 4],
    });
  });
});
