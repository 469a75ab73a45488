/** The command table as Markdown: the text of docs/reference/cli.md. */
import { posix } from 'node:path';
import { COMMON, type Entry, type Option } from '../entry.js';
import { COMMANDS } from '../table.js';
import { formatUsage, listOptionRows } from '../wording.js';

const INTRODUCTION = `# Command line

This page lists every command, option and exit code. It is generated from \`cli/help/table.js\`.

Run \`npx lightcone\` in a project, or \`node lightcone\` in a checkout. \`help <command>\`
describes a command, and \`--version\` prints the version.

- Quote a link, because the shell interprets \`#\` and \`&\`. A run file can replace a link. \`-\`
  reads a link or a history from standard input, and \`*.json\` works in every shell.
- A protocol's file (\`.ts\`, \`.mts\`, \`.js\` or \`.mjs\`) runs with all your rights. Code in a
  link, run file, shard or submission runs in [QuickJS](limits.md#the-sandbox), without files or
  network. \`--trust\` runs it directly, which is faster.
- \`--family folder\` adds the lessons of an outside family.
- \`--json\` prints JSON, except in ${listCommandsWithout('json')}. Without a result, standard
  output stays empty, and standard error ends with a line such as
  \`{"code":"syntax-error","line":3}\`.
- The exit code is 0 for success and 2 for invalid input. It is 70 if Lightcone is not built, had an
  internal error, or could not write its output.`;

export function writeReference(): string {
  const sections = Object.entries(COMMANDS).flatMap(([name, entry]) => writeSection(name, entry));
  const blocks = [...INTRODUCTION.split('\n\n'), ...sections].filter((block) => block !== '');
  return `${blocks.map(unwrap).join('\n\n')}\n`;
}

/** Puts each paragraph or list item on one line, as in the other pages. */
function unwrap(block: string): string {
  if (/^(?:```|\|)/.test(block)) return block;
  return block.replace(/\n *(- )?/g, (_, item) => (item ? '\n- ' : ' '));
}

function writeSection(command: string, entry: Entry): string[] {
  const { examples, description, options, exits, guide, notes = [] } = entry;
  const link = `[Guide](${posix.relative('docs/reference', guide)})`;
  const codes = Object.entries(exits).map(([code, condition]) => `with ${code} if ${condition}`);
  return [
    `## ${command}`,
    ['```sh', ...examples.map((example) => `node lightcone ${example}`), '```'].join('\n'),
    `\`${formatUsage(command, entry)}\``,
    `${description} ${link}.`,
    writeOptions(command, options),
    codes.length > 0 ? `Exits ${codes.join(', and ')}.` : '',
    ...notes,
  ];
}

/** An option that several commands share is described under the first of them. */
function writeOptions(command: string, all: readonly Option[]): string {
  const options = all.filter((option) => !COMMON.includes(option));
  const listFrom = (owner: string) => options.filter((option) => findOwner(option) === owner);
  const own = listOptionRows(listFrom(command));
  const shared = [...new Set(options.map(findOwner))]
    .filter((owner) => owner !== command)
    .map((owner) => ({
      names: listFrom(owner).map(({ name }) => `--${name}`),
      meaning: `As in [${owner}](#${owner}).`,
    }));
  const rows = [...own, ...shared].map(
    ({ names, meaning }) => `| ${names.map((name) => `\`${name}\``).join(', ')} | ${meaning} |`,
  );
  return rows.length > 0 ? ['| Option | Meaning |', '| - | - |', ...rows].join('\n') : '';
}

function findOwner(option: Option): string {
  return Object.entries(COMMANDS).find(([, { options }]) => options.includes(option))?.[0] ?? '';
}

function listCommandsWithout(option: string): string {
  const names = Object.entries(COMMANDS)
    .filter(([, { options }]) => !options.some(({ name }) => name === option))
    .map(([name]) => `\`${name}\``);
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}
