/** Tests the stream claims on handwritten histories. */
import { describe, expect, it } from 'vitest';
import {
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import {
  conflictIsReported,
  mixedContentAccepted,
  mixedContentWouldBeSeen,
  reopenCompletes,
  streamEnds,
} from './stream-claims.ts';
import { believes, calls, commits, ends, notices, reads } from '../testing/history-builders.ts';

/** A request for a chunk of six characters. `token` is the version that its stream opened. */
function readsChunk(request: string, offset: number, token = 1): EventBuilder {
  return calls(request, 'get_stream', 'film', { offset, token, buffer_size: 6 });
}

const opens = [calls('A#1', 'open_stream', 'film'), reads('A#1', 'film', 1), ends('A#1')];
const first = [readsChunk('A#2', 0), reads('A#2', 'film', 1), ends('A#2', 'meet..')];
const otherCut = commits('B#1', 'film=hide..weep..', 2); // 6
const rejected = [readsChunk('A#3', 6), ends('A#3', '!conflict')];

describe('the value that a client assembles', () => {
  const claim = mixedContentAccepted({ film: 'meet..kiss..' });

  it('may be any value that the entry has held', () => {
    const late = [otherCut, believes('A', 'film', 'meet..kiss..')];
    expect(judgeEvents(claim, late)).toMatchObject({ outcome: 'holds', premises: 1 });
    const newer = [otherCut, believes('A', 'film', 'hide..weep..')];
    expect(judgeEvents(claim, newer).outcome).toBe('holds');
  });

  it('must not mix two values', () => {
    expect(judgeEvents(claim, [otherCut, believes('A', 'film', 'meet..weep..')])).toEqual({
      outcome: 'violated',
      sentence: 'A read “meet..weep..” from film, which never held that value.',
      witness: [1],
      premises: 1,
    });
  });

  it('must not be a later value or another entry’s value', () => {
    const early = [believes('A', 'film', 'hide..weep..'), otherCut];
    expect(judgeEvents(claim, early).outcome).toBe('violated');
    expect(judgeEvents(claim, [believes('A', 'book', 'meet..kiss..')]).outcome).toBe('violated');
  });
});

describe('a conflict', () => {
  it('shows that chunks of two versions would have been mixed', () => {
    expect(
      judgeEvents(mixedContentWouldBeSeen(), [...opens, ...first, otherCut, ...rejected]),
    ).toEqual({
      outcome: 'violated',
      sentence: 'A was 6 characters into film when it found that the entry had changed.',
      witness: [6, 8],
      premises: 1,
    });
  });

  it('is harmless before the first chunk', () => {
    const story = [...opens, otherCut, readsChunk('A#2', 0), ends('A#2', '!conflict')];
    expect(judgeEvents(mixedContentWouldBeSeen(), story).outcome).toBe('holds');
  });

  it('must be reported by the next call', () => {
    const reported = [...opens, ...first, otherCut, ...rejected];
    expect(judgeEvents(conflictIsReported(), reported)).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
    const unreported = [readsChunk('A#3', 6), reads('A#3', 'film', 2), ends('A#3', 'weep..')];
    expect(
      judgeEvents(conflictIsReported(), [...opens, ...first, otherCut, ...unreported]),
    ).toMatchObject({
      outcome: 'violated',
      sentence: 'A was streaming version 1 of film and got a chunk of version 2.',
      witness: [9],
    });
  });
});

it('a stream ends when its client has read everything or gets an error', () => {
  const whole = believes('A', 'film', 'meet..kiss..');
  expect(judgeEvents(reopenCompletes(), [...opens, whole])).toMatchObject({ premises: 0 });
  const again = [...opens, calls('A#4', 'open_stream', 'film'), whole];
  expect(judgeEvents(reopenCompletes(), again)).toMatchObject({ outcome: 'holds', premises: 1 });
  const stops = notices('A', 'film', null);
  expect(judgeEvents(reopenCompletes(), [...opens, stops])).toMatchObject({ premises: 0 });
  expect(
    judgeEvents(reopenCompletes(), [...opens, calls('A#4', 'open_stream', 'film'), stops]),
  ).toEqual({
    outcome: 'violated',
    sentence: 'No stream reached its end.',
    witness: [3],
    premises: 1,
  });
  expect(judgeEvents(streamEnds(), [...opens, notices('A', 'film', null)]).outcome).toBe('holds');
  expect(judgeEvents(streamEnds(), opens).outcome).toBe('violated');
});
