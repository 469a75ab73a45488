/** `lightcone merge files…`: combines the shards of one command into a single result. */
import { unreachable } from '../../sim-core/base/assert.ts';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import type { Lesson } from '../../sim-core/lesson/lesson.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { STRICT_NEEDS_PROTOCOL } from '../../sim-core/reports/strict.ts';
import { inputError, type CommandResult } from '../terminal/command-result.ts';
import { readArguments } from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import { mergeCheck } from './check.ts';
import { readSmallFile } from '../input/input.ts';
import { loadProtocolScenario } from '../protocol/load.ts';
import { readShardFile, type ShardFile, type ShardWork } from '../shards/shard-file.ts';
import { reportSoak, type SoakWork } from '../shards/soak-result.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { matchFiles } from '../input/wildcard.ts';
import type { CheckShards } from './check/shards.ts';
import type { SearchShards } from './explore.ts';
import type { TestShards } from './test/text.ts';

const MAX_SHARD_BYTES = 250_000_000;
const MAX_LISTED = 20;

/**
 * State machines are loaded only for a search, whose counterexamples are replayed for the output.
 */
export interface MergeLibrary {
  readonly lessons: readonly Lesson[];
  load(lesson: string): Promise<readonly Scenario[]>;
}

interface NamedShard extends ShardFile {
  readonly file: string;
}

/**
 * Reports and skips files that are not usable shards, because `*.json` may also match
 * `package.json`. A skipped file causes an error only if a shard is then missing.
 */
export async function merge(
  args: readonly string[],
  library: MergeLibrary,
  terminal: Terminal,
): Promise<CommandResult> {
  const read = readArguments(args, getOptions('merge'));
  if (!read.ok) return inputError(read);
  const { names, switches } = read.value;
  if (names.length === 0) return inputError('Name the shard files to merge, such as *.json.');
  const { shards, leftOut } = readShards(names);
  const whole = combineShards(shards);
  const result = whole.ok
    ? await mergeResults(whole.value, switches, library, terminal)
    : inputError(whole);
  return { ...result, errors: [...leftOut, ...result.errors].map(printable) };
}

function readShards(names: readonly string[]) {
  const shards: NamedShard[] = [];
  const skipped: string[] = [];
  for (const name of names) {
    const files = matchFiles(name);
    if (files.length === 0) skipped.push(`No file matches ${name}.`);
    for (const file of files) {
      const text = readSmallFile(file, MAX_SHARD_BYTES);
      const read = text.ok ? readShardFile(text.value) : text;
      if (read.ok) shards.push({ ...read.value, file });
      else skipped.push(`Skipped ${file}. ${read.error}`);
    }
  }
  return { shards, leftOut: skipped };
}

/** Returns the shards' results in order, or an error if they are not one complete set. */
function combineShards(
  shards: readonly NamedShard[],
): Result<ShardWork<object, readonly unknown[]>> {
  const [first] = shards;
  if (first === undefined) return err('There is no shard to merge.');
  const byPart = new Map<number, NamedShard>();
  for (const one of shards) {
    const difference = findMismatch(first, one);
    if (difference !== null) {
      return err(`${first.file} and ${one.file} do not belong together: ${difference}.`);
    }
    const twin = byPart.get(one.shard.part) ?? one;
    if (twin.sha256 !== one.sha256) {
      const both = `${twin.file} and ${one.file} are both shard ${one.shard.part}`;
      return err(`${both}, but their results differ.`);
    }
    byPart.set(one.shard.part, twin);
  }
  const parts = Array.from({ length: first.shard.of }, (_, index) => index + 1);
  const missing = parts.filter((part) => !byPart.has(part));
  if (missing.length > 0) return err(describeMissing(missing, parts.length));
  const found = parts.map((part) => byPart.get(part)?.found);
  const { command, asked, source } = first;
  return ok({ command, asked, found, ...(source && { source }) });
}

function findMismatch(one: ShardFile, other: ShardFile): string | null {
  if (one.command !== other.command) {
    return `one is from ${one.command}, the other from ${other.command}`;
  }
  const [here, there] = [one, other].map(({ asked }) => new Map(Object.entries(asked)));
  for (const field of Object.keys({ ...one.asked, ...other.asked })) {
    if (JSON.stringify(here?.get(field)) !== JSON.stringify(there?.get(field))) {
      return `their requests differ in ${field}`;
    }
  }
  const hasSameCount = one.shard.of === other.shard.of;
  return hasSameCount
    ? null
    : `one is from a set of ${one.shard.of} shards, the other from a set of ${other.shard.of}`;
}

function describeMissing(missing: readonly number[], of: number): string {
  if (missing.length === 1) return `Shard ${missing[0]} of ${of} is missing.`;
  const more = missing.length - MAX_LISTED;
  const named = [...missing.slice(0, MAX_LISTED), ...(more > 0 ? [`${more} more`] : [])];
  return `Shards ${named.slice(0, -1).join(', ')} and ${named.at(-1)} of ${of} are missing.`;
}

/** The casts are safe because each file's checksum shows that its command wrote it. */
async function mergeResults(
  { command, asked, found, source }: ShardWork<object, readonly unknown[]>,
  switches: ReadonlySet<string>,
  library: MergeLibrary,
  terminal: Terminal,
): Promise<CommandResult> {
  const isJson = switches.has('json');
  const { code } = asked as { readonly code?: string };
  if (switches.has('strict') && (command !== 'check' || code === undefined))
    return inputError(STRICT_NEEDS_PROTOCOL);
  const origin = code === undefined ? null : { code, isTrusted: switches.has('trust'), file: null };
  const protocol = origin && (await loadProtocolScenario(origin));
  if (protocol?.ok === false) return inputError(protocol);
  const shards = { asked, found };
  const load = async (id: string) => (protocol ? [protocol.value] : library.load(id));
  switch (command) {
    case 'check': {
      const own = protocol?.value;
      const named = own && { ...own, origin: { ...own.origin, file: source ?? null } };
      return mergeCheck(shards as CheckShards, switches, named ?? library.lessons, terminal);
    }
    case 'explore':
    case 'swarm': {
      const searches = shards as SearchShards;
      const { mergeSearches } = await import('./explore.ts');
      return mergeSearches(searches, isJson, await load(searches.asked.id), terminal);
    }
    case 'test': {
      const { mergeTest } = await import('./test/text.ts');
      return mergeTest(shards as TestShards, isJson, terminal);
    }
    case 'soak':
      return reportSoak(asked as SoakWork['asked'], found as SoakWork['found'][], isJson);
    default:
      return unreachable(command);
  }
}
