/**
 * Mutation testing. Plants bugs in a copy of the sources, one at a time, and checks that a test
 * catches each. It is in neither test tier, because each mutant takes a few seconds. Exits with 1
 * if a mutant survives.
 *
 *     npm run mutants              all of them
 *     npm run mutants -- put       those with one of these words in their names
 */
import { readMutants } from './mutants/list.ts';
import { createMutantCopy } from './mutants/copy.ts';

const words = process.argv.slice(2);
const selectedMutants = readMutants().filter(
  ({ name }) => words.length === 0 || words.some((word) => name.includes(word)),
);

const copy = createMutantCopy();
let survived = 0;
try {
  for (const mutant of selectedMutants) {
    const test = await copy.caught(mutant);
    if (test === null) survived++;
    const verdict = test === null ? 'SURVIVED' : `caught by “${test}”`;
    process.stdout.write(`${mutant.name}: ${verdict}\n`);
  }
} finally {
  copy.remove();
}
process.stdout.write(`${selectedMutants.length - survived} caught, ${survived} survived\n`);
process.exitCode = survived === 0 && selectedMutants.length > 0 ? 0 : 1;
