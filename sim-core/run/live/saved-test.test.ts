/** The title of a saved test names the verdict that the page shows. */
import { expect, test } from 'vitest';
import { VERDICT_CODES } from '../../checkers/claims/claim.ts';
import { writeSavedTest, type SavedRun } from './saved-test.ts';

const spec = { scenario: 'a/b', variant: 'main', seed: 1, parameters: {}, interventions: [] };
const base = { claim: 'done', kind: 'eventually', sentence: '', witness: [], premises: 1 } as const;

function getTitle(...changes: readonly Partial<SavedRun['verdicts'][number]>[]): string {
  const verdicts = changes.map((change) => ({ ...base, outcome: 'violated' as const, ...change }));
  return /test\('a\/b (.*?)'/.exec(writeSavedTest({ spec, verdicts, fingerprint: '' }))?.[1] ?? '';
}

test.each(VERDICT_CODES)('a violation with the code %s is in the title', (code) => {
  const title = code === 'claim-error' ? 'has an error in done' : 'violates done';
  expect(getTitle({ code })).toBe(title);
});

test('an optional event that is absent does not hide the violation', () => {
  expect(getTitle({ tone: 'absent' })).toBe('violates no claim');
  expect(getTitle({ tone: 'absent' }, { claim: 'safe', tone: 'violated' })).toBe('violates safe');
});

test('an unknown verdict is in the title, unless it is only pending', () => {
  expect(getTitle({ outcome: 'unknown' })).toBe('leaves done undecided');
  expect(getTitle({ outcome: 'unknown', code: 'pending' })).toBe('violates no claim');
});
