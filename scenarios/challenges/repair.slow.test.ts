/** Tests of the repair challenges. Only the switch settings that fix the bug are accepted. */
import { describe, expect, it } from 'vitest';
import { loadAllChallenges } from './load.ts';

const challenges = await loadAllChallenges();

function gradeSwitches(id, switches) {
  return challenges.find(({ card }) => card.id === id).grade({ challenge: id, switches }).value;
}

/** Number of failing runs out of 200, by option. */
const FAILING_RUNS = {
  'refused-and-now': { same: 61, update: 61, expects: 61, writes: 61, both: 0, again: 0 },
  'ready-when-you-are': {
    'trigger-only': 75,
    slower: 8,
    'commit-version': 74,
    'version-afterwards': 0,
    'in-band': 0,
  },
  'one-behind': { relaxed: 148, longer: 56, correlated: 147, lingering: 147, fresh: 0 },
  'one-more-thread': { nothing: 127, thread: 123, later: 200, first: 0 },
};

describe.each(Object.entries(FAILING_RUNS))('%s', (name, options) => {
  const id = `repair/${name}`;

  it('has an expectation for each of its options', () => {
    const { play } = challenges.find(({ card }) => card.id === id).card;
    expect(play.switches[0].options.map((option) => option.id)).toEqual(Object.keys(options));
  });

  it.each(Object.entries(options))('%s fails in %i of 200 runs', (does, wrong) => {
    const { solved, points, sentence, hint, shownBy } = gradeSwitches(id, { does });
    expect(parseFailingRuns(sentence)).toBe(wrong);
    expect(solved).toBe(wrong === 0);
    expect(points).toBe(wrong === 0 ? 5 : 0);
    expect([hint === null, shownBy === null]).toEqual([solved, solved]);
  });
});

/**
 * The three counts are for a lock that never expires, expires after 50 ms and expires after 500 ms.
 */
const LOCKS = [
  ['remove', 'put again', [126, 127, 76]],
  ['remove', 'look', [86, 113, 17]],
  ['remove_if', 'put again', [111, 111, 61]],
  ['remove_if', 'look', [69, 94, 0]],
];

describe('three-switches', () => {
  const cases = LOCKS.flatMap(([release, onSilence, runs]) =>
    ['never', 'soon', 'late'].map((expires, n) => [expires, release, onSilence, runs[n]]),
  );

  it.each(cases)(
    'expires %s, %s, %s: fails in %i of 200 runs',
    (expires, release, onSilence, wrong) => {
      const { solved, sentence } = gradeSwitches('repair/three-switches', {
        expires,
        release,
        onSilence,
      });
      expect(parseFailingRuns(sentence)).toBe(wrong);
      expect(solved).toBe(wrong === 0);
    },
  );
});

function parseFailingRuns(sentence) {
  const [, wrong = '0'] = /^(?:All )?(\d+) (?:of 200 )?runs failed\./.exec(sentence) ?? [];
  return Number(wrong);
}
