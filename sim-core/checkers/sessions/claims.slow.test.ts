import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { run } from '../../run/run.ts';
import {
  storeReads,
  begins,
  crash,
  ends,
  storeWrites,
  reads,
  writes,
} from '../../testing/events/session.ts';
import { sends } from '../../testing/events/request-events.ts';
import { event, judgeEvents, type EventBuilder } from '../../testing/events/event-builder.ts';
import { createMonitors, type ClaimInfo } from '../claims/claim.ts';
import { sessionGuarantee, sessionGuarantees } from './claims.ts';
import { SESSION_GUARANTEES, type VersionScope, type SessionGuarantee } from './check.ts';

describe('each session guarantee', () => {
  it.each<readonly [SessionGuarantee, readonly EventBuilder[], string, readonly number[]]>([
    [
      'read your writes',
      [...writes('A#1', 'car 2'), ...reads('A#2', 'car 1')],
      'A read version 1 of car after its put had written version 2.',
      [1, 2, 3, 4],
    ],
    [
      'monotonic reads',
      [...reads('B#1', 'car 5'), ...reads('B#2', 'car 3')],
      'B read version 3 of car after it had read version 5.',
      [1, 2, 3, 4],
    ],
    [
      'monotonic writes',
      [...writes('A#1', 'car 3'), ...writes('A#2', 'car 2')],
      "A's put wrote version 2 of car, although its earlier put wrote version 3.",
      [1, 2, 3, 4],
    ],
    [
      'writes follow reads',
      [...reads('A#1', 'car 3'), ...writes('A#2', 'car 2')],
      "A's put wrote version 2 of car after A had read version 3.",
      [1, 2, 3, 4],
    ],
  ])('%s can be violated independently', (guarantee, story, sentence, witness) => {
    expect(findViolated(story)).toEqual([guarantee]);
    const violated = { outcome: 'violated', sentence, witness, premises: 1 };
    expect(judgeEvents(sessionGuarantee(WORDS, guarantee), story)).toMatchObject(violated);
    expect(judgeEvents(sessionGuarantees(WORDS), story)).toMatchObject(violated);
  });

  it('holds if versions never go backwards', () => {
    const story = [
      ...writes('A#1', 'car 1'),
      ...reads('A#2', 'car 1'),
      ...writes('B#1', 'car 2'),
      ...reads('A#3', 'car 2'),
      ...writes('A#4', 'car 3'),
    ];
    expect(findViolated(story)).toEqual([]);
    const verdict = judgeEvents(sessionGuarantees(WORDS), story);
    expect(verdict).toMatchObject({ outcome: 'holds', premises: 5 });
    expect(verdict.sentence).toBe(
      'No client went back to an older version (5 pairs of calls compared).',
    );
  });

  it('holds vacuously if no session accesses a key twice', () => {
    const story = [...writes('A#1', 'car 2'), ...reads('B#1', 'car 1'), ...reads('A#2', 'bus 1')];
    for (const guarantee of SESSION_GUARANTEES) {
      const { premises, sentence } = judgeEvents(sessionGuarantee(WORDS, guarantee), story);
      expect(premises).toBe(0);
      expect(sentence).toMatch(/^No client /);
    }
  });
});

