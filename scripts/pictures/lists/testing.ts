/** The pictures of the guides for testing. */
import { join } from 'node:path';
import { runTest } from '../../../programs/test-nodes.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { findPrintedLink, withExamples } from '../examples.ts';
import { findDiagram, openFiles, openLink, type PictureList } from '../picture.ts';

export const TESTING: PictureList = {
  broadcast: {
    window: [1360, 700],
    async show(page) {
      const report = await withExamples('docs/guide/testing-programs.md', (folder) => {
        const bin = join(folder, 'broadcast.mjs');
        return runTest({ bin, workload: 'broadcast', nemesis: ['partition'] });
      });
      assert(report.ok, 'the guide’s program runs');
      await openFiles(page, { 'recording.json': report.value.recording ?? '' });
      await findDiagram(page).waitFor();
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
