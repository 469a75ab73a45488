/**
 * Detection rate: the share of the safety mutants of Raft, the ring and the locks that `check` and
 * `explore` catch without any unit test. See docs/internals/detection.md.
 *
 *     npm run detection                          all safety mutants; exits with 1 below 95%
 *     npm run detection -- lease ring:           those with one of these words in their names
 *     npm run detection -- unseen                those in the lists <system>-unseen.txt
 *     npm run detection -- --list raft-new.txt   the safety mutants of another list
 *     npm run detection -- --suite raft          the suite on the working tree; 1 at a violation
 *     npm run detection -- --commands models/    only the suite's commands that contain this text
 */
import { existsSync } from 'node:fs';
import { readArguments, readCount } from '../cli/input/arguments.ts';
import { countAvailableCores } from '../cli/threads/available-cores.ts';
import { createBaselineCheck, detect, type Detection } from './detection/measure.ts';
import { withProduct, type Product } from './detection/product.ts';
import { describeRates, meetsRequiredRate, type Trial } from './detection/rates.ts';
import { findSystem, listSuite, orderByHint, SYSTEMS } from './detection/suite.ts';
import type { SuiteCommand, System } from './detection/suite.ts';
import { readMutantList, readMutants, type Mutant } from './mutants/list.ts';

const MAX_CORES = 256;

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 2;
}

async function main(args: readonly string[]): Promise<number> {
  const values = ['suite', 'list', 'commands', 'cores'];
  const read = readArguments(args, { switches: [], values });
  if (!read.ok) throw new Error(read.error);
  const cores = readCount(read.value, 'cores', MAX_CORES, countAvailableCores());
  if (!cores.ok) throw new Error(cores.error);
  const [named, list, text = ''] = values.map((option) => read.value.values.get(option));
  const getSuite = (system: System): SuiteCommand[] => {
    const suite = listSuite(system).filter((one) => one.args.join(' ').includes(text));
    if (suite.length === 0) throw new Error(`No command of ${system} contains “${text}”.`);
    return suite;
  };
  if (named === undefined) {
    const mutants = selectMutants(list, read.value.names);
    return withProduct([], (unchanged) => measure(mutants, getSuite, unchanged, cores.value));
  }
  const system = SYSTEMS.find((one) => one === named);
  if (!system) throw new Error(`--suite should be one of ${SYSTEMS.join(', ')}, not “${named}”.`);
  if (list !== undefined || read.value.names.length > 0)
    throw new Error('--suite tests the working tree, so it takes no mutants.');
  const suite = getSuite(system);
  return withProduct([], (product) => runSuite(suite, product, cores.value));
}

type SystemMutant = Mutant & { readonly system: System };

function selectMutants(list: string | undefined, words: readonly string[]): SystemMutant[] {
  if (list !== undefined && !existsSync(list)) throw new Error(`There is no file “${list}”.`);
  const selected = (list === undefined ? readMutants() : readMutantList(list))
    .filter(({ safety }) => safety !== null)
    .filter(
      (one) =>
        words.length === 0 ||
        words.some((word) => one.name.includes(word) || one.list.endsWith(`-${word}`)),
    );
  if (selected.length === 0) throw new Error('No mutant with a “safety” line matches.');
  return selected.map((mutant) => {
    const system = findSystem(mutant.list);
    if (!system) throw new Error(`A list’s name should start with one of ${SYSTEMS.join(', ')}.`);
    return { ...mutant, system };
  });
}

async function measure(
  mutants: readonly SystemMutant[],
  getSuite: (system: System) => readonly SuiteCommand[],
  unchanged: Product,
  cores: number,
): Promise<number> {
  const checkBaseline = createBaselineCheck(unchanged);
  const trials: Trial[] = [];
  await forEachInParallel(mutants, cores, async ({ name, list, edits, safety, system }) => {
    const suite = orderByHint(getSuite(system), safety?.hint ?? '');
    const detection = await detect(edits, suite, checkBaseline);
    trials.push({ list, isCaught: detection.caught !== null });
    print(`${trials.length}/${mutants.length} ${name}\n${describeDetection(detection)}`);
    return true;
  });
  print(describeRates(trials).join('\n'));
  return meetsRequiredRate(trials) ? 0 : 1;
}

function describeDetection({ caught, otherFailures }: Detection): string {
  const verdict = caught ? `${caught.claim} is violated: ${caught.command}` : 'SURVIVED';
  const lines = [verdict, ...otherFailures.map((one) => `not counted: ${one}`)];
  return lines.map((line) => `    ${line}`).join('\n');
}

/** Stops at the first violation, and prints its run. Exits with 2 if a command failed otherwise. */
async function runSuite(
  suite: readonly SuiteCommand[],
  product: Product,
  cores: number,
): Promise<number> {
  const replays: (readonly string[])[] = [];
  let done = 0;
  let failed = 0;
  await forEachInParallel(suite, cores, async (command) => {
    const outcome = await product.test(command);
    const line = `${++done}/${suite.length} ${command.args.join(' ')}`;
    if (outcome.is === 'passed') print(`${line}: passed`);
    else if (outcome.is === 'violated') print(`${line}: ${outcome.claim} is VIOLATED`);
    else print(`${line}: FAILED, ${outcome.why}`);
    if (outcome.is === 'violated') replays.push(outcome.replay);
    if (outcome.is === 'other failure') failed++;
    return replays.length === 0;
  });
  const [replay] = replays;
  if (replay) {
    print(`\nnode lightcone ${replay.join(' ')}\n\n${(await product.run(replay)).output}`);
    return 1;
  }
  print(`No safety claim was violated in ${done} commands. ${failed} failed in another way.`);
  return failed === 0 ? 0 : 2;
}

/** Starts no further item once `work` has returned false. */
async function forEachInParallel<Item>(
  items: readonly Item[],
  lanes: number,
  work: (item: Item) => Promise<boolean>,
): Promise<void> {
  const queue = [...items];
  const runLane = async (): Promise<void> => {
    try {
      for (let item = queue.shift(); item !== undefined; item = queue.shift()) {
        if (!(await work(item))) return;
      }
    } finally {
      queue.length = 0;
    }
  };
  await Promise.all(Array.from({ length: lanes }, runLane));
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
