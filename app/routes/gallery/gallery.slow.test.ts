/** Gallery labels, search and filters, tested on the real catalogue. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { CATALOGUE } from '../../../scenarios/catalogue.ts';
import {
  findMainClaim,
  formatRateAsFraction,
  describeRaceRate,
} from '../../model/run/race-rates.ts';
import { search, suggest } from './search.ts';
import { SUBJECTS, SYNONYMS } from './synonyms.ts';
import { groupByTheme } from '../../session/themes.ts';
import {
  NO_FILTER,
  isGallery,
  narrowLessons,
  readGallery,
  writeGallery,
} from '../../session/gallery-filter.ts';

const RELEASED = readFileSync('compatibility/testdata/links-09a683c.json', 'utf8');
const RELEASED_QUESTIONS: Readonly<Record<string, { readonly title: string }>> = JSON.parse(
  readFileSync('compatibility/testdata/questions-09a683c.json', 'utf8'),
);

it.each([
  [0.81, '4 runs in 5'],
  [0.5, '1 run in 2'],
  [0.33, '1 run in 3'],
  [0.17, '1 run in 6'],
  [0.1, '1 run in 10'],
  [0.02, '1 run in 50'],
  [0.005, '1 run in 200'],
])('formats %f as “%s”', (rate, words) => {
  expect(formatRateAsFraction(rate)).toBe(words);
});

describe.each(CATALOGUE)('$id', (lesson) => {
  it('has a variant in which the problem occurs', () => {
    expect(lesson.variants.some((variant) => findMainClaim(lesson, variant) !== null)).toBe(true);
  });

  it('states a rate for each variant', () => {
    for (const variant of lesson.variants) {
      expect(describeRaceRate(lesson, variant)).toMatch(/^(no run|every run|\d+ runs? in \d+)$/);
    }
  });

  it('is found by its concept', () => {
    expect(idsFor(lesson.concept ?? '')).toContain(lesson.id);
  });

  it('is found by its title and by each word of the title', () => {
    expect(idsFor(lesson.title)[0]).toBe(lesson.id);
    for (const word of lesson.title.split(' ')) expect(idsFor(word)).toContain(lesson.id);
  });
});

it('lists every lesson once, and none for an unknown theme', () => {
  const all = groupByTheme(CATALOGUE).flatMap(({ lessons }) => lessons);
  expect(all).toHaveLength(CATALOGUE.length);
  expect(narrowLessons(CATALOGUE, { ...NO_FILTER, theme: 'no such theme' })).toEqual([]);
});

it('narrows by system and by theme together', () => {
  const lessons = narrowLessons(CATALOGUE, { words: '', theme: 'exactly-once', system: 'raft' });
  expect(lessons.map(({ id }) => id)).toEqual(['raft/jobs']);
});

it('finds every released lesson by its title at 09a683c', () => {
  const missed = Object.entries(RELEASED_QUESTIONS).filter(
    ([id, { title }]) => !idsFor(title).includes(id),
  );
  expect(missed.map(([id, { title }]) => `${id}: ${title}`)).toEqual([]);
});

it('ranks a concept above another name, and that above the setting', () => {
  const base = CATALOGUE[0]!;
  const lessons = [
    { ...base, id: 'a/setting', setting: 'A zebra crosses.' },
    { ...base, id: 'a/name', alsoCalled: ['zebra crossing'] },
    { ...base, id: 'a/concept', concept: 'Zebra crossing' },
  ];
  const ids = search(lessons, 'zebra').found.map(({ lesson }) => lesson.id);
  expect(ids).toEqual(['a/concept', 'a/name', 'a/setting']);
});

describe('a well-known subject', () => {
  const released = CATALOGUE.filter(({ id }) => id in RELEASED_QUESTIONS);

  it.each([
    ['paxos', 'Single-decree Paxos'],
    ['gossip', 'Gossip protocols'],
    ['vector clock', 'Vector clocks'],
    ['CRDTs', 'CRDT'],
    ['2pc', 'Two-phase commit'],
  ])('“%s” has only related lessons, until a lesson has the concept “%s”', (query, concept) => {
    expect(search(released, query).found).toEqual([]);
    expect(search(released, query).related).not.toEqual([]);
    const lesson = { ...released[0]!, id: 'new/lesson', concept };
    expect(search([...released, lesson], query)).toEqual({
      found: [{ lesson, claim: null }],
      related: [],
    });
  });

  it.each(SUBJECTS.flatMap(({ related }) => related))(
    'has lessons for the related phrase “%s”',
    (phrase) => {
      expect(idsFor(phrase)).not.toEqual([]);
    },
  );
});

it.each([
  ['split vote', 'raft/election'],
  ['linearizability', 'store/shared-value'],
  ['linearisability', 'store/shared-value'],
  ['linearizable', 'store/shared-value'],
  ['race', 'store/put-versus-update'],
  ['lost update', 'store/counter'],
  ['double spend', 'store/last-seat'],
  ['Stale reads', 'kvs/stale-follower'],
  ['lease', 'locks/lease'],
  ['mutual exclusion', 'store/put-as-lock'],
  ['at-least-once', 'raft/duplicate-command'],
  ['idempotent', 'rpc/executed-twice'],
  ['watch', 'kvs/watch-chaining'],
  ['quorum', 'proxy/sixty-percent'],
  ['majority', 'raft/replication'],
  ['replication', 'store/one-copy'],
  ['failover', 'kvs/broker-dies'],
  ['network partition', 'raft/partial-partition'],
  ['split brain', 'store/split-ring'],
  ['What is a deadlock?', 'locks/lock-order'],
  ['fencing', 'locks/lease'],
  ['ABA', 'store/aba'],
  ['raft lock', 'raft/duplicate-command'],
])('ranks first for “%s”: %s', (words, id) => {
  // Only released lessons count, because a new lesson may be a better match.
  expect(idsFor(words).find((found) => RELEASED.includes(`#/${found}?`))).toBe(id);
});

it('finds the same lessons while the last word is incomplete', () => {
  expect(idsFor('split bra')).toEqual(idsFor('split brain'));
  // The prefix also matches “linearizability”, which can change the ranking.
  expect(idsFor('linea').toSorted()).toEqual(idsFor('linearizable').toSorted());
});

it('reports the matching claim if the card itself does not match', () => {
  const [election] = search(CATALOGUE, 'several servers candidates').found;
  expect(election?.claim?.name).toBe('split-vote');
  expect(search(CATALOGUE, 'counter').found[0]?.claim).toBeNull();
});

it('suggests queries that have results when nothing matches', () => {
  const tries = (words: string) => suggest(CATALOGUE, words);
  expect(idsFor('linearisablity')).toEqual([]);
  expect(tries('linearisablity')[0]).toBe('linearisability');
  expect(tries('purple lock')[0]).toBe('lock');
  for (const suggestion of [...tries('no such word'), ...tries('')])
    expect(idsFor(suggestion)).not.toEqual([]);
});

it.each(SYNONYMS.flatMap(({ phrases }) => phrases))(
  'has a lesson that matches the synonym “%s”',
  (phrase) => {
    expect(idsFor(phrase)).not.toEqual([]);
  },
);

describe('the gallery URL', () => {
  it.each([
    ['#/', NO_FILTER],
    ['', NO_FILTER],
    ['#/?theme=consensus', { ...NO_FILTER, theme: 'consensus' }],
    ['#/?system=raft', { ...NO_FILTER, system: 'raft' }],
    [
      '#/?theme=waiting&find=an+%C2%ABodd%C2%BB+%26+%2B',
      { words: 'an «odd» & +', theme: 'waiting', system: null },
    ],
  ] as const)('%s round-trips', (hash, wanted) => {
    expect(isGallery(hash)).toBe(true);
    expect(readGallery(hash)).toEqual([wanted, []]);
    expect(writeGallery(wanted)).toBe(hash || '#/');
  });

  it('ignores an unknown theme and shows a notice', () => {
    const [wanted, notices] = readGallery('#/?theme=nix&find=lock&utm_source=mail');
    expect(wanted).toEqual({ ...NO_FILTER, words: 'lock' });
    expect(notices).toEqual([expect.stringMatching(/^Unknown theme “nix”\. The themes are .*\.$/)]);
  });

  it('ignores an unknown system and shows a notice', () => {
    expect(readGallery('#/?system=nix')).toEqual([
      NO_FILTER,
      [expect.stringMatching(/^Unknown system “nix”\. The systems are .*raft/)],
    ]);
  });

  it('is distinguished from a run’s URL', () => {
    expect(isGallery('#/store/counter?theme=dark')).toBe(false);
    expect(isGallery('#/store')).toBe(false);
  });
});

function idsFor(words: string): readonly string[] {
  return search(CATALOGUE, words).found.map(({ lesson }) => lesson.id);
}
