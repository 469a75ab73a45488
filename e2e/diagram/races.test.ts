/** Well-known races. A user inspects each race, switches to its fix and shares both runs. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { chooseVariant } from '../support/header-actions.ts';
import {
  getFingerprint,
  inspector,
  open,
  getShareLink,
  verdict,
  openAsNewUser,
  expectFingerprint,
} from '../support/page-actions.ts';

interface Race {
  readonly lesson: string;
  /** The header's verdict for the first variant. */
  readonly violation: RegExp;
  /** The variant in which the race cannot occur. */
  readonly cure: string;
  readonly fixedVerdict: RegExp;
}

const RACES: readonly Race[] = [
  {
    lesson: 'store/put-versus-update',
    violation: /^Verdict: A silent conflict occurred/,
    cure: 'both put (create if absent)',
    fixedVerdict: /^Verdict: a conflicting call is rejected/,
  },
  {
    lesson: 'kvs/watch-chaining',
    violation: /^Verdict: A watcher missed a state/,
    cure: 'append-only log',
    fixedVerdict: /^Verdict: every (?:exercised )?claim holds/,
  },
  {
    lesson: 'raft/stale-read',
    violation: /^Verdict: A client read a stale value/,
    cure: 'ReadIndex',
    fixedVerdict: /^Verdict: every (?:exercised )?claim holds/,
  },
];

for (const { lesson, violation, cure, fixedVerdict } of RACES) {
  test(`a user inspects the race in ${lesson}, fixes it, and shares both runs`, async ({
    page,
  }) => {
    await open(page, `#/${lesson}?show`);
    await verdict(page, violation).click();
    const why = inspector(page).getByRole('region', { name: 'Why?' });
    await why.getByRole('listitem').first().getByRole('button').click();
    await expect(why).toContainText('1 step back from');
    const race = await shareRun(page);
    await chooseVariant(page, cure);
    await expect(verdict(page, fixedVerdict)).toBeVisible();
    const fixedRun = await shareRun(page);
    expect(fixedRun.fingerprint).not.toBe(race.fingerprint);

    for (const [{ link, fingerprint }, expectedVerdict] of [
      [race, violation],
      [fixedRun, fixedVerdict],
    ] as const) {
      await openAsNewUser(page, link);
      await expectFingerprint(page, fingerprint);
      await expect(verdict(page, expectedVerdict)).toBeVisible();
    }
  });
}

async function shareRun(page: Page) {
  const fingerprint = await getFingerprint(page);
  return { fingerprint, link: await getShareLink(page) };
}
