/**
 * The commands that README and docs show, typed as they stand there, in a folder like that of the
 * repository: with its files, and with the examples of the page under the names it gives them.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { SCENARIOS } from '../scenarios/all.ts';
import { replayLink } from './replay.ts';

/** What is not typed here, and why. */
const ELSEWHERE: Readonly<Record<string, string>> = {
  'npm ci && npm start': 'e2e/anywhere.test.ts does it',
  'npm ci && npm test': 'it is being done',
};

/** What exits with 1, as the text around it says; all else with 0. */
const FINDS_OTHERWISE = [
  'node lightcone diff "#/store/counter?seed=7" "#/store/counter?seed=8"',
  'node lightcone judge history.json docs/stale-read.json',
  'node lightcone explore raft/forgotten-vote',
  // The example of that page is not linearizable.
  'node lightcone judge history.json',
  'node lightcone judge --model cas-register --json one.json two.json',
  'some-other-program | node lightcone judge -',
];

const root = fileURLToPath(new URL('..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'lightcone-documented-'));
for (const name of ['package.json', 'lightcone.js', 'node_modules', 'docs']) {
  symlinkSync(join(root, name), join(folder, name));
}
mkdirSync(join(folder, 'handed-in'));
afterAll(() => rmSync(folder, { recursive: true }));

const docs = readdirSync(join(root, 'docs')).filter((name) => name.endsWith('.md'));
const pages = ['README.md', ...docs.map((name) => `docs/${name}`)].map((name) => {
  const text = readFileSync(join(root, name), 'utf8');
  return { name, text, commands: blocks(text, 'sh').flatMap((block) => block.split('\n')) };
});

describe.each(pages.filter(({ commands }) => commands.length > 0))('$name', (page) => {
  const typed = page.commands.filter((command) => !(command in ELSEWHERE));

  test('has commands that mean the same in bash, PowerShell and cmd', () => {
    // Quotes that only some know, comments, what joins commands, variables, a bare --.
    expect(typed.filter((line) => /['`$%^\\]|&&|(?:^|\s)(?:#|--(?=\s))/.test(line))).toEqual([]);
  });

  // In their order: some read what those before them wrote.
  test('has commands that do what it says', async () => {
    writeExamples(page.text);
    const exits: (readonly [command: string, exit: number])[] = [];
    for (const command of typed) exits.push([command, await exitOf(command)]);
    expect(exits).toEqual(
      typed.map((command) => [command, FINDS_OTHERWISE.includes(command) ? 1 : 0]),
    );
  });
});

test('every link in them leads to a run', () => {
  const links = pages.flatMap(
    ({ text }) => text.match(/#\/(?:explore\/)?[a-z]+\/[a-z][\w?=&.-]+/g) ?? [],
  );
  expect(links.length).toBeGreaterThan(5);
  for (const link of links) {
    const { errors, exit } = replayLink([link, '--json'], SCENARIOS, terminal);
    expect({ link, errors, exit }).toEqual({ link, errors: [], exit: 0 });
  }
});

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 100, progress: () => undefined };

function blocks(text: string, language: string): string[] {
  const found = text.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)\\n\`\`\``, 'gms'));
  return [...found].map(([, block = '']) => block);
}

function writeExamples(text: string): void {
  for (const example of blocks(text, 'json')) {
    const names = {
      'lightcone-run': ['lightcone-run.json'],
      'lightcone-history': HISTORIES,
      'lightcone-recording': ['recording.json'],
      'lightcone-pack': ['databases.json'],
      'lightcone-answers': ['handed-in/ada.json'],
    };
    const { format } = JSON.parse(example) as { format: keyof typeof names };
    for (const name of names[format]) writeFileSync(join(folder, name), example);
  }
  const program = join(folder, 'some-other-program');
  writeFileSync(program, '#!/bin/sh\ncat history.json\n');
  chmodSync(program, 0o755);
}

const HISTORIES = ['history.json', 'one.json', 'two.json'];

/** By the shell that this system has. */
async function exitOf(command: string): Promise<number> {
  const path = `${folder}${delimiter}${process.env['PATH']}`;
  const env = { ...process.env, PATH: path };
  const child = spawn(command, { cwd: folder, env, shell: true, stdio: 'ignore' });
  const [exit] = await once(child, 'close');
  return exit as number;
}
