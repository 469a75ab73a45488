/** The benchmark rejects bad arguments before it measures anything. */
import { expect, test } from 'vitest';
import { runCommand, tool } from './command.ts';

const USAGE =
  'Usage: npm run bench -- [kernel|checkers|explore|page|imports|legibility]... [--json] ' +
  '[--against commit] [--speed-ups] [--tiny]';

test.each([
  ['kernal', 'Unknown section "kernal".'],
  ['--jsno', 'Unknown option --jsno. Did you mean --json or --against?'],
])('%s is an error', async (typo, problem) => {
  expect(await runCommand(tool('tsx', 'scripts/bench.ts', 'checkers', typo))).toMatchObject({
    code: 2,
    output: `${problem} ${USAGE}\n`,
  });
});
