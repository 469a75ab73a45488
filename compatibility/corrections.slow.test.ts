/** Links to corrected runs: skipped edits, the named causes, and the offered seed. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readPastedLink } from '../app/routes/teach/editor/pasted-link.ts';
import { replayLink } from '../cli/commands/replay.ts';
import type { Terminal } from '../cli/terminal/terminal.ts';
import { SCENARIOS } from '../scenarios/all.ts';
import { SCENARIOS as LIVE } from '../scenarios/live-scenarios.ts';
import { SCENARIOS as MODELS } from '../scenarios/models/scenarios.ts';
import { formatSource } from '../scripts/update/files.ts';
import { writeLink } from '../sim-core/spec/link.ts';
import { readRunFile, writeRunFile } from '../sim-core/spec/run-file.ts';
import { parseLink } from '../sim-core/spec/schema.ts';
import type { Intervention } from '../sim-core/spec/spec.ts';
import { CURRENT_STAMP } from '../sim-core/spec/stamp.ts';
import { writeStepLink } from '../sim-core/teaching/pack.ts';
import { RELEASES } from '../sim-core/lesson/releases.ts';

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal: Terminal = { ink, width: 1000, progress: () => undefined };

const ALL = [...SCENARIOS, ...MODELS, ...LIVE];
const CORRECTIONS = [...new Set(ALL.flatMap(({ family }) => family.corrections))];
const OLD = 'fp=0123456789abcdef&v=2';
const corrected = [...new Set(CORRECTIONS.flatMap(({ lessons }) => lessons))].sort();

describe('the list of corrections', () => {
  test('names only lessons, variants and parameters that exist', () => {
    for (const { lessons, variants = [], above } of CORRECTIONS) {
      const named = lessons.map((id) => ALL.find((one) => one.lesson.id === id).lesson);
      const known = named.flatMap((lesson) => lesson.variants.map((one) => one.id));
      expect(known).toEqual(expect.arrayContaining(variants));
      for (const lesson of named) {
        if (variants.length > 0)
          expect(
            lesson.variants.some(({ id }) => variants.includes(id)),
            lesson.id,
          ).toBe(true);
        if (above) expect(lesson.parameters.map(({ name }) => name)).toContain(above[0]);
      }
    }
  });

  test('gives each lesson the corrections that name it', () => {
    for (const correction of CORRECTIONS) {
      const named = ALL.filter(({ lesson }) => correction.lessons.includes(lesson.id));
      for (const { family } of named) expect(family.corrections).toContain(correction);
    }
  });

  test('has only releases that are older than a new link', () => {
    for (const { after } of CORRECTIONS)
      expect(RELEASES[after].revision, after).toBeLessThan(CURRENT_STAMP.revision);
  });

  test('has every lesson whose released links changed', () => {
    const changed = JSON.parse(read('testdata/links-45537a2.json'))
      .filter(({ was }) => was)
      .map(({ link }) => link.slice(2, link.indexOf('?')));
    expect(changed.length).toBeGreaterThan(0);
    expect(corrected).toEqual(expect.arrayContaining(changed));
  });

  test('is indexed in the documentation, by release and family', async () => {
    const path = 'docs/reference/corrections.md';
    const [lead] = read(`../${path}`).split(/^## /m);
    const releases = Object.keys(RELEASES);
    const page = await formatSource(path, lead + releases.map(formatIndex).join('\n'));
    await expect(page).toMatchFileSnapshot(`../${path}`);
  });
});

describe('a corrected run', () => {
  test('names its correction, and offers the nearest seed that shows the bug', () => {
    const run = '#/raft/forgotten-vote?variant=in-memory&down=3';
    const seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12];
    const failing = seeds.filter((seed) => violated(`${run}&seed=${seed}`).length > 0);
    const passing = seeds.find((seed) => seed > failing[0] && !failing.includes(seed));
    const { exit, correction } = replay(`${run}&seed=${passing}&${OLD}`);
    expect(exit).toBe(1);
    expect(correction).toMatchObject({
      causes: [expect.stringContaining('always crashes after it grants a vote')],
      showsBug: false,
      offer: {
        variant: 'in-memory',
        seed: failing.includes(passing + 1) ? passing + 1 : passing - 1,
      },
    });
    expect(correction.offer.link).toContain('down=3');
    expect(replay(correction.offer.link).same).toBe(true);
    expect(violated(correction.offer.link)).toContain('two-leaders-in-a-term');
  });

  test('that still shows the bug offers nothing', () => {
    const { correction } = replay(`#/raft/forgotten-vote?seed=1&${OLD}`);
    expect(correction).toMatchObject({ showsBug: true, offer: null });
  });

  test('of a fixed variant offers the buggy one, in the text too', () => {
    const link = `#/raft/forgotten-vote?variant=on-the-disk&seed=1&embed&${OLD}`;
    const { out } = replayLink([link], SCENARIOS, terminal);
    expect(out).toMatch(/corrected +This lesson was corrected after release 45537a2/);
    expect(out).toMatch(/This variant avoids the lesson’s bug/);
    expect(out).toMatch(/try +#\/raft\/forgotten-vote\?variant=in-memory&seed=1&.*&embed&/);
  });

  test('is explained even if another variant still gives its old run', () => {
    const { link } = replay('#/store/reply-means-done?variant=evicted&seed=830&sync=20');
    const { correction } = replay(link.replace('evicted', 'no-memory').replace(/v=\d+$/, 'v=2'));
    expect(correction.sentence).toContain('full memory now evicts entries');
  });

  test('is explained if it ends before a broker that lost its parent restarts', () => {
    const crash = { do: 'fault', at: 137_855, fault: { type: 'crash', node: 'rank0' } } as const;
    const link = edited('kvs/slow-handler', 'slices', [crash]);
    const { correction } = replay(`${link}&seed=936&fp=ef4e84594d705528&v=2`);
    expect(correction?.causes).toEqual([
      expect.stringContaining('a broker that loses its parent'),
      expect.stringContaining('now counts as late only if'),
    ]);
  });

  test.each([
    [
      'The fair lock now wakes',
      '#/models/locks-calls?variant=fair&seed=685&fp=b0313df55f888604&v=2',
    ],
    [
      'A client now keeps its broker',
      '#/kvs/out-of-band-trigger?variant=commit-version&x=2.i65WSixRsjI2MjQ101FKyVeyUkpLLM0pUdK' +
        'B0lbVSnn5KalAcUegWEllAYiZXJRYnKFUWxsLAA&seed=4&fp=0e5752515c23e3ef&v=2',
    ],
    [
      'A leader that is added back',
      '#/live/raft?variant=correct&x=2.i65WSixKL1ayilYKNlaK1VFKLFGyMjQAAx2llHwlK6Xk_NzcxLwUJR2l' +
        'vMTcVKBAUWpuflkqiJ-fAuI7KtXq4DbGEJcxiSlgDsQMJ6XaWAA&seed=1&run.until=6000000&fp=a515dab5' +
        '6b998726&v=2',
    ],
  ])('of 0.3.0 differs, and says: %s', (cause, link) => {
    const { same, correction } = replay(link);
    expect(same).toBe(false);
    expect(correction.causes).toContainEqual(expect.stringContaining(cause));
  });

  test('offers a run that does not ask the question again', () => {
    const { correction } = replay(`#/raft/forgotten-vote?variant=on-the-disk&seed=1&ask&${OLD}`);
    expect(correction.offer.link).not.toMatch(/[?&]ask/);
  });

  test('is recognised without a fingerprint by the former default seed', () => {
    const { exit, correction } = replay('#/store/reply-means-done?seed=9');
    expect(exit).toBe(0);
    expect(violated(correction.offer.link)).toContain('acknowledged-write-lost');
  });
});

test.each([
  ['a lesson whose corrections need a fault', `#/store/counter?seed=7&${OLD}`],
  ['a parameter below the corrected range', `#/store/replica-read?pause=60&${OLD}`],
  ['a variant that is newer', `#/store/reply-means-done?variant=evicted&${OLD}`],
  ['another engine', '#/raft/forgotten-vote?seed=1&fp=0123456789abcdef&v=9'],
  ['a link without a fingerprint', '#/raft/forgotten-vote?seed=2'],
])('no correction is blamed for %s', (_, link) => {
  expect(Object.keys(replay(link))).toContain('fingerprint');
  expect(replay(link).correction).toBeUndefined();
});

test('no correction is blamed for an unchanged older link that was edited by hand', () => {
  const link = replay('#/raft/forgotten-vote?seed=7').link.replace(/v=\d+$/, 'v=2');
  for (const edited of [link.replace('seed=7', 'seed=8'), `${link}&down=30`]) {
    const { same, correction } = replay(edited);
    expect({ same, correction }).toEqual({ same: false, correction: undefined });
  }
});

describe('a link’s revision', () => {
  const withStamp = (link, stamp) => link.replace(/&v=\d+$/, `&v=${stamp}`);
  const drop = { do: 'drop', from: 'S5', to: 'S1', type: 'AppendEntries', n: 57, copy: 0 };

  test.each([
    `${edited('raft/figure-8', 'counts-its-own-term', [drop])}&seed=930`,
    '#/classics/vector-clocks?variant=two-entries' +
      '&x=2.i45WSinKL1DSUQowBBFGQCJXScdAxyA2FgA&seed=9075',
  ])('decides whether a corrected claim gets a notice: %s', (run) => {
    const { link } = replay(run);
    expect(replay(link).same).toBe(true);
    expect(replay(link).correction).toBeUndefined();
    expect(replay(withStamp(link, 2)).correction.sentence).toContain('after release 0.2.0');
  });

  test('keeps an older correction from excusing a mismatch', () => {
    const { link } = replay('#/classics/paxos?variant=random-backoff&seed=40');
    const changed = link.replace('seed=40', 'seed=50');
    expect(replay(changed)).toMatchObject({ same: false, exit: 1 });
    expect(replay(changed).correction).toBeUndefined();
    expect(replay(withStamp(changed, 2002)).correction.sentence).toContain('after release 0.2.0');
    expect(replay(withStamp(changed, 999_002)).errors.join()).toContain('a newer Lightcone');
  });

  test('is kept by a run file and by a course step', () => {
    const { link } = replay('#/store/counter');
    const file = writeRunFile(parseLink(link).value, '');
    expect(readRunFile(file).value).toMatchObject(CURRENT_STAMP);
    const { step } = readPastedLink(link).value;
    expect(parseLink(writeStepLink(step)).value).toMatchObject(CURRENT_STAMP);
  });
});

describe('an edit of a released link', () => {
  const fault = (type: 'crash' | 'restart', ms: number): Intervention => {
    return { do: 'fault', at: ms * 1000, fault: { type, node: 'scheduler' } };
  };
  const hurry = (part: string): Intervention => {
    return { do: 'hurry', at: 1000, node: 'rank0', part, timer: 'period', key: '', n: 0 };
  };

  test('is skipped if its part is gone, with a notice that names it', () => {
    const { exit, errors, skipped } = replay(
      edited('kvs/broker-dies', 'leaf', [hurry('heartbeat')]),
    );
    expect(exit).toBe(0);
    expect(skipped).toMatchObject([{ intervention: hurry('heartbeat') }]);
    expect(errors).toEqual([expect.stringMatching(/“rank0’s period fires at 1 ms” .* skipped\.$/)]);
  });

  test('is skipped if it contradicts the corrected script, and the others stay', () => {
    const stale = [fault('crash', 25), fault('restart', 30)];
    const valid = [fault('crash', 1), fault('restart', 2)];
    const result = replay(edited('kvs/replacement-updates', 'appended', [...stale, ...valid]));
    expect(result.skipped.map(({ intervention }) => intervention)).toEqual(stale);
    expect(result.fingerprint).toBe(
      replay(edited('kvs/replacement-updates', 'appended', valid)).fingerprint,
    );
  });

  test('is skipped if it relied on a crash that the lesson no longer scripts', () => {
    const restart = { do: 'fault', at: 90_000, fault: { type: 'restart', node: 'rank3' } } as const;
    expect(replay(edited('kvs/broker-dies', 'interior', [restart])).skipped).toHaveLength(1);
  });

  test.each([
    ['kvs/broker-dies', 'leaf', hurry('hartbeat'), /“hartbeat”.* Did you mean /],
    [
      'kvs/replacement-updates',
      'appended',
      fault('crash', 15),
      /cannot crash at 15 ms: it is down/,
    ],
  ])('is an error if no release accepted it: %s', (lesson, variant, edit, error) => {
    expect(replay(edited(lesson, variant, [edit]))).toEqual({
      exit: 2,
      errors: [expect.stringMatching(error)],
    });
  });
});

/** Each row counts its corrections, so that a new one always changes the page. */
function formatIndex(release: string): string {
  const corrections = CORRECTIONS.filter(({ after }) => after === release);
  const ids = [...new Set(corrections.flatMap(({ lessons }) => lessons))].toSorted();
  const rows = [...new Set(ids.map((id) => id.split('/')[0]))].map((family) => {
    const isOwn = (id: string) => id.startsWith(`${family}/`);
    const count = corrections.filter(({ lessons }) => lessons.some(isOwn)).length;
    const names = ids.filter(isOwn).map((id) => `\`${id.split('/')[1]}\``);
    return `| \`${family}\` | ${count} | ${names.join(', ')} |\n`;
  });
  return `## After ${release}\n\n| Family | Corrections | Lessons |\n|-|-|-|\n${rows.join('')}`;
}

function edited(scenario: string, variant: string, interventions: readonly Intervention[]): string {
  return writeLink({ spec: { scenario, variant, parameters: {}, interventions }, view: {} });
}

function replay(link: string) {
  const { out, errors, exit } = replayLink([link, '--json'], ALL, terminal);
  return { ...JSON.parse(out || '{}'), errors, exit };
}

function violated(link: string): string[] {
  const verdicts = replay(link).verdicts.filter(({ outcome }) => outcome === 'violated');
  return verdicts.map(({ claim }) => claim);
}

function read(path: string): string {
  return readFileSync(new URL(path, import.meta.url), 'utf8');
}
