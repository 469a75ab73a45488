/** Histories of the maximum size are read and judged. `npm run bench -- checkers` times them. */
import { describe, expect, it } from 'vitest';
import { JUDGE_LARGE } from '../testing/large-histories.ts';
import { MOST_EVENTS } from './history-file.ts';

describe('a history with as many events as there may be', () => {
  it('of calls of unknown outcome, which exercise nothing', () => {
    expect(JUDGE_LARGE.unknownOutcomes()).toMatchObject({
      outcome: 'holds',
      premises: 0,
    });
  });

  it('of writes that are all open at once, of the same few values: unknown', () => {
    const { outcome, sentence } = JUDGE_LARGE.allOpenAtOnce();
    expect(outcome).toBe('unknown');
    expect(sentence).toContain(' with up to 100000 open at once.');
  });

  it('of writes that may have happened, and a read of what none of them wrote', () => {
    const { outcome, sentence, witness } = JUDGE_LARGE.readOfNothingWritten();
    expect({ outcome, last: witness.at(-1) }).toEqual({
      outcome: 'violated',
      last: MOST_EVENTS - 1,
    });
    expect(sentence).toMatch(/^R read 7; no order of these operations allows it\./);
  });

  it('of one call after the other, and the last one wrong', () => {
    const { outcome, sentence, witness } = JUDGE_LARGE.lastCallWrong();
    expect({ outcome, last: witness.at(-1) }).toEqual({
      outcome: 'violated',
      last: MOST_EVENTS - 1,
    });
    expect(sentence).toMatch(
      /^B read 1.*; no order of these operations allows it\..* it holds 0\.$/,
    );
  });

  it('of clients that come and never go, and as many calls of another', () => {
    const clients = Math.floor(MOST_EVENTS / 3);
    const found = JUDGE_LARGE.clientsThatNeverReturn();
    expect(found).toMatchObject({ outcome: 'holds', premises: 2 * clients });
  });
});
