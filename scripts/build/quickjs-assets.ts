/** Builds the assets of the QuickJS sandbox, and inlines them into the page and the library. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { minifySync, type Plugin } from 'vite';
import type { QuickJSAssets } from '../../quickjs/load.ts';
import { addShippedFile } from './licences.ts';
import { bundle } from './bundle.ts';

let assets: Promise<QuickJSAssets> | undefined;

/** @public */
export function buildAssets(): Promise<QuickJSAssets> {
  const path = createRequire(import.meta.url).resolve('@jitl/quickjs-wasmfile-release-sync/wasm');
  addShippedFile(path);
  assets ??= bundle('sim-core/authoring/isolated/guest.ts', 'iife').then((guest) => ({
    wasm: readFileSync(path),
    // QuickJS parses this at every start. It keeps its names, because the runtime reads its text.
    guest: minifySync('guest.js', guest, { compress: false, mangle: false }).code,
  }));
  return assets;
}

/** Replaces `quickjs/assets.ts`. The assets are inline, because a sandboxed frame cannot fetch. */
export function inlineQuickJS(): Plugin {
  return {
    name: 'lightcone:quickjs',
    enforce: 'pre',
    load: {
      filter: { id: /\/quickjs\/assets\.ts$/ },
      async handler() {
        const { wasm, guest } = await buildAssets();
        const base64 = Buffer.from(wasm).toString('base64');
        return `let assets;
        export async function loadAssets() {
          return (assets ??= {
            wasm: Uint8Array.from(atob('${base64}'), (one) => one.charCodeAt(0)),
            guest: ${JSON.stringify(guest)},
          });
        }`;
      },
    },
    // Emscripten's own URL for the file is never used, but Vite would emit a second copy for it.
    transform: {
      filter: { id: /\/emscripten-module\./ },
      handler: (code) => code.replace('new URL("emscripten-module.wasm",import.meta.url)', '{}'),
    },
  };
}
