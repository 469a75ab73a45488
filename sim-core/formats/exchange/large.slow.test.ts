/** Reading and checking histories of the maximum size. `npm run bench -- checkers` times them. */
import { describe, expect, it } from 'vitest';
import { isDue } from '../../testing/depth.ts';
import { JUDGE_LARGE } from '../../testing/histories/large-histories.ts';
import { MAX_EVENTS } from './history-file.ts';

describe('a history with the maximum number of events', () => {
  it('is violated if the last of its sequential calls is wrong', () => {
    const { outcome, sentence, witness } = JUDGE_LARGE.lastCallWrong();
    expect({ outcome, last: witness.at(-1) }).toEqual({
      outcome: 'violated',
      last: MAX_EVENTS - 1,
    });
    expect(sentence).toMatch(/^B read 1, but the register holds 0 in every valid order/);
  });

  // The remaining histories are the checker's worst cases.
  if (!isDue('large histories')) return;

  it('is not exercised if all outcomes are unknown', () => {
    expect(JUDGE_LARGE.unknownOutcomes()).toMatchObject({
      outcome: 'holds',
      premises: 0,
    });
  });

  it('is unknown if all writes are concurrent and share a few values', () => {
    const { outcome, sentence } = JUDGE_LARGE.allOpenAtOnce();
    expect(outcome).toBe('unknown');
    expect(sentence).toContain(' with up to 100000 open at once.');
  });

  it('is violated by a read of a value that no unfinished write wrote', () => {
    const { outcome, sentence, witness } = JUDGE_LARGE.readOfNothingWritten();
    expect({ outcome, last: witness.at(-1) }).toEqual({
      outcome: 'violated',
      last: MAX_EVENTS - 1,
    });
    expect(sentence).toMatch(/^R read 7; no order of these operations allows it\./);
  });

  it('holds with many unfinished calls and as many by one other client', () => {
    const clients = Math.floor(MAX_EVENTS / 3);
    const found = JUDGE_LARGE.clientsThatNeverReturn();
    expect(found).toMatchObject({ outcome: 'holds', premises: 2 * clients });
  });
});
