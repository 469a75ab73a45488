/**
 * The mutants in `list/*.txt`: plausible bugs, and the tests that must catch them. A mutant that
 * survives shows a rule that no test covers. Entries are separated by blank lines:
 *
 *     mutant compare_and_swap does not compare
 *     test sim-core/protocols/store/stories.test.ts     one or more, as narrow as possible
 *     file sim-core/protocols/store/rules.ts            starts an edit; there may be several
 *     -const matches = entry.content === comparand      text that is in the file exactly once
 *     +const matches = true                             its replacement; none deletes the text
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../command.ts';

export interface Mutant {
  readonly name: string;
  readonly edits: readonly Edit[];
  readonly tests: readonly string[];
}

export interface Edit {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

export function readMutants(): Mutant[] {
  const folder = join(ROOT, 'scripts/mutants/list');
  return readdirSync(folder)
    .toSorted()
    .flatMap((name) =>
      readFileSync(join(folder, name), 'utf8')
        .split(/^(?=mutant )/m)
        .slice(1),
    )
    .map(parseMutant);
}

function parseMutant(entry: string): Mutant {
  const unknown = entry.split('\n').find((line) => !/^(?:mutant |test |file |[-+#]|$)/.test(line));
  if (unknown !== undefined) throw new Error(`A mutant has an unknown line: ${unknown}`);
  const edits = entry.split(/^(?=file )/m).slice(1);
  return {
    name: readLines(entry, 'mutant ').join(),
    tests: readLines(entry, 'test '),
    edits: edits.map((edit) => ({
      file: readLines(edit, 'file ').join(),
      find: readLines(edit, '-').join('\n'),
      replace: readLines(edit, '+').join('\n'),
    })),
  };
}

/** The lines that start with the prefix, without it. */
function readLines(text: string, prefix: string): string[] {
  const lines = text.split('\n').filter((line) => line.startsWith(prefix));
  return lines.map((line) => line.slice(prefix.length));
}
