/** Links with code are a stored format. Under one code format, their runs never change. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unpackCode } from '../sim-core/spec/protocol-code.ts';
import { replayLink, unwrap } from '../sim-core/testing/authoring/user-protocol.ts';

const FOLDER = join(import.meta.dirname, 'testdata/protocols');

test('each stored link keeps its source, fingerprint and verdicts', async () => {
  const results = read('links.txt')
    .trimEnd()
    .split('\n')
    .map((line) => {
      const [file, link] = line.split(' ');
      const { spec, fingerprint, verdicts, notApplied } = replayLink(link);
      expect(unwrap(unpackCode(spec.code))).toBe(read(`${file}.txt`));
      expect(notApplied).toEqual([]);
      const outcomes = verdicts.map(({ claim, outcome }) => `${claim}:${outcome}`);
      const kind = spec.interventions.length > 0 ? 'steps' : `seed=${spec.seed}`;
      return `${[file, spec.variant, kind, fingerprint, ...outcomes].join(' ')}\n`;
    });
  const advice =
    'A change to a released run needs a new code format. See docs/reference/compatibility.md.';
  await expect(results.join('')).toMatchFileSnapshot(join(FOLDER, 'results.txt'), advice);
});

function read(file: string): string {
  return readFileSync(join(FOLDER, file), 'utf8');
}