describe('a session', () => {
  it('belongs to one client, so another client may see older versions', () => {
    expect(findViolated([...reads('A#1', 'car 5'), ...reads('B#1', 'car 3')])).toEqual([]);
  });

  it('continues after a call with an unknown outcome', () => {
    const lost = [begins('A#2'), ends('A#2', 'info')];
    const story = [...reads('A#1', 'car 5'), ...lost, ...reads('A#3', 'car 3')];
    expect(findViolated(story)).toEqual(['monotonic reads']);
  });

  it('ends when its node crashes', () => {
    const story = [...reads('A#1', 'car 5'), crash('A'), ...reads('A#2', 'car 3')];
    expect(findViolated(story)).toEqual([]);
    const other = [...reads('A#1', 'car 5'), crash('B'), ...reads('A#2', 'car 3')];
    expect(findViolated(other)).toEqual(['monotonic reads']);
  });

  it('does not order concurrent calls', () => {
    const story = [begins('A#1'), begins('A#2'), storeWrites('A#1', 'car 2'), ends('A#1')];
    expect(findViolated([...story, storeReads('A#2', 'car 1'), ends('A#2')])).toEqual([]);
  });

  it('includes requests outside operations, from the send to the first reply', () => {
    const asks = (request: string, what: string) => [
      sends('A', 'store', request),
      storeReads(request, what),
      event('deliver', { node: 'A', request }),
    ];
    expect(findViolated([...reads('A#1', 'car 5'), ...asks('A#2', 'car 3')])).toEqual([
      'monotonic reads',
    ]);
    expect(findViolated([...asks('A#1', 'car 5'), ...reads('A#2', 'car 3')])).toEqual([
      'monotonic reads',
    ]);
    const [sent = sends('A', 'store', 'A#1'), ...heard] = asks('A#1', 'car 3');
    expect(findViolated([sent, ...reads('A#2', 'car 5'), ...heard])).toEqual([]);
  });

  it('counts the version behind an error reply as read', () => {
    const rejected = [begins('A#1'), storeReads('A#1', 'car 5'), ends('A#1', 'fail')];
    expect(findViolated([...rejected, ...reads('A#2', 'car 3')])).toEqual(['monotonic reads']);
  });

  it('reads nothing through a call without a reply', () => {
    const open = [begins('A#1'), storeReads('A#1', 'car 5'), storeWrites('A#1', 'car 6')];
    expect(findViolated([...open, ends('A#1', 'info'), ...reads('A#2', 'car 3')])).toEqual([]);
    expect(findViolated([...open, ...reads('A#2', 'car 3')])).toEqual([]);
  });

  it('does not count a rejected write, even if it took effect', () => {
    const rejected = [begins('A#1'), storeWrites('A#1', 'car 6'), ends('A#1', 'fail')];
    expect(
      findViolated([...rejected, ...reads('A#2', 'car 3'), ...writes('A#3', 'car 5')]),
    ).toEqual([]);
  });

  it('checks a write that took effect but got no reply', () => {
    const unsure = [begins('A#2'), storeWrites('A#2', 'car 4'), ends('A#2', 'info')];
    expect(findViolated([...reads('A#1', 'car 5'), ...unsure])).toEqual(['writes follow reads']);
  });

  it('must read its write even if that took effect after the reply', () => {
    const early = [begins('A#1', 'put'), ends('A#1'), ...reads('A#2', 'car 1')];
    expect(findViolated([...early, storeWrites('A#1', 'car 2')])).toEqual(['read your writes']);
  });
});

describe('a request that is executed twice', () => {
  const twice = (first: number, second: number) => [
    begins('A#1', 'put'),
    storeWrites('A#1', `car ${first}`),
    ends('A#1'),
    ...writes('A#2', 'car 3'),
    storeWrites('A#1', `car ${second}`),
  ];

  it('violates monotonic writes if it undoes a later write', () => {
    expect(findViolated(twice(2, 4))).toEqual(['monotonic writes']);
    const { sentence, witness } = judgeEvents(sessionGuarantees(WORDS), twice(2, 4));
    expect(sentence).toBe(
      "A's put wrote version 3 of car, although its earlier put wrote version 4.",
    );
    expect(witness).toEqual([2, 3, 4, 6]);
  });

  it('violates no session guarantee if the executions are consecutive', () => {
    expect(findViolated(twice(1, 2))).toEqual([]);
  });

  it('counts as read from its first version on', () => {
    const story = [...writes('A#1', 'car 2', 'car 4'), ...reads('A#2', 'car 2')];
    expect(findViolated(story)).toEqual([]);
    const older = [...writes('A#1', 'car 2', 'car 4'), ...reads('A#2', 'car 1')];
    expect(findViolated(older)).toEqual(['read your writes']);
  });

  it('may have been served from either version', () => {
    const either = reads('A#1', 'car 3', 'car 5');
    expect(findViolated([...either, ...reads('A#2', 'car 4')])).toEqual([]);
    expect(findViolated([...either, ...reads('A#2', 'car 2')])).toEqual(['monotonic reads']);
    const before = reads('A#0', 'car 4');
    expect(findViolated([...before, ...either])).toEqual([]);
    expect(findViolated([...before, ...reads('A#1', 'car 3')])).toEqual(['monotonic reads']);
  });

  it('ignores a read by a copy that arrived after the reply', () => {
    const older = [...reads('A#1', 'car 4'), storeReads('A#1', 'car 1'), ...reads('A#2', 'car 3')];
    expect(findViolated(older)).toEqual(['monotonic reads']);
    const newer = [...reads('A#1', 'car 4'), ...reads('A#2', 'car 3'), storeReads('A#2', 'car 9')];
    expect(findViolated(newer)).toEqual(['monotonic reads']);
  });
});

