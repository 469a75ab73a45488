/** The pictures of the guides for teachers. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { ROOT } from '../../tools/command.ts';
import { openFiles, openLink, type PictureList } from '../picture.ts';

const CLASS = join(ROOT, 'examples/class');

export const TEACHING: PictureList = {
  'home-page': { window: [1000, 560], show: (page) => openLink(page, '#/') },
  course: {
    window: [760, 685],
    async show(page) {
      const { solutions: _, ...studentsCopy } = readCourse();
      await openCourse(page, studentsCopy);
      await page.getByRole('radio', { name: 'put' }).check();
      await page.getByLabel(/^Your name/).fill('Ada');
    },
  },
  'graded-class': {
    window: [760, 520],
    async show(page) {
      await openCourse(page, readCourse());
      await page.getByRole('link', { name: 'Grade a class' }).click();
      await page.getByLabel('Class folder').setInputFiles(join(CLASS, 'submissions'));
      await page.getByRole('button', { name: 'Ben' }).click();
      return page.getByRole('table');
    },
  },
  embed: { window: [720, 420], show: (page) => openLink(page, '#/store/counter?seed=7&embed') },
  'rejected-put': {
    window: [760, 420],
    show: (page) => openLink(page, '#/store/put-versus-update?variant=both-put&seed=1&embed'),
  },
};

function readCourse(): Record<string, unknown> {
  return JSON.parse(readFileSync(join(CLASS, 'races-solutions.json'), 'utf8'));
}

async function openCourse(page: Page, course: object): Promise<void> {
  await openFiles(page, { 'races.json': JSON.stringify(course) });
  await page.getByRole('heading', { name: 'Races', level: 1 }).waitFor();
}
