/** `lightcone merge files…`: combines the shards of one command into a single result. */
import { unreachable } from '../sim-core/base/assert.ts';
import { printable } from '../sim-core/base/quoted.ts';
import { ok, wrong, type Result } from '../sim-core/base/result.ts';
import type { Lesson } from '../sim-core/run/lesson.ts';
import type { Scenario } from '../sim-core/run/scenario.ts';
import { refusal, type Answer } from './answer.ts';
import { readArguments } from './arguments.ts';
import { mergedCheck, type CheckWork } from './check.ts';
import type { ExploreWork } from './explore.ts';
import { readSmall } from './input.ts';
import { readShardFile, type ShardFile, type Work } from './shard-file.ts';
import { soakAnswer, type SoakWork } from './soak-answer.ts';
import type { Terminal } from './terminal.ts';
import { filesMeant } from './wildcard.ts';

const LARGEST_SHARD = 250_000_000;
const MOST_NAMED = 20;

/**
 * State machines are loaded only for a search, whose counterexamples are replayed for the output.
 */
export interface Library {
  readonly lessons: readonly Lesson[];
  load(lesson: string): Promise<readonly Scenario[]>;
}

interface Read extends ShardFile {
  readonly file: string;
}

/**
 * Reports and skips files that are not usable shards, because `*.json` may also match
 * `package.json`. A skipped file causes an error only if a shard is then missing.
 */
export async function merge(
  args: readonly string[],
  library: Library,
  terminal: Terminal,
): Promise<Answer> {
  const read = readArguments(args, { switches: ['json'], values: [] });
  if (!read.ok) return refusal(read.error);
  const { names, switches } = read.value;
  if (names.length === 0) return refusal('Name the shard files to merge, such as *.json.');
  const { shards, leftOut } = gather(names);
  const whole = wholeOf(shards);
  const told = whole.ok
    ? await answerOf(whole.value, switches.has('json'), library, terminal)
    : refusal(whole.error);
  return { ...told, errors: [...leftOut, ...told.errors].map(printable) };
}

function gather(names: readonly string[]) {
  const shards: Read[] = [];
  const leftOut: string[] = [];
  for (const name of names) {
    const files = filesMeant(name);
    if (files.length === 0) leftOut.push(`No file matches ${name}.`);
    for (const file of files) {
      const text = readSmall(file, LARGEST_SHARD);
      const read = text.ok ? readShardFile(text.value) : text;
      if (read.ok) shards.push({ ...read.value, file });
      else leftOut.push(`Skipped ${file}. ${read.error}`);
    }
  }
  return { shards, leftOut };
}

/** Returns the shards' results in order, or an error if they are not one complete set. */
function wholeOf(shards: readonly Read[]): Result<Work<object, readonly unknown[]>> {
  const [first] = shards;
  if (first === undefined) return wrong('There is no shard to merge.');
  const byPart = new Map<number, Read>();
  for (const one of shards) {
    const difference = differenceOf(first, one);
    if (difference !== null) {
      return wrong(`${first.file} and ${one.file} do not belong together: ${difference}.`);
    }
    const twin = byPart.get(one.shard.part) ?? one;
    if (twin.sha256 !== one.sha256) {
      const both = `${twin.file} and ${one.file} are both shard ${one.shard.part}`;
      return wrong(`${both}, but their results differ.`);
    }
    byPart.set(one.shard.part, twin);
  }
  const parts = Array.from({ length: first.shard.of }, (_, place) => place + 1);
  const missing = parts.filter((part) => !byPart.has(part));
  if (missing.length > 0) return wrong(missingWords(missing, parts.length));
  const found = parts.map((part) => byPart.get(part)?.found);
  return ok({ command: first.command, asked: first.asked, found });
}

function differenceOf(one: ShardFile, other: ShardFile): string | null {
  if (one.command !== other.command) {
    return `one is from ${one.command}, the other from ${other.command}`;
  }
  const [here, there] = [one, other].map(({ asked }) => new Map(Object.entries(asked)));
  for (const field of Object.keys({ ...one.asked, ...other.asked })) {
    if (JSON.stringify(here?.get(field)) !== JSON.stringify(there?.get(field))) {
      return `their requests differ in ${field}`;
    }
  }
  const isCutAlike = one.shard.of === other.shard.of;
  return isCutAlike
    ? null
    : `one is from a set of ${one.shard.of} shards, the other from a set of ${other.shard.of}`;
}

function missingWords(missing: readonly number[], of: number): string {
  if (missing.length === 1) return `Shard ${missing[0]} of ${of} is missing.`;
  const more = missing.length - MOST_NAMED;
  const named = [...missing.slice(0, MOST_NAMED), ...(more > 0 ? [`${more} more`] : [])];
  return `Shards ${named.slice(0, -1).join(', ')} and ${named.at(-1)} of ${of} are missing.`;
}

/** The casts are safe because each file's checksum shows that its command wrote it. */
async function answerOf(
  { command, asked, found }: Work<object, readonly unknown[]>,
  isJson: boolean,
  library: Library,
  terminal: Terminal,
): Promise<Answer> {
  switch (command) {
    case 'check': {
      const work = { asked: asked as CheckWork['asked'], found: found as CheckWork['found'][] };
      return mergedCheck(work, isJson, library.lessons, terminal);
    }
    case 'explore': {
      const work = { asked: asked as ExploreWork['asked'], found: found as ExploreWork['found'][] };
      const { mergedExplore } = await import('./explore.ts');
      return mergedExplore(work, isJson, await library.load(work.asked.id), terminal);
    }
    case 'soak':
      return soakAnswer(asked as SoakWork['asked'], found as SoakWork['found'][], isJson);
    default:
      return unreachable(command);
  }
}
