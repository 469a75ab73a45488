/**
 * The platform in `guest/` as the text of a script, whose value is a function from `Host` to
 * `Guest`. This version bundles the sources. In a build, `scripts/build/library.ts` replaces it
 * with one that contains the text.
 */
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

let script: Promise<string> | undefined;

export function loadPlatformScript(): Promise<string> {
  script ??= build({
    absWorkingDir: fileURLToPath(new URL('.', import.meta.url)),
    entryPoints: ['guest/main.ts'],
    bundle: true,
    write: false,
    format: 'iife',
    globalName: 'guest',
    target: 'es2023',
    tsconfigRaw: {},
    // `readable-stream` gets the simulated modules, as a program does.
    external: ['abort-controller', 'buffer', 'events', 'process', 'string_decoder'],
    banner: {
      js: `(function (HOST) { "use strict";
        const require = (name) => guest.require(name.replace("/", ""));`,
    },
    footer: { js: 'return guest; })' },
  }).then(({ outputFiles }) => outputFiles.map(({ text }) => text).join(''));
  return script;
}
