/** The reference page is generated from the command table. Run this file with -u to rewrite it. */
import { expect, test } from 'vitest';
import { formatSource } from '../../scripts/update/files.ts';
import { writeReference } from './testing/reference.ts';

test('docs/reference/cli.md matches the command table', async () => {
  const page = await formatSource('docs/reference/cli.md', writeReference());
  await expect(page).toMatchFileSnapshot('../../docs/reference/cli.md');
});
