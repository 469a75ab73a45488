/**
 * The mutants in `list/*.txt`: plausible bugs, and the tests that must catch them. A mutant that
 * survives shows a rule that no test covers. Entries are separated by blank lines:
 *
 *     mutant compare_and_swap does not compare
 *     test scenarios/store/protocol/stories.test.ts     one or more, as narrow as possible
 *     sweep store/.* memories                           optional: the sweeps' tests that match
 *     file scenarios/store/protocol/nodes/rules.ts            starts an edit; there may be several
 *     -const matches = entry.content === comparand      text that is in the file exactly once
 *     +const matches = true                             its replacement; none deletes the text
 *
 * A mutant of Raft, the ring or the locks also has one of these lines, for `npm run detection`:
 *
 *     safety models/raft-log-repair    it can violate a safety property; the optional rest of
 *                                      the line names the commands of the suite to try first
 *     excluded Liveness: …             it cannot, for this reason
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ROOT } from '../tools/command.ts';

export interface Mutant {
  readonly name: string;
  /** The name of its list, such as `raft-reads`. */
  readonly list: string;
  /** Null unless it is a safety mutant. The hint may be empty. */
  readonly safety: { readonly hint: string } | null;
  /** The reason why it is not a safety mutant, if it is classified. */
  readonly excluded: string | null;
  readonly edits: readonly Edit[];
  readonly tests: readonly string[];
  /** A pattern for the names of tests in the families' sweeps. */
  readonly sweep?: string | undefined;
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
    .flatMap((name) => readMutantList(join(folder, name)));
}

export function readMutantList(path: string): Mutant[] {
  const entries = readFileSync(path, 'utf8').split(/^(?=mutant )/m);
  return entries
    .filter((entry) => entry.startsWith('mutant '))
    .map((entry) => parseMutant(entry, basename(path, '.txt')));
}

/** Returns the edited source. Throws unless the text to replace occurs exactly once. */
export function applyEdit(source: string, { file, find, replace }: Edit): string {
  const parts = source.split(find);
  if (parts.length !== 2) throw new Error(`found ${parts.length - 1} times in ${file}: ${find}`);
  return parts.join(replace);
}

const KNOWN_LINE = /^(?:mutant |test |sweep |file |safety(?: |$)|excluded |[-+#]|$)/;

function parseMutant(entry: string, list: string): Mutant {
  const unknown = entry.split('\n').find((line) => !KNOWN_LINE.test(line));
  if (unknown !== undefined) throw new Error(`A mutant has an unknown line: ${unknown}`);
  const edits = entry.split(/^(?=file )/m).slice(1);
  const [hint] = readLines(entry, 'safety');
  return {
    name: readLines(entry, 'mutant ').join(),
    list,
    safety: hint === undefined ? null : { hint: hint.trim() },
    excluded: readLines(entry, 'excluded ')[0] ?? null,
    tests: readLines(entry, 'test '),
    sweep: readLines(entry, 'sweep ')[0],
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
