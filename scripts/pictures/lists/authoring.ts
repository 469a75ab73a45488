/** The pictures of the guides for writing protocols, lessons and assignments. */
import type { Page } from '@playwright/test';
import { packCode } from '../../../sim-core/spec/protocol-code.ts';
import { readExamples } from '../examples.ts';
import { findDiagram, openLink, waitForIdle, type PictureList } from '../picture.ts';

export const AUTHORING: PictureList = {
  'tutorial-bug': {
    window: [1360, 640],
    async show(page) {
      await openLink(page, '#/playground?tutorial=6');
      await page.locator('body[data-fingerprint]').waitFor();
      await press(page, 'Close the tutorial');
      return findDiagram(page);
    },
  },
  'own-lesson': {
    window: [1040, 620],
    show: (page) => preview(page, 'writing-lessons', 'deposit.ts'),
  },
  'own-assignment': {
    window: [1100, 720],
    async show(page) {
      await preview(page, 'writing-assignments', 'bank.ts');
      await press(page, 'Grade');
    },
  },
};

/** Opens a guide's file as its students see it. */
async function preview(page: Page, guide: string, name: string): Promise<void> {
  const source = readExamples(`docs/guide/${guide}.md`)[name] ?? '';
  await openLink(page, `#/playground/protocol?code=${packCode(source)}`);
  await press(page, 'Run this code');
  await press(page, 'Preview as a student');
}

async function press(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name, exact: true }).click();
  await waitForIdle(page);
}
