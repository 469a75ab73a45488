import { describe, expect, it } from 'vitest';
import type { Fact } from '../../kernel/parts/facts.ts';
import { judgeEvents } from '../../testing/events/event-builder.ts';
import {
  bookmark,
  commits,
  toFactEvents,
  sees,
  watches,
} from '../../testing/events/watch-stream.ts';
import type { ClaimInfo } from '../claims/claim.ts';
import { WATCH_GUARANTEES, type WatchGuarantee } from './violation.ts';
import { watchGuarantee } from './claims.ts';

/** Events 0 to 5: the store history that the tests use. Version 4 changes two keys at once. */
const STORE: readonly Fact[] = [
  commits('2 car=sedan'),
  commits('3 car=roadster'),
  commits('4 car=coupe'),
  commits('4 bus=van'),
  commits('5 car='),
  commits('6 cab=taxi'),
];

describe('each guarantee can be violated independently', () => {
  it.each<readonly [WatchGuarantee, readonly Fact[], string, readonly number[]]>([
    [
      'ordered',
      [watches('car', 2), sees('3 car=roadster'), sees('2 car=sedan')],
      'W received version 2 of car after version 3 of car.',
      [7, 8],
    ],
    [
      'unique',
      [watches('car', 2), sees('3 car=roadster'), sees('3 car=roadster', { response: 9 })],
      'W received version 3 of car twice.',
      [7, 8],
    ],
    [
      'reliable',
      [watches('car', 1), sees('2 car=sedan'), sees('4 car=coupe'), sees('5 car=')],
      'W never received version 3 of car, although it received version 4 of car.',
      [1, 8],
    ],
    [
      'reliable',
      [watches('car', 1), sees('2 car=sedan'), sees('5 car=')],
      'W never received version 3 of car and 1 more, although it received version 5 of car.',
      [1, 8],
    ],
    [
      'reliable',
      [watches('car', 1), sees('2 car=limousine')],
      'W was notified that version 2 of car holds limousine, but in store it holds sedan.',
      [0, 7],
    ],
    [
      'reliable',
      [watches('car', 5), sees('7 car=ghost')],
      'W was notified that version 7 of car holds ghost, but store has no such version.',
      [7],
    ],
    [
      'atomic',
      [watches('*', 3), sees('4 bus=van'), sees('4 car=coupe', { response: 5 })],
      'W received version 4 in two responses, bus in one and car in another.',
      [7, 8],
    ],
    [
      'resumable',
      [watches('car', 3), sees('3 car=roadster'), sees('4 car=coupe')],
      'W watched for changes after version 3, but first received version 3 of car.',
      [1, 6, 7],
    ],
    [
      'bookmarkable',
      [watches('car', 1), bookmark(2), sees('2 car=sedan')],
      'W received a bookmark for version 2 without having received version 2 of car.',
      [0, 7],
    ],
    [
      'filter',
      [watches('car', 4), sees('5 car='), sees('6 cab=taxi')],
      'W received version 6 of cab, but was watching car.',
      [6, 8],
    ],
    [
      'filter',
      [watches('ca*', 4, { without: 'removals' }), sees('5 car='), sees('6 cab=taxi')],
      'W received the removal in version 5 of car, but was watching keys that begin with ca, ' +
        'without removals.',
      [6, 7],
    ],
    ['filter', [sees('6 cab=taxi')], 'W received version 6 of cab, but had no watch.', [6]],
    [
      'previous value',
      [watches('car', 2), sees('3 car=roadster', { previous: null })],
      'W was notified that car held nothing before version 3, but it held sedan.',
      [0, 1, 7],
    ],
    [
      'is create',
      [watches('car', 2), sees('3 car=roadster', { creates: true })],
      'W was notified that version 3 created car, but it did not.',
      [0, 1, 7],
    ],
    [
      'is create',
      [watches('ca*', 5), sees('6 cab=taxi', { creates: false, previous: null })],
      'W was notified that version 6 did not create cab, but it did.',
      [5, 7],
    ],
  ])('%s', (guarantee, facts, sentence, witness) => {
    expect(findViolated(facts)).toEqual([guarantee]);
    const verdict = judgeEvents(
      watchGuarantee(WORDS, guarantee),
      toFactEvents([...STORE, ...facts]),
    );
    expect(verdict).toMatchObject({ outcome: 'violated', sentence, witness });
  });
});

