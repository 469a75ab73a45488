/** `npm run test:engines` works, on one small family. It uses WebKit only if it is installed. */
import { expect, test } from 'vitest';
import { runNpmScript } from './testing/npm-script.ts';

test('Node, Chromium and Firefox agree with the stored fingerprints', async () => {
  const { code, output } = await runNpmScript('test:engines', 'locks');
  expect(code, output).toBe(0);
  expect(output).toMatch(/^[1-9]\d* runs are bit-identical in Node, Chromium, Firefox/m);
  expect(output).toContain('They match the stored fingerprints.');
  expect(output).not.toMatch(/^(Node|Chromium|Firefox) reports no source lines/m);
});
