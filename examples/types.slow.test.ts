/** The API's types report mistakes that are planted in an example, each on its own line. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCommand, tool } from '../scripts/tools/command.ts';

const MISTAKES = [
  `coordinator.on('vot', () => {});`,
  `coordinator.onStart((me) => me.send(participants, 'decision'));`,
  `coordinator.onStart((me) => me.send(participants, 'vote', { yes: 1 }));`,
  `coordinator.onStart((me) => void me.state.outcom);`,
  `coordinator.onStart((me) => void me.receive('vote'));`,
  `coordinator.run((me) => void me.receive('vote', { timeout: 5 }).body);`,
  `coordinator.run((me) => me.invoke(sim.linearizable('counter').add, { value: 1 }));`,
  `sim.role('other', { state: { term: 0 }, durable: ['trem'] });`,
  `sim.always('a count', () => participants.count);`,
];

const ACCEPTED = [
  `class Replica { #log: bigint[] = []; leader?: string; add(x: bigint) { this.#log.push(x); } }`,
  `const replica = sim.role('replica', { state: new Replica(), durable: ['#log', 'leader'] });`,
  `replica.onStart((me) => { me.state.add(me.choose([1n, 2n])); me.setTimer('t', 1, 5n); });`,
];

test('each planted mistake is a type error, and nothing else is', async () => {
  const source = readFileSync(join(import.meta.dirname, 'two-phase-commit.ts'), 'utf8');
  const lines = source.trimEnd().split('\n');
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-types-'));
  try {
    const config = { extends: join(import.meta.dirname, 'tsconfig.json'), include: ['*.mts'] };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
    writeFileSync(
      join(folder, 'planted.mts'),
      lines.toSpliced(-1, 0, ...MISTAKES, ...ACCEPTED).join('\n'),
    );
    const { output } = await runCommand(tool('tsc', '-p', folder, '--pretty', 'false'));
    const reported = [...output.matchAll(/\((\d+),\d+\): error/g)].map(([, line]) => Number(line));
    expect([...new Set(reported)], output).toEqual(MISTAKES.map((_, n) => lines.length + n));
  } finally {
    rmSync(folder, { recursive: true });
  }
});