describe('several guarantees are violated by', () => {
  it('a gap where a watch resumes', () => {
    const facts = [watches('car', 1), sees('2 car=sedan'), watches('car', 2), sees('4 car=coupe')];
    expect(findViolated(facts)).toEqual(['reliable', 'resumable']);
  });

  it('a gap before a bookmark', () => {
    const facts = [watches('car', 1), sees('2 car=sedan'), sees('4 car=coupe'), bookmark(4)];
    expect(findViolated(facts)).toEqual(['reliable', 'bookmarkable']);
  });

  it('a gap that only a bookmark reveals', () => {
    const facts = [watches('car', 1), sees('2 car=sedan'), bookmark(3)];
    expect(findViolated(facts)).toEqual(['reliable', 'bookmarkable']);
    const verdict = judgeEvents(
      watchGuarantee(WORDS, 'reliable'),
      toFactEvents([...STORE, ...facts]),
    );
    expect(verdict.sentence).toBe(
      'W never received version 3 of car, although it received a bookmark for version 3.',
    );
  });

  it('half a transaction', () => {
    expect(findViolated([watches('*', 3), sees('4 car=coupe')])).toEqual(['reliable', 'atomic']);
    expect(findViolated([watches('*', 3), sees('4 bus=van')])).toEqual(['reliable', 'atomic']);
  });

  it('two changes in the wrong order, at the start', () => {
    const facts = [watches('car', 1), sees('3 car=roadster'), sees('2 car=sedan')];
    expect(findViolated(facts)).toEqual(['ordered', 'resumable']);
  });

  it('a change that a bookmark had already covered', () => {
    const facts = [watches('car', 1), sees('2 car=sedan'), bookmark(2), sees('2 car=sedan')];
    expect(findViolated(facts)).toEqual(['unique', 'bookmarkable']);
  });

  it('a change that a bookmark had covered, even after a lower bookmark', () => {
    const changes = [sees('2 car=sedan'), sees('3 car=roadster')];
    const facts = [watches('car', 1), ...changes, bookmark(3), bookmark(2), ...changes.slice(1)];
    expect(findViolated(facts)).toEqual(['unique', 'bookmarkable']);
  });
});

describe('no guarantee is violated by', () => {
  it.each<readonly [string, readonly Fact[]]>([
    ['changes that are still in flight at the end', [watches('car', 1), sees('2 car=sedan')]],
    ['a watch that received nothing', [watches('car', 1)]],
    [
      'a client that resumes from an earlier version and receives changes again',
      [
        watches('car', 1),
        sees('2 car=sedan'),
        sees('3 car=roadster'),
        bookmark(3),
        watches('car', 1),
        sees('2 car=sedan'),
      ],
    ],
    [
      'a client that skips to new changes because its position was compacted',
      [watches('car', 1), sees('2 car=sedan'), watches('car', 4), sees('5 car=')],
    ],
    ['a bookmark for a version that does not match the watch', [watches('car', 5), bookmark(6)]],
    [
      'a late bookmark',
      [watches('car', 1), sees('2 car=sedan'), sees('3 car=roadster'), bookmark(2)],
    ],
    [
      'a transaction in any order of its keys',
      [watches('*', 3), sees('4 bus=van'), sees('4 car=coupe')],
    ],
    ['only the matching part of a transaction', [watches('car', 3), sees('4 car=coupe')]],
    [
      'several versions in one response',
      [
        watches('car', 1),
        sees('2 car=sedan', { response: 7 }),
        sees('3 car=roadster', { response: 7 }),
      ],
    ],
    [
      'a removal of an absent key, which creates nothing',
      [commits('7 dog='), watches('dog', 6), sees('7 dog=', { previous: null, creates: false })],
    ],
    [
      'puts without the excluded removal between them',
      [
        commits('7 car=wagon'),
        watches('car', 3, { without: 'removals' }),
        sees('4 car=coupe'),
        sees('7 car=wagon', { previous: null, creates: true }),
      ],
    ],
  ])('%s', (_, facts) => {
    expect(findViolated(facts)).toEqual([]);
  });

  it('two watchers, of which one is slower', () => {
    const other = { watcher: 'V' };
    const facts = [
      watches('car', 1),
      watches('car', 1, other),
      sees('2 car=sedan'),
      sees('3 car=roadster'),
      sees('2 car=sedan', other),
    ];
    expect(findViolated(facts)).toEqual([]);
  });

  it('two stores with independent version numbers', () => {
    const other = { ...commits('2 car=truck'), store: 'other' };
    const facts = [other, { ...watches('car', 1), store: 'other' }, sees('2 car=truck')];
    expect(findViolated(facts)).toEqual([]);
  });
});

