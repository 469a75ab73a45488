/**
 * Checks of what a link carries. In each case the protocol computes 3, and the word “secret” marks
 * what must stay at home.
 */
import { expect } from 'vitest';
import { loadTrustedScenario } from '../../../sim-core/authoring/source/load-trusted.ts';
import { toSeedSpec } from '../../../sim-core/run/steps/example.ts';
import { run } from '../../../sim-core/run/run.ts';
import { readCarried } from '../../../sim-core/spec/read-carried.ts';
import { readSource } from '../../protocol/read-source.ts';
import { createProject, writeProtocol } from './project.ts';

export const SETTINGS = `{ "n": 3, "secretKey": "secret", "db": { "password": "secret", "n": 3 },
  "hosts": [{ "n": 3, "key": "secret" }, "secret"] }`;

const OTHER_FILES = {
  's.json': SETTINGS,
  'node_modules/p/index.js': `let n = 0; export const set = (to) => (n = to), get = () => n;
    export const assign = Object.assign; export class Pool {}`,
};

type Files = Readonly<Record<string, string>>;

export function bundle(imports: string, value: string, files: Files): string {
  const source = readSource(createProject(writeProtocol(imports, value), files));
  if (!source.ok) throw new Error(source.error);
  return source.value;
}

export function listFailures(source: string): string[] {
  const loaded = loadTrustedScenario(source);
  if (!loaded.ok) return [loaded.error];
  const { verdicts } = run(loaded.value, toSeedSpec(loaded.value, 'main', 1));
  return verdicts.filter(({ outcome }) => outcome !== 'holds').map(({ sentence }) => sentence);
}

export function check(imports: string, value: string, own: Files): void {
  const source = bundle(imports, value, { ...OTHER_FILES, ...own });
  const carried = readCarried(source);
  const files = (carried.ok && carried.value?.files) || [];
  expect(JSON.stringify(carried)).not.toMatch(/secret/i);
  // After an edit, the compiler also checks that nothing is missing.
  expect(listFailures(`/**/${source}`), files.map(({ text }) => text).join('\n')).toEqual([]);
}

/** Each paragraph is one `a.ts`, of which the protocol reads `n`. */
export const toCases = (text: string): string[] => text.trim().split(/\n\n/);
export const checkFile = (text: string): void =>
  check(`import { n } from './a.ts';`, 'n', { 'a.ts': text });
