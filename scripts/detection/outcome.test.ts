import { expect, it } from 'vitest';
import { readOutcome } from './outcome.ts';

const CHECK = { args: ['check', 'raft/election'], safetyClaims: ['safe'] };
const EXPLORE = { args: ['explore', 'raft/election'], safetyClaims: ['safe'] };

const ROW = {
  scenario: 'raft/election',
  variant: 'three',
  claim: 'safe',
  expect: 'holds',
  violated: 2,
  ok: false,
  failingSeed: 17,
};

const print = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;

it('counts a violated safety claim, and names the run that shows it', () => {
  expect(readOutcome(CHECK, 1, print([ROW]))).toEqual({
    is: 'violated',
    claim: 'safe',
    replay: ['run', 'raft/election', '--variant', 'three', '--seed', '17'],
  });
  const claims = [{ claim: 'safe', outcome: 'violated' }];
  expect(readOutcome(EXPLORE, 1, print({ claims }))).toMatchObject({
    is: 'violated',
    replay: ['explore', 'raft/election', '--claim', 'safe'],
  });
});

it.each([
  ['a changed rate', CHECK, 1, print([{ ...ROW, expect: 'sometimes', failingSeed: undefined }])],
  ['a lack of progress', CHECK, 1, print([{ ...ROW, claim: 'one-leader' }])],
  [
    'a claim that is no longer exercised',
    CHECK,
    1,
    print([{ ...ROW, violated: 0, failingSeed: undefined }]),
  ],
  [
    'an observation',
    EXPLORE,
    1,
    print({ claims: [{ claim: 'safe', outcome: 'violated', observation: true }] }),
  ],
  ['a crash', CHECK, 70, 'Lightcone had an internal error.'],
  ['a killed command', EXPLORE, null, ''],
])('does not count %s', (_, command, code, output) => {
  expect(readOutcome(command, code, output).is).toBe('other failure');
});