describe('published cases', () => {
  /**
   * etcd issue 15220, "Requested watcher progress notifications are not synchronised with stream".
   * The response to a progress request bypassed the event stream and overtook the events.
   */
  it('a progress notification overtakes the events that it covers', () => {
    const facts = [watches('car', 1), sees('2 car=sedan'), bookmark(3), sees('3 car=roadster')];
    expect(findViolated(facts)).toEqual(['bookmarkable']);
    expect(getVerdict(facts, 'bookmarkable').witness).toEqual([1, 8]);
  });

  /**
   * From the same issue: a notification that lags behind the previous event is odd but not false.
   */
  it('a progress notification has a lower revision than the event before it', () => {
    const facts = [watches('car', 2), sees('3 car=roadster'), bookmark(2), sees('4 car=coupe')];
    expect(findViolated(facts)).toEqual([]);
  });

  /**
   * etcd issues 18089, "Watch dropping an event when compacting on delete", and 19179, "Missing
   * delete event on watch opened on same revision as compaction request". Compaction removed the
   * tombstone at its own revision before a watch had received it.
   */
  it('a watch opened at the compaction revision misses the removal there', () => {
    const facts = [commits('7 car=wagon'), watches('car', 4), sees('7 car=wagon')];
    expect(findViolated(facts)).toEqual(['reliable', 'resumable']);
    const { sentence } = getVerdict(facts, 'resumable');
    expect(sentence).toBe(
      'W watched for changes after version 4, but first received version 7 of car instead of ' +
        'version 5 of car.',
    );
  });

  it('a member restarts, and the client resumes elsewhere from too late a revision', () => {
    const facts = [
      watches('car', 1),
      sees('2 car=sedan'),
      watches('car', 2),
      sees('4 car=coupe'),
      sees('5 car='),
    ];
    expect(findViolated(facts)).toEqual(['reliable', 'resumable']);
    expect(getVerdict(facts, 'reliable').sentence).toBe(
      'W never received version 3 of car, although it received version 4 of car.',
    );
  });

  /**
   * flux-core issue 158: two commits to one key are merged into one new root. A watcher sees only
   * the second. This violates no guarantee, because no version ever held the first.
   */
  it('two commits are merged into one version, and a watcher sees only the second', () => {
    const facts = [commits('7 state=A'), commits('7 state=B'), watches('state', 6)];
    expect(findViolated([...facts, sees('7 state=B', { previous: null, creates: true })])).toEqual(
      [],
    );
    expect(findViolated([...facts, sees('7 state=A')])).toEqual(['reliable']);
  });

  /**
   * flux-core issue 1838: a client's commit is acknowledged, and its watch then starts at the root
   * of another cache, which lags behind.
   */
  it('a watch is opened with a root that lags behind', () => {
    const facts = [watches('car', 4), sees('3 car=roadster'), sees('4 car=coupe'), sees('5 car=')];
    expect(findViolated(facts)).toEqual(['resumable']);
    expect(getVerdict(facts, 'resumable')).toMatchObject({
      sentence: 'W watched for changes after version 4, but first received version 3 of car.',
      witness: [1, 6, 7],
    });
  });
});

describe('a claim about watches', () => {
  it('counts the events that it checked, and is vacuous without any', () => {
    const quiet = { outcome: 'holds', premises: 0 };
    const nothing = 'No watcher received an event that this applies to.';
    for (const guarantee of WATCH_GUARANTEES) {
      expect(getVerdict([], guarantee)).toMatchObject({ ...quiet, sentence: nothing });
    }
    const facts = [watches('car', 1), sees('2 car=sedan'), sees('3 car=roadster'), bookmark(3)];
    expect(getVerdict(facts, 'unique')).toMatchObject({
      outcome: 'holds',
      premises: 2,
      sentence: '2 watch events, none of them twice.',
    });
    expect(getVerdict(facts, 'bookmarkable').premises).toBe(1);
    expect(getVerdict(facts, 'resumable').premises).toBe(1);
    expect(getVerdict(facts, 'previous value').premises).toBe(0);
    expect(getVerdict(facts, 'reliable').premises).toBe(3);
  });

  it('names the first version that a resumed watch missed', () => {
    const facts = [watches('car', 1), sees('3 car=roadster'), sees('2 car=sedan')];
    expect(findViolated(facts)).toEqual(['ordered', 'resumable']);
    expect(getVerdict(facts, 'resumable')).toMatchObject({
      sentence:
        'W watched for changes after version 1, but first received version 3 of car instead ' +
        'of version 2 of car.',
      witness: [0, 1, 6, 7],
    });
  });

  it('accepts a commit that is reported after the watch event', () => {
    const facts = [watches('dog', 7), sees('8 dog=rex'), commits('8 dog=rex')];
    expect(findViolated(facts)).toEqual([]);
  });
});

const WORDS: ClaimInfo = {
  name: 'watch-is-faithful',
  kind: 'always',
  sentence: 'Watchers receive every change.',
  source: 'a test',
};

/** Returns the guarantees that these facts violate. */
function findViolated(facts: readonly Fact[]): WatchGuarantee[] {
  return WATCH_GUARANTEES.filter((name) => getVerdict(facts, name).outcome === 'violated');
}

function getVerdict(facts: readonly Fact[], guarantee: WatchGuarantee) {
  return judgeEvents(watchGuarantee(WORDS, guarantee), toFactEvents([...STORE, ...facts]));
}
