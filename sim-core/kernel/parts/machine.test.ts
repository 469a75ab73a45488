/** Type tests for the state machine DSL, checked by running the compiler. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

/** Every line below "wrong" must fail to compile, and all other lines must compile. */
const SOURCE = `
import { defineMachine, reply, send, update, when } from '../../../sim-core/kernel/parts/machine.ts';
type Vote = { readonly type: 'vote'; readonly from: string; readonly term: number };
type Append = { readonly type: 'append'; readonly from: string; readonly entry: string };
type State = { readonly term: number };
const election = defineMachine<State, Vote | Append>()('election');
const isNewer = ({ term }: State, vote: Vote): boolean => vote.term > term;
const takeTerm = (_: State, vote: Vote) => ({ term: vote.term });
const store = (_: State, { entry }: Append) => ({ to: 'd/d', type: 's', payload: { entry } });
const grant = (_: State, vote: Vote) => ({ type: 'granted', payload: { term: vote.term } });
const context = { term: 0 };
election.createMachine({ context, on: { vote: { guard: when(isNewer), actions: reply(grant) } } });
election.createMachine({ context, on: { vote: { actions: [update(takeTerm), reply(grant)] } } });
election.createMachine({ context, on: { append: { actions: send(store) } } });
election.createMachine({ context, initial: 'a', states: { a: { after: { election: 'a' } } } });
// wrong
election.createMachine({ context, on: { append: { guard: when(isNewer) } } });
election.createMachine({ context, on: { append: { actions: update(takeTerm) } } });
election.createMachine({ context, on: { append: { actions: reply(grant) } } });
election.createMachine({ context, on: { vote: { actions: send(store) } } });
election.createMachine({ context, on: { vote: { actions: 'shout' } } });
election.createMachine({ context, on: { veto: { actions: reply(grant) } } });
election.createMachine({ context: { term: 'first' } });
`;

it('a rule used with the wrong message type does not compile', () => {
  const lines = SOURCE.split('\n');
  const firstInvalid = lines.indexOf('// wrong') + 1;
  const mistakes = lines.flatMap((line, index) =>
    index >= firstInvalid && line !== '' ? [index + 1] : [],
  );
  expect(linesWithErrors(SOURCE)).toEqual(mistakes);
});

/** Returns the line numbers that have compiler errors. */
function linesWithErrors(source: string): number[] {
  const cache = join('node_modules', '.cache');
  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(join(cache, 'machine-'));
  try {
    writeFileSync(join(folder, 'machine.ts'), source);
    const extended = { extends: '../../../tsconfig.base.json' };
    const config = { ...extended, compilerOptions: { types: [] }, files: ['machine.ts'] };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
    const compiler = join('node_modules', '.bin', 'tsc');
    const { stdout } = spawnSync(compiler, ['-p', folder, '--pretty', 'false'], {
      encoding: 'utf8',
    });
    const found = [...stdout.matchAll(/machine\.ts\((\d+),/g)].map((match) => Number(match[1]));
    return [...new Set(found)].toSorted((a, b) => a - b);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
