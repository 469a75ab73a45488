/**
 * Bundles a program into one script, so that every engine gets the same bytes. The code is compiled
 * as for publishing, not by a TypeScript runner. A comment with its path precedes each module.
 */
import { join } from 'node:path';
import { build } from 'vite';
import { collectShippedFiles } from './licences.ts';
import { ROOT } from '../tools/command.ts';

/** @param root the checkout that has the sources */
export async function bundle(entry: string, format: 'iife' | 'es', root = ROOT): Promise<string> {
  const cluster = await build({
    configFile: false,
    root,
    logLevel: 'error',
    plugins: [collectShippedFiles()],
    define: { 'process.env.NODE_ENV': '"production"' },
    ssr: { noExternal: true },
    build: {
      write: false,
      minify: false,
      target: 'es2023',
      lib: { entry: join(root, entry), formats: [format], name: 'bundle' },
      rolldownOptions: {
        external: /^node:/,
        output: { codeSplitting: false, comments: { legal: true, jsdoc: false } },
      },
    },
  });
  const [first] = [cluster].flat();
  if (!first || !('output' in first)) throw new Error(`The build of ${entry} produced no output.`);
  const [script, ...more] = first.output;
  if (more.length > 0) throw new Error(`The build of ${entry} produced more than one script.`);
  return script.code;
}
