/**
 * A temporary build of the `lightcone` command from the working tree. A mutant's edits are applied
 * while the sources are read, so no source file changes.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, normalizePath, type Plugin } from 'vite';
import { ROOT, runCommand, type CommandResult } from '../tools/command.ts';
import library from '../build/library.ts';
import { applyEdit, type Edit } from '../mutants/list.ts';
import { inlineQuickJS } from '../build/quickjs-assets.ts';
import { linkPackages, withTemporaryFolder } from '../tools/source-copy.ts';
import { readOutcome, type Outcome } from './outcome.ts';
import type { SuiteCommand } from './suite.ts';

export interface Product {
  run(args: readonly string[]): Promise<CommandResult>;
  /** Runs a command of the suite on one core. */
  test(command: SuiteCommand): Promise<Outcome>;
}

/** Ends a command that a mutant has sent into an endless loop. That is not a catch. */
const LIMIT_SECONDS = 1200;

/** Builds the command, passes it to `work`, and removes it again. */
export function withProduct<Result>(
  edits: readonly Edit[],
  work: (product: Product) => Promise<Result>,
): Promise<Result> {
  return withTemporaryFolder(async (folder) => {
    await buildInto(folder, edits);
    const run: Product['run'] = (args) =>
      runCommand({
        program: process.execPath,
        args: [join(folder, 'lib/command.js'), ...args],
        limitSeconds: LIMIT_SECONDS,
      });
    const test: Product['test'] = async (command) => {
      const cores = command.args[0] === 'check' ? ['--cores', '1'] : [];
      const { code, output } = await run([...command.args, ...cores, '--json']);
      return readOutcome(command, code, output);
    };
    return work({ run, test });
  });
}

async function buildInto(folder: string, edits: readonly Edit[]): Promise<void> {
  linkPackages(folder);
  writeFileSync(join(folder, 'package.json'), readFileSync(join(ROOT, 'package.json')));
  await build({
    configFile: false,
    root: ROOT,
    publicDir: false,
    logLevel: 'error',
    plugins: [edits.length > 0 && plantEdits(edits), inlineQuickJS()],
    build: { ...library.build, outDir: join(folder, 'lib') },
  });
}

/** Throws if an edit does not match, or if its file is not part of the command. */
function plantEdits(edits: readonly Edit[]): Plugin {
  const sources = new Map<string, string>();
  for (const edit of edits) {
    const path = normalizePath(join(ROOT, edit.file));
    sources.set(path, applyEdit(sources.get(path) ?? readFileSync(path, 'utf8'), edit));
  }
  const unused = new Set(sources.keys());
  return {
    name: 'lightcone:mutant',
    enforce: 'pre',
    load: {
      filter: { id: edits.map(({ file }) => `**/${file}`) },
      handler(id) {
        unused.delete(id);
        return sources.get(id) ?? null;
      },
    },
    generateBundle() {
      if (unused.size > 0) throw new Error(`The command does not use ${[...unused].join(', ')}.`);
    },
  };
}
