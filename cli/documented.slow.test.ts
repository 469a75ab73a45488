/**
 * Executes the commands in the README and the docs verbatim. They run in a copy of the repository's
 * layout, with each page's JSON examples saved under the names that the page uses.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { cpSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { SCENARIOS } from '../scenarios/all.ts';
import { SCENARIOS as LIVE } from '../scenarios/live/scenarios.ts';
import { SCENARIOS as MODELS } from '../scenarios/models/scenarios.ts';
import { replayLink } from './commands/replay.ts';

/** Commands that this test skips, and why. */
const SKIPPED: Readonly<Record<string, string>> = {
  'npm ci && npm start': 'e2e/hosting.test.ts runs it',
  'npm ci && npm test': 'it runs the test suite itself',
};

/** Commands that are documented to exit with 1. All others exit with 0. */
const EXIT_WITH_1 = [
  'node lightcone diff "#/store/counter?seed=7" "#/store/counter?seed=8"',
  'node lightcone explore store/last-seat',
  'node lightcone explore raft/forgotten-vote',
  // The example in docs/reference/history-format.md is not linearizable.
  'node lightcone judge history.json',
  'some-other-program | node lightcone judge -',
  'node lightcone judge history.edn',
  'node lightcone judge examples/postgres/read-committed.edn',
  'node lightcone test -w broadcast --bin broadcast.mjs --nemesis partition --open',
];

const root = fileURLToPath(new URL('..', import.meta.url));
const docs = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).filter((name) =>
  name.endsWith('.md'),
);
const pages = ['README.md', ...docs.map((name) => `docs/${name}`)].map((name) => {
  const text = readFileSync(join(root, name), 'utf8');
  return { name, text, commands: findBlocks(text, 'sh').flatMap((block) => block.split('\n')) };
});

describe.each(pages.filter(({ commands }) => commands.length > 0))('$name', (page) => {
  const typed = page.commands.filter((command) => !(command in SKIPPED));

  test('has commands that mean the same in bash, PowerShell and cmd', () => {
    // Rejects non-portable quotes, comments, command chaining, variables and a bare --.
    expect(typed.filter((line) => /['`$%^\\]|&&|(?:^|\s)(?:#|--(?=\s))/.test(line))).toEqual([]);
  });

  // The commands run in order, because some read files that earlier ones wrote.
  test('has commands that exit as documented', async () => {
    const folder = createFolder();
    writeExamples(page.text, folder);
    if (page.name === 'docs/reference/cli.md') copyOwnFiles(folder);
    const exits: (readonly [command: string, exit: number])[] = [];
    for (const command of typed) exits.push([command, await runCommand(command, folder)]);
    expect(exits).toEqual(typed.map((command) => [command, EXIT_WITH_1.includes(command) ? 1 : 0]));
  });
});

test('every documented link replays', () => {
  const links = pages.flatMap(
    ({ text }) => text.match(/#\/(?:explore\/)?[a-z]+\/[a-z][\w?=&.-]+/g) ?? [],
  );
  expect(links.length).toBeGreaterThan(5);
  for (const link of links) {
    const { errors, exit } = replayLink(
      [link, '--json'],
      [...SCENARIOS, ...MODELS, ...LIVE],
      terminal,
    );
    const unexpected = errors.filter((line) => !line.includes('TCP would not'));
    expect({ link, unexpected, exit }).toEqual({ link, unexpected: [], exit: 0 });
  }
});

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 100, progress: () => undefined };

function findBlocks(text: string, language: string): string[] {
  const found = text.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)\\n\`\`\``, 'gms'));
  return [...found].map(([, block = '']) => block);
}

/** Each page gets its own folder, because two pages may create the same file. */
function createFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-documented-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ['package.json', 'lightcone.js', 'node_modules', 'docs', 'examples']) {
    symlinkSync(join(root, name), join(folder, name));
  }
  mkdirSync(join(folder, 'handed-in'));
  return folder;
}

function writeExamples(text: string, folder: string): void {
  for (const example of findBlocks(text, 'json')) {
    const names = {
      'lightcone-run': ['lightcone-run.json'],
      'lightcone-history': ['history.json'],
      'lightcone-recording': ['recording.json'],
      'lightcone-pack': ['databases.json'],
      'lightcone-answers': ['handed-in/ada.json'],
    };
    const { format } = JSON.parse(example) as { format: keyof typeof names };
    for (const name of names[format]) writeFileSync(join(folder, name), example);
  }
  // A code block may name its file after its language.
  for (const [, name = '', example = ''] of text.matchAll(/^```\w+ (\S+)\n(.*?)^```/gms)) {
    writeFileSync(join(folder, name), example);
  }
  const program = join(folder, 'some-other-program');
  writeFileSync(program, '#!/bin/sh\ncat history.json\n');
  chmodSync(program, 0o755);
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
async function runCommand(command: string, folder: string): Promise<number> {
  const path = `${folder}${delimiter}${process.env['PATH']}`;
  const env = { ...process.env, PATH: path };
  // With `exec`, the command replaces the shell and so receives the signal itself.
  const child = spawn(`exec ${command}`, {
    cwd: folder,
    env,
    shell: true,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  createInterface(child.stdout).on('line', (line) => {
    if (line.endsWith('until you press Ctrl+C.')) child.kill('SIGINT');
  });
  const [exit] = await once(child, 'close');
  return exit as number;
}
