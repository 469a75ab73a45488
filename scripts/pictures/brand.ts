/** The social card and the icons, in `public/`. */
import type { Browser } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../tools/command.ts';
import { waitForIdle } from './picture.ts';

/** Icon width in pixels, and the fraction that the drawing fills. A mask may crop 20% per side. */
const ICONS: Readonly<Record<string, readonly [across: number, share: number]>> = {
  'public/apple-touch-icon.png': [180, 0.72],
  'public/icon-192.png': [192, 0.84],
  'public/icon-512.png': [512, 0.84],
  'public/icon-maskable-512.png': [512, 0.56],
};

/**
 * The social card shows the top of the gallery, enlarged by 25% because the card is mostly seen as
 * a thumbnail.
 */
const CARD = { width: 960, height: 504, scale: 1.25 } as const;

/** The card is a static image, so hide the buttons and centre the rest. */
const CARD_STYLE = `
  header button, main > :not(:first-child) { display: none !important; }
  main { display: grid; align-content: center; min-height: 400px; padding-block: 0 !important; }
`;

export async function takeCard(browser: Browser, address: string): Promise<void> {
  const { scale, ...viewport } = CARD;
  const page = await browser.newPage({ viewport, deviceScaleFactor: scale, bypassCSP: true });
  await page.goto(address);
  await waitForIdle(page);
  await page.screenshot({ path: join(ROOT, 'public/social-card.png'), style: CARD_STYLE });
}

export async function takeIcons(browser: Browser): Promise<void> {
  const drawing = readFileSync(join(ROOT, 'public/favicon.svg'), 'utf8');
  for (const [icon, [size, fraction]] of Object.entries(ICONS)) {
    const page = await browser.newPage({ viewport: { width: size, height: size } });
    const middle = 'display: grid; place-items: center; margin: 0; height: 100vh';
    await page.setContent(
      `<body style="${middle}; background: #fbfaf7"><div style="width: ${fraction * size}px">` +
        `${drawing}</div></body>`,
    );
    await page.screenshot({ path: join(ROOT, icon) });
    await page.close();
  }
}
