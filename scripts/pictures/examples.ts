/** The files of a guide, so that its picture shows the guide's own example. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../tools/command.ts';
import { listCodeBlocks, parseMarkdown } from '../manual/markdown.ts';

/** Returns the texts of a page's named code blocks, by name. */
export function readExamples(page: string): Record<string, string> {
  const blocks = listCodeBlocks(parseMarkdown(readFileSync(join(ROOT, page), 'utf8')));
  return Object.fromEntries(blocks.flatMap(({ name, text }) => (name ? [[name, text]] : [])));
}

/** Calls `work` with a temporary folder that has the page's named code blocks as files. */
export async function withExamples<T>(
  page: string,
  work: (folder: string) => T | Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-guide-'));
  try {
    for (const [name, text] of Object.entries(readExamples(page)))
      writeFileSync(join(folder, name), text);
    return await work(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Runs the command in a folder, and returns the first link that it prints. */
export function findPrintedLink(cwd: string, ...args: readonly string[]): string {
  const { stdout } = spawnSync(process.execPath, [join(ROOT, 'lightcone.js'), ...args], { cwd });
  return /#\/\S+/.exec(String(stdout))?.[0] ?? '';
}
