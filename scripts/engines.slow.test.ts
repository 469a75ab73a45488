/** `npm run test:engines` works, on one family and one task. It uses WebKit if it is installed. */
import { expect, test } from 'vitest';
import { runNpmScript } from './testing/npm-script.ts';

test('Node, Chromium and Firefox match the stored fingerprints, and the page works', async () => {
  const { code, output } = await runNpmScript('test:engines', 'locks', 'page/sketch');
  expect(code, output).toBe(0);
  expect(output).toMatch(/^[1-9]\d* runs are bit-identical in Node, Chromium, Firefox/m);
  expect(output).toContain('They match the stored fingerprints.');
  expect(output).toContain('✓ page/sketch in Firefox');
  expect(output).not.toMatch(/^(Node|Chromium|Firefox) reports no source lines/m);
});
