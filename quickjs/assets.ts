/**
 * The assets of the QuickJS sandbox. This version builds them from the sources, in Node. In a
 * build, `inlineQuickJS` (`scripts/build/quickjs-assets.ts`) replaces it with one that contains
 * them.
 */
import type { QuickJSAssets } from './load.ts';

/** The path is a variable, so that the page's types do not include Node's. */
const BUILDER = '../scripts/build/quickjs-assets.ts';

export async function loadAssets(): Promise<QuickJSAssets> {
  const { buildAssets } = await import(/* @vite-ignore */ new URL(BUILDER, import.meta.url).href);
  return buildAssets();
}
