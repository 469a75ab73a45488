/** A link of each live cluster keeps its run. `testdata/live-links.txt` has the results. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { SCENARIOS } from '../scenarios/live-scenarios.ts';
import { unwrap } from '../scenarios/shared/live/testing/play.ts';
import { prepareRun } from '../sim-core/run/prepare.ts';
import { runCluster } from '../sim-core/run/run.ts';
import { parseLink } from '../sim-core/spec/schema.ts';

const FILE = fileURLToPath(new URL('testdata/live-links.txt', import.meta.url));

function replay(link: string): string {
  const { cluster, spec } = unwrap(prepareRun(SCENARIOS, unwrap(parseLink(link)).spec));
  const { fingerprint, verdicts, notApplied } = runCluster(cluster, spec);
  expect(notApplied).toEqual([]);
  const failures = verdicts
    .filter(({ outcome }) => outcome !== 'holds')
    .map(({ claim, outcome, code }) => `  ${claim}: ${code ?? outcome}\n`);
  return `${link}\n  ${fingerprint}\n${failures.join('')}`;
}

test('a released live link has the same fingerprint and verdicts', async () => {
  const links = readFileSync(FILE, 'utf8').match(/^#.*/gm) ?? [];
  for (const { lesson } of SCENARIOS) expect(links.join()).toContain(`#/${lesson.id}?`);
  await expect(links.map(replay).join('')).toMatchFileSnapshot(FILE);
});
