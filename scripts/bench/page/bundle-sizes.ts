/** Download sizes of a built page, from its manifest. A kilobyte is 1,000 gzipped bytes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Figures } from '../measure/figure.ts';

type Manifest = Readonly<Record<string, Chunk>>;

interface Chunk {
  readonly file: string;
  readonly name?: string;
  readonly isEntry?: boolean;
  readonly imports?: readonly string[];
  readonly assets?: readonly string[];
}

export function measureBundleSizes(outDir: string): Figures {
  const manifest = JSON.parse(
    readFileSync(join(outDir, '.vite/manifest.json'), 'utf8'),
  ) as Manifest;
  const named = (name: string) =>
    Object.keys(manifest).filter((key) => manifest[key]?.name === name);
  const cards = new Set(named('cards').map((key) => manifest[key]?.file ?? ''));
  const kilobytes = (files: Iterable<string>): number => {
    const scripts = [...files].filter((file) => file.endsWith('.js'));
    return scripts.reduce((sum, file) => sum + getGzipSize(join(outDir, file)), 0) / 1000;
  };
  const loadedFor = (route: string) => {
    const keys = new Set([...entries(manifest), ...named('page'), ...named(route)]);
    for (const key of keys) for (const each of manifest[key]?.imports ?? []) keys.add(each);
    const files = new Set([...keys].map((key) => manifest[key]?.file ?? ''));
    return [...files].filter((file) => !cards.has(file));
  };
  return {
    galleryGzipKilobytes: kilobytes(loadedFor('gallery')),
    labGzipKilobytes: kilobytes(loadedFor('lab')),
    cardsGzipKilobytes: kilobytes(cards),
  };
}

function entries(manifest: Manifest): readonly string[] {
  return Object.keys(manifest).filter((key) => manifest[key]?.isEntry);
}

function getGzipSize(path: string): number {
  return gzipSync(readFileSync(path), { level: 9 }).length;
}
