/** The terminal, the library and the page give the same results for the same requests. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import * as library from '../../lib/index.js';
import { isDue } from '../../sim-core/testing/depth.ts';
import { test } from '../support/fixtures.ts';
import { BRIEF, open } from '../support/page-actions.ts';

/** No seed delays a reply for 300 ms, so only the search finds this bug. */
const source = readFileSync('examples/starter.ts', 'utf8')
  .replace(/const forgets = .*/, 'const forgets = true;')
  .replace("'retry', 30)", "'retry', 300)");

const SUBJECTS = [
  { name: 'a lesson', subject: 'store/counter', variant: 'get-and-update', fails: [] },
  { name: 'a model', subject: 'models/two-phase', variant: 'forgets-a-vote', fails: [] },
  { name: 'a protocol', subject: { source }, variant: 'main', fails: ['applied-at-most-once'] },
];

// Other tests compare the page's checks and searches of a lesson with the terminal's.
const DUE = SUBJECTS.filter(({ name, subject }) => typeof subject !== 'string' || isDue(name));

for (const { name, subject, variant, fails } of DUE) {
  test(`all front ends agree about ${name}`, { tag: '@deep' }, async ({ page }, info) => {
    const isLesson = typeof subject === 'string';
    const { link, scenario } = await library.run(
      isLesson ? { scenario: subject, variant } : subject,
    );
    const argument = isLesson ? subject : link;
    const show = (to: string) =>
      page.evaluate((hash) => window.lightcone.open(hash, { trust: true }), to);
    await open(page, '#/');
    await show(link);

    const rows = runCommand('check', argument, '--seeds', '30');
    expect(rows.filter(({ ok }) => !ok)).toMatchObject(
      fails.map((claim) => ({ claim, violated: 0 })),
    );
    expect(await library.check(subject, { seeds: 30 })).toEqual(rows);
    expect(
      await page.evaluate((id) => window.lightcone.check(id, { seeds: 30 }), scenario),
    ).toEqual(rows);

    const { states, claims } = runCommand('explore', argument, '--variant', variant);
    expect(await library.explore(subject, { variant })).toMatchObject(
      claims.map(({ claim, outcome }) => ({ claim, outcome, states })),
    );

    const shortest = await library.shrink(subject, { variant });
    const file = info.outputPath('mine.ts');
    writeFileSync(file, source);
    const shrunk = runCommand('shrink', ...(isLesson ? [link] : [file, '--variant', variant]));
    expect(shortest).toMatchObject({
      claim: shrunk.claim,
      seed: shrunk.seed,
      steps: shrunk.steps.map(({ sentence }) => sentence),
      isProven: shrunk.shorter.isProven,
    });

    // The page shrinks the open run, and no seed of the protocol fails.
    const failing = isLesson ? link : shortest.link;
    await show(`${failing.replace('#/', '#/explore/')}&${BRIEF}&check.run=states`);
    const checker = page.getByRole('region', { name: 'All states' });
    await expect(checker).toContainText(`${states.toLocaleString('en')} states`);
    const { told } = claims.find(({ claim }) => claim === shortest.claim).run;
    for (const step of told) await expect(checker).toContainText(step);
    await expect(
      page.getByRole('region', { name: 'The shortest run' }).getByRole('listitem'),
    ).toContainText(shortest.steps);
  });
}

// The library does not offer these three jobs, and only the page offers races.
test(
  'the terminal and the page agree about a swarm, a sample and a livelock',
  { tag: '@deep' },
  async ({ page }) => {
    const checker = page.getByRole('region', { name: 'All states' });
    const variant = 'get-and-update';
    const claim = 'update-lost';
    const command = ['explore', 'store/counter', '--variant', variant, '--claim', claim];
    const link = `#/explore/store/counter?${BRIEF}&variant=${variant}&claim=${claim}`;

    const { swarm, claims } = runCommand(...command, '--swarm');
    await open(page, `${link}&check.run=swarm`);
    await expect(
      checker.getByText(`Found by search ${swarm.searches}`, { exact: true }),
    ).toBeVisible();
    for (const step of claims[0].run.told) await expect(checker).toContainText(step);

    const [{ violated, first }] = runCommand(...command, '--seeds', '60').claims;
    await open(page, `${link}&check.run=seeds&check.stop=60`);
    await expect(checker).toContainText(`in ${violated} of 60 seeds`);
    await expect(checker.getByRole('link', { name: `Open seed ${first}` }).first()).toBeVisible();

    // The tests of liveness check the page's lasso in every commit.
    if (!isDue('lasso')) return;
    const duel = 'retries-at-once';
    const lassos = runCommand('explore', 'classics/paxos', '--variant', duel, '--liveness').claims;
    await open(page, `#/explore/classics/paxos?${BRIEF}&variant=${duel}&liveness.run=search`);
    const lasso = page.getByRole('link', { name: 'Open the lasso as a run' });
    const fromPage = await library.run(await lasso.getAttribute('href'));
    expect(fromPage.fingerprint).toBe((await library.run(lassos[0].run.link)).fingerprint);
  },
);

function runCommand(...args: string[]) {
  const command = ['lightcone.js', ...args, '--trust', '--json'];
  const { stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  if (stdout === '') throw new Error(stderr);
  return JSON.parse(stdout);
}
