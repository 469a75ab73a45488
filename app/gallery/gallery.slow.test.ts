/** The gallery's words and filters, over the real catalogue. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { CATALOGUE } from '../../scenarios/catalogue.ts';
import { claimAtStake, shareWords, strikes } from '../run/shares.ts';
import { search, suggest } from './search.ts';
import { SYNONYMS } from './synonyms.ts';
import { shelve } from '../session/themes.ts';
import { ALL, isGallery, readGallery, writeGallery } from '../session/wanted.ts';

const RELEASED = readFileSync('compatibility/testdata/links-09a683c.json', 'utf8');

it.each([
  [0.81, '4 runs in 5'],
  [0.5, '1 run in 2'],
  [0.33, '1 run in 3'],
  [0.17, '1 run in 6'],
  [0.1, '1 run in 10'],
  [0.02, '1 run in 50'],
  [0.005, '1 run in 200'],
])('says %f as “%s”', (share, words) => {
  expect(shareWords(share)).toBe(words);
});

describe.each(CATALOGUE)('$id', (lesson) => {
  it('strikes in some variant', () => {
    expect(lesson.variants.some((variant) => claimAtStake(lesson, variant) !== null)).toBe(true);
  });

  it('says of each variant how often', () => {
    for (const variant of lesson.variants) {
      expect(strikes(lesson, variant)).toMatch(/^(no run|every run|\d+ runs? in \d+)$/);
    }
  });

  it('is found by its title, and by each word of it', () => {
    expect(idsFor(lesson.title)[0]).toBe(lesson.id);
    for (const word of lesson.title.split(' ')) expect(idsFor(word)).toContain(lesson.id);
  });
});

it('shows every lesson on one shelf, and none that is not wanted', () => {
  const all = shelve(CATALOGUE, null).flatMap(({ lessons }) => lessons);
  expect(all).toHaveLength(CATALOGUE.length);
  expect(shelve(CATALOGUE, 'no such theme')).toEqual([]);
});

it.each([
  ['split vote', 'raft/election'],
  ['linearizability', 'store/reply-means-done'],
  ['linearisability', 'store/reply-means-done'],
  ['linearizable', 'store/reply-means-done'],
  ['race', 'store/put-versus-update'],
  ['lost update', 'store/counter'],
  ['double spend', 'store/last-seat'],
  ['Stale reads', 'store/replica-read'],
  ['lease', 'locks/lease'],
  ['mutual exclusion', 'store/put-as-lock'],
  ['at-least-once', 'store/lost-reply'],
  ['idempotent', 'store/lost-reply'],
  ['watch', 'kvs/watch-chaining'],
  ['quorum', 'raft/replication'],
  ['replication', 'raft/replication'],
  ['failover', 'kvs/broker-dies'],
  ['network partition', 'store/split-ring'],
  ['split brain', 'store/split-ring'],
  ['What is a deadlock?', 'locks/lock-order'],
  ['raft lock', 'raft/duplicate-command'],
])('finds for “%s” first %s', (words, id) => {
  // Among the released lessons: a new one may well be a better match.
  expect(idsFor(words).find((found) => RELEASED.includes(`#/${found}?`))).toBe(id);
});

it('finds the same while the last word is still typed', () => {
  expect(idsFor('split bra')).toEqual(idsFor('split brain'));
  expect(idsFor('linea')).toEqual(idsFor('linearizable'));
});

it('says by which claim it found a lesson whose card does not say the word', () => {
  const [election] = search(CATALOGUE, { words: 'split vote', theme: null });
  expect(election?.claim?.name).toBe('split-vote');
  expect(search(CATALOGUE, { words: 'counter', theme: null })[0]?.claim).toBeNull();
});

it('says what to try where nothing is found, and all of it finds something', () => {
  const tries = (words: string) => suggest(CATALOGUE, { words, theme: null });
  expect(idsFor('linearisablity')).toEqual([]);
  expect(tries('linearisablity')[0]).toBe('linearisability');
  expect(tries('purple lock')[0]).toBe('lock');
  for (const one of [...tries('no such word'), ...tries('')]) expect(idsFor(one)).not.toEqual([]);
});

it.each(SYNONYMS.flatMap(({ said }) => said))('knows a card that says “%s”', (said) => {
  expect(idsFor(said)).not.toEqual([]);
});

describe('the address of the gallery', () => {
  it.each([
    ['#/', ALL],
    ['', ALL],
    ['#/?theme=consensus', { words: '', theme: 'consensus' }],
    [
      '#/?theme=waiting&find=an+%C2%ABodd%C2%BB+%26+%2B',
      { words: 'an «odd» & +', theme: 'waiting' },
    ],
  ] as const)('%s is read, and written again', (hash, wanted) => {
    expect(isGallery(hash)).toBe(true);
    expect(readGallery(hash)).toEqual([wanted, []]);
    expect(writeGallery(wanted)).toBe(hash || '#/');
  });

  it('leaves out a theme that there is not, and says so', () => {
    const [wanted, notices] = readGallery('#/?theme=nix&find=lock&utm_source=mail');
    expect(wanted).toEqual({ words: 'lock', theme: null });
    expect(notices).toEqual([expect.stringMatching(/^There is no theme “nix”; there are .*\.$/)]);
  });

  it('is no run’s', () => {
    expect(isGallery('#/store/counter?theme=dark')).toBe(false);
    expect(isGallery('#/store')).toBe(false);
  });
});

function idsFor(words: string): readonly string[] {
  return search(CATALOGUE, { words, theme: null }).map(({ lesson }) => lesson.id);
}
