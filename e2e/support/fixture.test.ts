/** The `lightcone/playwright` fixture, as documented in docs/reference/playwright.md. */
import { mergeTests } from '@playwright/test';
import { readFileSync } from 'node:fs';
import {
  expect,
  test as lessonTest,
  type LessonFixtures,
} from '../../package/playwright/fixture.ts';
import { plainTest } from './fixtures.ts';

const test = mergeTests(plainTest, lessonTest);

test('the documented test works without a server', async ({ openLesson }) => {
  const body = /async \(\{ openLesson \}\) => \{\n(.*?)\n\}\);/s;
  const [, example = ''] = body.exec(readFileSync('docs/reference/playwright.md', 'utf8')) ?? [];
  expect(example.split('\n')).toHaveLength(2);
  const run = new Function('openLesson', 'expect', `return (async () => { ${example} })();`);
  await (run as (open: LessonFixtures['openLesson'], check: typeof expect) => Promise<void>)(
    openLesson,
    expect,
  );
});

test('openLesson leaves a lesson idle, at its end or at the link’s moment', async ({
  openLesson,
}) => {
  const fingerprints: (string | null)[] = [];
  for (const link of ['store/counter?seed=7', '#/store/counter?seed=8', 'store/counter?seed=7']) {
    const page = await openLesson(link);
    fingerprints.push(await page.locator('body[data-idle]').getAttribute('data-fingerprint'));
    await expect(page.getByRole('button', { name: 'Play again' })).toBeVisible();
    expect(page.url()).not.toContain('selected=');
  }
  const [one, other, again] = fingerprints;
  expect(one).toMatch(/^[0-9a-f]{16}$/);
  expect([other === one, again]).toEqual([false, one]);

  const page = await openLesson('store/counter?seed=8&time=20000');
  expect(page.url()).toContain('time=20000');
});

test('openLesson shows a crowded run alike in a new page and in a used one', async ({
  openLesson,
}) => {
  const first = (await openLesson('raft/figure-8?seed=930')).url();
  expect(first).not.toContain('story.step');
  expect((await openLesson('raft/figure-8?seed=930')).url()).toBe(first);
});

test('openLesson refuses a broken link', async ({ openLesson }) => {
  await expect(openLesson('store/counter?variant=nope')).rejects.toThrow('no variant “nope”');
});

const laxTest = test.extend({ strict: false });

laxTest('without “strict”, openLesson warns and resolves', async ({ openLesson }, info) => {
  const warn = async (link: string) => {
    const before = info.annotations.length;
    await openLesson(link);
    return info.annotations.slice(before).map(({ type, description }) => `${type} ${description}`);
  };
  const drop = 'x=2.i45WSinKL1DSUXIE4uLUorLUIiCjoLSkREnHQMcgNhYA&seed=7';
  for (const [link, problem] of [
    ['store/put-versus-update?varient=both-put&seed=7', '“varient”'],
    ['store/counter?seed=7&fp=0000000000000000&v=2', 'The run differs'],
    ['store/counter?variant=nope', 'no variant “nope”'],
    [`store/put-versus-update?${drop}`, 'putt .* matched nothing'],
  ])
    expect(await warn(link)).toEqual([expect.stringMatching(`^warning .*: .*${problem}`)]);
  expect(await warn('store/counter?seed=7')).toEqual([]);
});

test.describe('a run that a hook opens without its faults', () => {
  test.beforeEach(({ scenario }) => scenario.open('raft/forgotten-vote', { faults: false }));

  test('is shown in the test’s page', async ({ scenario, page }) => {
    await expect(page.locator('body')).toHaveAttribute('data-fingerprint', scenario.fingerprint);
  });
});

const ownPageTest = test.extend({
  page: async ({ context }, provide) => provide(await context.newPage()),
});

ownPageTest('a scenario is shown in a project’s own page', async ({ scenario, page }) => {
  await scenario.open('live/store');
  await expect(page.locator('body')).toHaveAttribute('data-fingerprint', scenario.fingerprint);
});

lessonTest.describe('without a browser', () => {
  lessonTest.use({ show: false });

  lessonTest('a number is refused although it equals the present', async ({ scenario }) => {
    await scenario.open('store/counter', { until: '500us' });
    expect(scenario.nodeState('server', scenario.now).is).toBe('up');
    expect(() => scenario.nodeState('server', 500)).toThrow('no unit');
  });

  lessonTest('a fingerprint excuses no time without a unit', async ({ scenario }, info) => {
    const opening = scenario.open('store/counter', { seed: 7, ends: 900_000 });
    await expect(opening).rejects.toThrow(`write “ends: '900000us'”`);
    await scenario.open('store/counter', { seed: 7, ends: '900000us' });
    expect(scenario.fingerprint).toBe('cea6df37f22efd2a');
    expect(info.annotations).toEqual([]);
  });
});
