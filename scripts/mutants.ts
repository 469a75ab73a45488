/**
 * Mutation testing. Plants bugs in a copy of the sources, one at a time, and checks that a test
 * catches each. A mutant is broken if it gives no verdict: it does not apply, load or end, or its
 * test also fails without it. Exits with 1 if a mutant survives or is broken.
 *
 *     npm run mutants                      all of them, at a few seconds each
 *     npm run mutants -- put               those with one of these words in their names
 *     npm run mutants -- --list new.txt    the mutants of another list
 *     npm run mutants -- --timeout 60      gives up on a mutant's tests after this many seconds
 */
import { existsSync } from 'node:fs';
import { readArguments, readCount } from '../cli/input/arguments.ts';
import { err, ok, type Result } from '../sim-core/base/result.ts';
import { readMutantList, readMutants, type Mutant } from './mutants/list.ts';
import type { TestResult, TestSetup } from './mutants/run-tests.ts';
import { findFalseCatches, tryMutant } from './mutants/trial.ts';
import { withSourceCopy } from './tools/source-copy.ts';

const TIMEOUT_SECONDS = { default: 600, max: 7200 };

const options = parseOptions(process.argv.slice(2));
if (options.ok) {
  const { mutants, limitSeconds } = options.value;
  process.exitCode = await withSourceCopy((root) => tryAll({ root, limitSeconds }, mutants));
} else {
  process.stderr.write(`${options.error}\n`);
  process.exitCode = 1;
}

function parseOptions(args: string[]): Result<{ mutants: Mutant[]; limitSeconds: number }> {
  const read = readArguments(args, { switches: [], values: ['list', 'timeout'] });
  if (!read.ok) return read;
  const limit = readCount(read.value, 'timeout', TIMEOUT_SECONDS.max, TIMEOUT_SECONDS.default);
  if (!limit.ok) return limit;
  const words = read.value.names;
  const list = read.value.values.get('list');
  if (list !== undefined && !existsSync(list)) return err(`There is no file “${list}”.`);
  const mutants = (list === undefined ? readMutants() : readMutantList(list)).filter(
    ({ name }) => words.length === 0 || words.some((word) => name.includes(word)),
  );
  if (mutants.length === 0) return err('No mutant matches.');
  return ok({ mutants, limitSeconds: limit.value });
}

/** Returns the exit code. */
async function tryAll(setup: TestSetup, mutants: readonly Mutant[]): Promise<number> {
  const shallow = await tryEach(setup, mutants);
  // The commit's share of the long loops may lack the case that catches a mutant.
  const deep = await tryEach({ ...setup, depth: 'all' }, shallow.survivors);
  for (const { name } of deep.survivors) print(`${name}: SURVIVED`);
  const caught = shallow.caught + deep.caught;
  const survived = deep.survivors.length;
  print(`${caught} caught, ${survived} survived, ${mutants.length - caught - survived} broken`);
  return caught === mutants.length ? 0 : 1;
}

async function tryEach(
  setup: TestSetup,
  mutants: readonly Mutant[],
): Promise<{ caught: number; survivors: Mutant[] }> {
  const catches = new Map<TestResult, string>();
  const survivors: Mutant[] = [];
  for (const mutant of mutants) {
    const failed = await tryMutant(setup, mutant);
    if (!failed.ok) print(`${mutant.name}: BROKEN, ${failed.error}`);
    else if (failed.value === null) survivors.push(mutant);
    else {
      catches.set(failed.value, mutant.name);
      print(`${mutant.name}: caught by “${failed.value.name}”`);
    }
  }
  for (const [test, reason] of await findFalseCatches(setup, [...catches.keys()])) {
    print(`${catches.get(test)}: BROKEN, ${reason}`);
    catches.delete(test);
  }
  return { caught: catches.size, survivors };
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