describe('store-wide versions', () => {
  it('constrain a session by what it saw of any key', () => {
    const story = [...reads('A#1', 'car 5'), ...reads('A#2', 'bus 3')];
    expect(findViolated(story)).toEqual([]);
    expect(findViolated(story, 'the store')).toEqual(['monotonic reads']);
    expect(judgeEvents(sessionGuarantees(WORDS, 'the store'), story).sentence).toBe(
      'A read version 3 of bus after it had read version 5 of car.',
    );
  });

  it('are checked for every key of a multi-key call', () => {
    const story = [...reads('A#1', 'car 5'), ...reads('A#2', 'bus 6', 'cab 4')];
    expect(judgeEvents(sessionGuarantees(WORDS, 'the store'), story).sentence).toBe(
      'A read version 4 of cab after it had read version 5 of car.',
    );
  });
});

/**
 * The examples of Terry et al., section 3, expressed as versions. There are two servers, and one
 * has not received the latest writes.
 */
describe('published examples', () => {
  it('3.1: a deleted message reappears in the mailbox', () => {
    const deletes = [
      begins('user#1', 'delete'),
      storeWrites('user#1', 'message 2'),
      ends('user#1'),
    ];
    const story = [...deletes, ...reads('user#2', 'message 1')];
    expect(findViolated(story)).toEqual(['read your writes']);
    expect(judgeEvents(sessionGuarantees(WORDS), story).sentence).toBe(
      'user read version 1 of message after its delete had written version 2.',
    );
  });

  it('3.1: a new password is unknown to the server where it is first used', () => {
    const story = [...writes('user#1', 'password 2'), ...reads('user#2', 'password 1')];
    expect(findViolated(story)).toEqual(['read your writes']);
  });

  it('3.2: an appointment appears and disappears as the calendar refreshes', () => {
    const story = [
      ...reads('display#1', 'calendar 1'),
      ...writes('colleague#1', 'calendar 2'),
      ...reads('display#2', 'calendar 2'),
      ...reads('display#3', 'calendar 1'),
    ];
    expect(findViolated(story)).toEqual(['monotonic reads']);
  });

  it('3.2: a message’s summary is listed, but the message is missing', () => {
    const story = [...reads('reader#1', 'inbox 7'), ...reads('reader#2', 'message 6')];
    expect(findViolated(story, 'the store')).toEqual(['monotonic reads']);
  });

  it('3.3: a reply on a bulletin board precedes its article', () => {
    const story = [
      ...writes('author#1', 'article 5'),
      ...reads('reader#1', 'article 5'),
      ...writes('reader#2', 'reply 4'),
    ];
    expect(findViolated(story, 'the store')).toEqual(['writes follow reads']);
    expect(findViolated(story, 'each key')).toEqual([]);
  });

  it('3.4: an editor saves a file twice, and the first version replaces the second', () => {
    const story = [...writes('editor#1', 'file 2'), ...writes('editor#2', 'file 1')];
    expect(findViolated(story)).toEqual(['monotonic writes']);
  });
});

describe('store lessons that claim the session guarantees', () => {
  const lessons = SCENARIOS.filter(({ lesson }) => lesson.id.startsWith('store/'));
  const variants = lessons.flatMap((scenario) =>
    scenario.lesson.variants
      .filter(({ expect: expected }) => expected['sessions-are-kept']?.is === 'holds')
      .map(({ id }) => [scenario.lesson.id, id, scenario] as const),
  );

  it.each(variants)('satisfy all four: %s, %s', (id, variant, scenario) => {
    let premises = 0;
    for (let seed = 1; seed <= 20; seed++) {
      const spec = { scenario: id, variant, parameters: {}, seed, interventions: [] };
      const monitors = createMonitors([sessionGuarantees(WORDS)]);
      const { events } = run(scenario, spec, { recorder: { event: monitors.see } });
      const [verdict] = monitors.verdicts({ events, cut: false });
      expect(verdict?.outcome, verdict?.sentence).toBe('holds');
      premises += verdict?.premises ?? 0;
    }
    expect(premises).toBeGreaterThan(0);
  });
});

const WORDS: ClaimInfo = {
  name: 'sees-its-own-past',
  kind: 'always',
  sentence: 'A client sees its own past.',
  source: 'a test',
};

function findViolated(
  story: readonly EventBuilder[],
  scope: VersionScope = 'each key',
): SessionGuarantee[] {
  return SESSION_GUARANTEES.filter((guarantee) => {
    return judgeEvents(sessionGuarantee(WORDS, guarantee, scope), story).outcome === 'violated';
  });
}
