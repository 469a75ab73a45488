/**
 * Executes the commands in the README and the docs verbatim, and compares the output that they
 * quote. They run in a copy of the repository's layout, with the files that the page's blocks name.
 * `sh` and `console` blocks run; `bash` marks commands that a test cannot run.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { cpSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { listPages } from '../scripts/manual/contents.ts';
import { listTutorialSteps } from '../scripts/manual/examples.ts';
import { listCodeBlocks, parseMarkdown } from '../scripts/manual/markdown.ts';

/** Commands that this test skips, and why. */
const SKIPPED: Readonly<Record<string, string>> = {
  'npm ci && npm start': 'e2e/site/hosting.test.ts runs it',
  'npm ci && npm test': 'it runs the test suite itself',
};

/** Commands whose documented verdict is unknown. */
const EXIT_WITH_2 = ['node lightcone judge merged.edn'];

/** Commands that are documented to exit with 1. All others exit with 0. */
const EXIT_WITH_1 = [
  'node lightcone diff "#/store/counter?seed=7" "#/store/counter?seed=8"',
  'node lightcone explore store/last-seat',
  'node lightcone explore raft/forgotten-vote',
  'node lightcone explore classics/paxos --variant retries-at-once --liveness',
  // The example in docs/reference/history-format.md is not linearizable.
  'node lightcone judge history.json',
  'some-other-program | node lightcone judge -',
  'node lightcone judge history.edn',
  'node lightcone judge skew.edn',
  'node lightcone judge lost.edn',
  'node lightcone test -w broadcast --bin broadcast.mjs --time-limit 5 --nemesis partition --open',
  'node lightcone check checkout.ts --variant main',
  'node lightcone explore checkout.ts --crashes 1 --timeouts 500ms=0',
];

const root = fileURLToPath(new URL('..', import.meta.url));
const pages = ['README.md', ...listPages(root).map(({ file }) => file)]
  .filter((name) => name !== 'CONTRIBUTING.md')
  .map((name) => {
    const tree = parseMarkdown(readFileSync(join(root, name), 'utf8'));
    const commands = listCodeBlocks(tree).flatMap(listCommands);
    return { name, tree, commands: commands.filter(({ typed }) => !(typed in SKIPPED)) };
  });

describe.each(pages.filter(({ commands }) => commands.length > 0))('$name', (page) => {
  test('has commands that mean the same in bash, PowerShell and cmd', () => {
    // Rejects non-portable quotes, comments, command chaining, variables and a bare --.
    const pattern = /['`$%^\\]|&&|(?:^|\s)(?:#|--(?=\s))/;
    expect(page.commands.filter(({ typed }) => pattern.test(typed))).toEqual([]);
  });

  // The commands run in order, because some read files that earlier ones wrote.
  test('has commands that exit and print as documented', async () => {
    const folder = createFolder();
    writeExamples(page.tree, folder);
    if (page.name === 'docs/reference/cli.md') copyOwnFiles(folder);
    if (page.name === 'docs/guide/testing-programs.md') writeFixedNode(page.tree, folder);
    for (const { typed, quoted } of page.commands) {
      const { exit, output } = await runCommand(typed, folder);
      const documented = EXIT_WITH_2.includes(typed) ? 2 : Number(EXIT_WITH_1.includes(typed));
      expect.soft(exit, `${typed}\n${output}`).toBe(documented);
      for (const text of quoted) expect.soft(squeeze(output), typed).toContain(text);
    }
  });
});

function squeeze(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}

/** In a `console` block, a command follows a prompt, and `…` omits a part of its output. */
function listCommands({ language, text }) {
  if (language === 'sh')
    return text
      .trimEnd()
      .split('\n')
      .map((typed) => ({ typed, quoted: [] }));
  if (language !== 'console') return [];
  const [before, ...commands] = text.split(/^\$ /m);
  if (before !== '') throw new Error(`A console block must start with a prompt: ${before}`);
  return commands.map((command) => {
    const [typed, ...lines] = command.split('\n');
    const quoted = lines.flatMap((line) => line.split('…').map(squeeze));
    // `npx` would run the same file.
    return { typed: typed.replace(/^npx /, 'node '), quoted: quoted.filter(Boolean) };
  });
}

/** Each page gets its own folder, because two pages may create the same file. */
function createFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-documented-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ['package.json', 'lightcone.js', 'lib', 'node_modules', 'docs', 'examples']) {
    symlinkSync(join(root, name), join(folder, name));
  }
  return folder;
}

function writeExamples(tree, folder: string): void {
  const tutorial = listTutorialSteps(tree).at(-1)?.source;
  for (const { name, text } of listCodeBlocks(tree)) {
    if (name !== '') writeFileSync(join(folder, name), name === 'copy.ts' ? tutorial : text);
  }
  const program = join(folder, 'some-other-program');
  writeFileSync(program, '#!/bin/sh\ncat history.json\n');
  chmodSync(program, 0o755);
}

/** The reader copies the guide's node, and appends the fix. */
function writeFixedNode(tree, folder: string): void {
  const parts = listCodeBlocks(tree).filter(({ language }) => language === 'js');
  writeFileSync(join(folder, 'fixed.mjs'), parts.map(({ text }) => text).join('\n'));
}

/** The examples of the command table name files that a reader already has. */
function copyOwnFiles(folder: string): void {
  for (const name of ['echo.mjs', 'node.mjs']) {
    cpSync(join(root, 'programs/testdata', name), join(folder, name));
  }
  const answers = join(root, 'compatibility/testdata/files-9150c62/answers.json');
  cpSync(answers, join(folder, 'submissions/grace.json'));
}

/** Runs the command in the system's shell. A server gets Ctrl+C as soon as it asks for it. */
async function runCommand(command: string, folder: string) {
  const path = `${folder}${delimiter}${process.env['PATH']}`;
  const env = { ...process.env, PATH: path };
  // With `exec`, the command replaces the shell and so receives the signal itself.
  const child = spawn(`exec ${command}`, {
    cwd: folder,
    env,
    shell: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text) => {
      output += text;
      if (!child.killed && output.includes('until you press Ctrl+C.')) child.kill('SIGINT');
    });
  }
  const [exit] = await once(child, 'close');
  return { exit, output };
}
