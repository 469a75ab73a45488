/** The version rule: under one package version, no recorded run and no format changes. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../scripts/tools/command.ts';
import { VERSION as HISTORY } from '../sim-core/formats/exchange/history-file.ts';
import { VERSION as RECORDING } from '../sim-core/formats/exchange/recording/recording.ts';
import { packInterventions } from '../sim-core/spec/pack-interventions.ts';
import { RUN_VERSION } from '../sim-core/spec/write-run-file.ts';
import { ANSWERS_VERSION } from '../sim-core/teaching/submission.ts';
import { packText } from '../sim-core/teaching/packed-text.ts';
import { PACK_VERSION } from '../sim-core/teaching/pack.ts';
import { ENGINE_FORMAT } from '../sim-core/base/engine-format.ts';

const RECORD = 'compatibility/testdata/version.txt';
const UPDATE = 'run `npx vitest run compatibility/version -u`';

test('runs and formats change only with a higher package version', async () => {
  const { version } = JSON.parse(read('package.json'));
  const [recorded, ...lines] = read(RECORD).trimEnd().split('\n');
  const now = [...listFormats(), ...listRuns()];
  if (version !== recorded) {
    const order = version.localeCompare(recorded, 'en', { numeric: true });
    expect(order, `The version must not go down from ${recorded}.`).toBe(1);
    const record = `${[version, ...now].join('\n')}\n`;
    await expect(record).toMatchFileSnapshot(join(ROOT, RECORD), `For a new version, ${UPDATE}.`);
    return;
  }
  // New lessons and variants are not in the record, and need no new version.
  const changed = lines.filter((line) => !now.includes(line));
  const advice = `Raise the version, then ${UPDATE}. See docs/reference/compatibility.md.`;
  expect(lines.length).toBeGreaterThan(listFormats().length);
  expect(changed, `These have changed since ${recorded}. ${advice}`).toEqual([]);
});

test('the changelog starts with the package version', () => {
  const { version } = JSON.parse(read('package.json'));
  expect(/^## (.*)/m.exec(read('CHANGELOG.md'))?.[1]).toBe(version);
});

function listFormats(): string[] {
  const formats = {
    engine: ENGINE_FORMAT,
    'edits-in-link': parseInt(packInterventions([])),
    'file-in-link': parseInt(packText('')),
    run: RUN_VERSION,
    history: HISTORY,
    recording: RECORDING,
    pack: PACK_VERSION,
    answers: ANSWERS_VERSION,
  };
  return Object.entries(formats).map(([name, number]) => `format ${name} ${number}`);
}

/** Lists lesson, variant and the hash over 20 seeds. Other tests check these against real runs. */
function listRuns(): string[] {
  return readdirSync(join(ROOT, 'scenarios'), { recursive: true, encoding: 'utf8' })
    .filter((path) => /^[^/\\]+[/\\]fingerprints\.txt$/.test(path))
    .flatMap((path) => read(join('scenarios', path)).split('\n'))
    .filter((line) => /^\w/.test(line))
    .map((line) => line.split(/\s+/).slice(0, 3).join(' '))
    .sort();
}

function read(path: string): string {
  return readFileSync(join(ROOT, path), 'utf8');
}
