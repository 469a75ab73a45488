/** The pictures of the guides for testing. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runTest } from '../../../programs/test-nodes.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { ROOT } from '../../tools/command.ts';
import { findPrintedLink, readExamples, withExamples } from '../examples.ts';
import { findDiagram, openFiles, openLink, type PictureList } from '../picture.ts';

export const TESTING: PictureList = {
  broadcast: {
    window: [1150, 640],
    async show(page) {
      const report = await withExamples('docs/guide/testing-programs.md', (folder) => {
        const bin = join(folder, 'broadcast.mjs');
        return runTest({ bin, workload: 'broadcast', timeLimit: 5, nemesis: ['partition'] });
      });
      assert(report.ok, 'the guide’s program runs');
      await openFiles(page, { 'recording.json': report.value.recording ?? '' });
      return findDiagram(page);
    },
  },
  'failed-test': {
    window: [1100, 580],
    async show(page) {
      const guide = readFileSync(join(ROOT, 'docs/guide/playwright.md'), 'utf8');
      await openLink(page, /#\/live\/\S+/.exec(guide)?.[0] ?? '');
      return page.getByRole('region', { name: 'Timeline' });
    },
  },
  history: {
    window: [1100, 480],
    async show(page) {
      const { 'history.edn': history = '' } = readExamples('docs/guide/importing.md');
      await openFiles(page, { 'history.edn': history });
      return findDiagram(page);
    },
  },
  'double-charge': {
    window: [1500, 660],
    async show(page) {
      const link = await withExamples('docs/guide/xstate.md', (folder) =>
        findPrintedLink(folder, 'run', 'checkout.ts'),
      );
      await openLink(page, link);
      await page.getByRole('button', { name: 'Run this code' }).click();
      await page.locator('body[data-fingerprint]').waitFor();
      return findDiagram(page);
    },
  },
};
