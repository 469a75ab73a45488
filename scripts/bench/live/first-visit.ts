/**
 * First visit benchmark: the download and the time to the first picture, with an empty cache. Each
 * live system alternates with a lesson of its family, so that both meet the same machine.
 */
import type { Browser } from '@playwright/test';
import { ROOT } from '../../tools/command.ts';
import { withBuiltPage, type BuiltPage } from '../measure/built-page.ts';
import { median, type Figures } from '../measure/figure.ts';
import { LESSON_PICTURE, markFirstPicture } from '../page/page-load.ts';
import { pickCases, pickSize } from '../measure/workload.ts';
import { measureDownloads, type Downloads } from './downloads.ts';

const LESSONS = pickCases([
  'raft/election',
  'store/put-versus-update',
  'kvs/watch-chaining',
  'rpc/executed-twice',
  'ring/resize',
]);
const VISITS = pickSize(7, 1);
const LIVE_PICTURE = '[aria-label="Timeline"] canvas';

interface Visit extends Downloads {
  readonly milliseconds: number;
}

export function benchFirstVisits(browser: Browser): Promise<Figures> {
  return withBuiltPage(ROOT, async (built) => {
    const figures: Record<string, number> = {};
    for (const id of LESSONS) {
      const [system] = id.split('/');
      const pairs: Record<'live' | 'lesson', Visit>[] = [];
      for (let n = 0; n < VISITS; n++) {
        const lesson = await visit(browser, built, `#/${id}?seed=1`, LESSON_PICTURE);
        pairs.push({ lesson, live: await visit(browser, built, `#/live/${system}`, LIVE_PICTURE) });
      }
      const samples = {
        files: pairs.map(({ live }) => live.files),
        gzipKilobytes: pairs.map(({ live }) => live.gzipKilobytes),
        pictureMilliseconds: pairs.map(({ live }) => live.milliseconds),
        ofLesson: pairs.map(({ live, lesson }) => live.milliseconds / lesson.milliseconds),
      };
      for (const [name, values] of Object.entries(samples))
        figures[`live.firstVisit.${system}.${name}`] = median(values);
    }
    return figures;
  });
}

async function visit(
  browser: Browser,
  { home, outDir }: BuiltPage,
  link: string,
  picture: string,
): Promise<Visit> {
  const context = await browser.newContext({ reducedMotion: 'reduce', serviceWorkers: 'block' });
  try {
    await context.addInitScript(markFirstPicture, picture);
    const page = await context.newPage();
    const downloads = await measureDownloads(page, new URL(link, home).href, outDir);
    const mark = await page.waitForFunction(
      () => performance.getEntriesByName('picture')[0]?.startTime,
    );
    return { ...downloads, milliseconds: Number(await mark.jsonValue()) };
  } finally {
    await context.close();
  }
}
