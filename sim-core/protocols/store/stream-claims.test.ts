/** Tests the stream claims on handwritten histories. */
import { describe, expect, it } from 'vitest';
import { judged, type Said } from '../../testing/told.ts';
import {
  conflictIsReported,
  mixedContentAccepted,
  mixedContentWouldBeSeen,
  reopenCompletes,
  streamEnds,
} from './stream-claims.ts';
import { believes, calls, commits, ends, notices, reads } from './testing/told.ts';

/** A request for a chunk of six characters. `token` is the version that its stream opened. */
function asks(request: string, offset: number, token = 1): Said {
  return calls(request, 'get_stream', 'film', { offset, token, buffer_size: 6 });
}

const opens = [calls('A#1', 'open_stream', 'film'), reads('A#1', 'film', 1), ends('A#1')];
const first = [asks('A#2', 0), reads('A#2', 'film', 1), ends('A#2', 'meet..')];
const otherCut = commits('B#1', 'film=hide..weep..', 2); // 6
const refused = [asks('A#3', 6), ends('A#3', '!conflict')];

describe('the value that a client assembles', () => {
  const claim = mixedContentAccepted({ film: 'meet..kiss..' });

  it('may be any value that the entry has held', () => {
    const late = [otherCut, believes('A', 'film', 'meet..kiss..')];
    expect(judged(claim, late)).toMatchObject({ outcome: 'holds', premises: 1 });
    const newer = [otherCut, believes('A', 'film', 'hide..weep..')];
    expect(judged(claim, newer).outcome).toBe('holds');
  });

  it('must not mix two values', () => {
    expect(judged(claim, [otherCut, believes('A', 'film', 'meet..weep..')])).toEqual({
      outcome: 'violated',
      sentence: 'A read “meet..weep..” from film, which never held that value.',
      witness: [1],
      premises: 1,
    });
  });

  it('must not be a later value or another entry’s value', () => {
    const early = [believes('A', 'film', 'hide..weep..'), otherCut];
    expect(judged(claim, early).outcome).toBe('violated');
    expect(judged(claim, [believes('A', 'book', 'meet..kiss..')]).outcome).toBe('violated');
  });
});

describe('a conflict', () => {
  it('shows that chunks of two versions would have been mixed', () => {
    expect(judged(mixedContentWouldBeSeen(), [...opens, ...first, otherCut, ...refused])).toEqual({
      outcome: 'violated',
      sentence:
        'A had read 6 characters of film when it changed, so the rest is from another version.',
      witness: [6, 8],
      premises: 1,
    });
  });

  it('is harmless before the first chunk', () => {
    const story = [...opens, otherCut, asks('A#2', 0), ends('A#2', '!conflict')];
    expect(judged(mixedContentWouldBeSeen(), story).outcome).toBe('holds');
  });

  it('must be reported by the next call', () => {
    const told = [...opens, ...first, otherCut, ...refused];
    expect(judged(conflictIsReported(), told)).toMatchObject({ outcome: 'holds', premises: 1 });
    const untold = [asks('A#3', 6), reads('A#3', 'film', 2), ends('A#3', 'weep..')];
    expect(judged(conflictIsReported(), [...opens, ...first, otherCut, ...untold])).toMatchObject({
      outcome: 'violated',
      sentence: 'A was streaming version 1 of film and got a chunk of version 2.',
      witness: [9],
    });
  });
});

it('a stream ends when its client has read everything or gets an error', () => {
  const whole = believes('A', 'film', 'meet..kiss..');
  expect(judged(reopenCompletes(), [...opens, whole])).toMatchObject({ premises: 0 });
  const again = [...opens, calls('A#4', 'open_stream', 'film'), whole];
  expect(judged(reopenCompletes(), again)).toMatchObject({ outcome: 'holds', premises: 1 });
  const stops = notices('A', 'film', null);
  expect(judged(reopenCompletes(), [...opens, stops])).toMatchObject({ premises: 0 });
  expect(judged(reopenCompletes(), [...opens, calls('A#4', 'open_stream', 'film'), stops])).toEqual(
    { outcome: 'violated', sentence: 'No stream reached its end.', witness: [3], premises: 1 },
  );
  expect(judged(streamEnds(), [...opens, notices('A', 'film', null)]).outcome).toBe('holds');
  expect(judged(streamEnds(), opens).outcome).toBe('violated');
});
