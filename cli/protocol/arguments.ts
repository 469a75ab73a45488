/**
 * Arguments that name a user's protocol: a file, or a link with code. The protocol is loaded before
 * the command starts, so that the command can treat it as a lesson.
 */
import { isAbsolute } from 'node:path';
import { addToday } from '../../quickjs/load-today.ts';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { err, ok, type Problem, type Result } from '../../sim-core/base/result.ts';
import { findClaimId, findVariantId } from '../../sim-core/lesson/protocol-names.ts';
import {
  hasOldRules,
  PROTOCOL_ID,
  SEARCHED_TODAY,
  upgradeSpec,
} from '../../sim-core/spec/protocol-link.ts';
import { getOptions } from '../input/command-options.ts';
import type { CommandResult } from '../terminal/command-result.ts';
import type { Command } from '../help/table.js';
import { isFile, isFolder, STANDARD_INPUT } from '../input/input.ts';
import { readLinkArgument } from '../input/link-argument.ts';
import { matchFiles } from '../input/wildcard.ts';
import { formatCommand } from './format-command.ts';
import {
  loadProtocolScenario,
  locateError,
  type ProtocolOrigin,
  type ProtocolScenario,
} from './load.ts';
import { readProtocolFile } from './read-source.ts';

export interface ProtocolArguments {
  /** The arguments without `--trust`. A file's name is replaced by `PROTOCOL_ID`. */
  readonly args: readonly string[];
  /** One for each argument that names a protocol. */
  readonly protocols: readonly ProtocolScenario[];
  /** The protocols that did not load. Only `check` goes on without them. */
  readonly failures: readonly Problem[];
}

/** The commands that take a protocol's file, and those that take only a lesson's id otherwise. */
const TAKE_FILES = ['run', 'check', 'explore', 'shrink'];
const TAKE_IDS = ['check', 'explore'];

const SEARCHES = ['check', 'explore', 'shrink'];

const SOURCE_EXTENSION = /\.m?[jt]s$/i;

export async function loadProtocolArguments(
  command: Command,
  typed: readonly string[],
): Promise<Result<ProtocolArguments>> {
  const isTrusted = typed.includes('--trust');
  const isCheck = command === 'check';
  const args = typed
    .filter((arg) => arg !== '--trust')
    .flatMap((arg) => (isCheck ? expandWildcards(arg) : arg));
  const { switches } = getOptions(command);
  const takesValue = (arg: string) => /^--[^=]+$/.test(arg) && !switches.includes(arg.slice(2));
  const failures: Problem[] = [];
  const protocols: ProtocolScenario[] = [];
  for (const [index, arg] of args.entries()) {
    if (arg.startsWith('--') || takesValue(args[index - 1] ?? '')) continue;
    const origin = findOrigin(command, arg, isTrusted);
    if (origin === null) continue;
    const loaded = origin.ok ? await loadForCommand(command, origin.value) : origin;
    if (!loaded.ok && !isCheck) return loaded;
    if (loaded.ok) protocols.push(loaded.value);
    else failures.push(loaded);
    if (TAKE_IDS.includes(command) || protocols.at(-1)?.origin.file) args[index] = PROTOCOL_ID;
  }
  const [first] = protocols;
  return ok({ args: first && !isCheck ? replaceTitles(args, first) : args, protocols, failures });
}

/** A search takes a link's code under today's rules. A replay compares its verdicts with theirs. */
async function loadForCommand(
  command: Command,
  origin: ProtocolOrigin,
): Promise<Result<ProtocolScenario>> {
  if (!hasOldRules(origin.code) || command === 'diff') return loadProtocolScenario(origin);
  if (!SEARCHES.includes(command)) {
    const old = await loadProtocolScenario(origin);
    return old.ok ? ok(await addToday(old.value, origin.isTrusted)) : old;
  }
  const loaded = await loadProtocolScenario(upgradeSpec(origin));
  if (!loaded.ok) return err(`${SEARCHED_TODAY}\n${loaded.error}`, loaded);
  const notice = [SEARCHED_TODAY, loaded.value.notice].filter(Boolean).join('\n');
  return ok({ ...loaded.value, notice });
}

/** A pattern that matches nothing stays, and is reported as a missing file. */
function expandWildcards(arg: string): readonly string[] {
  const files = SOURCE_EXTENSION.test(arg) ? matchFiles(arg) : [];
  return files.length > 0 ? files : [arg];
}

/** Names the file or the title in a command's errors, and quotes the line of a mistake. */
export function nameProtocol(result: CommandResult, protocol: ProtocolScenario): CommandResult {
  const { origin, lesson } = protocol;
  const name = printable(origin.file ?? lesson.title);
  const { line, file } = result;
  const errors = result.errors.map((error, index) =>
    line && index === result.errors.length - 1
      ? locateError({ error, line, file }, origin)
      : error.replace(/(?<!#\/)playground\/protocol/g, () => name),
  );
  return { ...result, errors };
}

/** Returns null if the argument does not name a protocol. */
function findOrigin(
  command: string,
  arg: string,
  isTrusted: boolean,
): Result<ProtocolOrigin> | null {
  const isSource = SOURCE_EXTENSION.test(arg) && (isFile(arg) || !/[#?]/.test(arg));
  if (isSource && TAKE_FILES.includes(command)) return readProtocolFile(arg);
  if (isSource) {
    return err(`${command} takes a link. To get one, run ${formatCommand('run', arg)}`);
  }
  if (arg === STANDARD_INPUT && TAKE_IDS.includes(command)) return null;
  const link = readLinkArgument([arg]);
  if (link.ok && link.value.link.spec.scenario === PROTOCOL_ID) {
    const { code } = link.value.link.spec;
    if (code !== undefined) return ok({ code, isTrusted, file: null });
    return err('This run has no code. Name the protocol’s file instead, such as ./mine.ts.');
  }
  if (!link.ok && arg.includes(`${PROTOCOL_ID}?`)) return link;
  const meant = TAKE_FILES.includes(command) && !link.ok ? findMeantFile(arg) : undefined;
  if (meant) return err(printable(`${arg}: The file does not exist. Did you mean ${meant}?`));
  const isPath = /^\.\.?(?:[\\/]|$)/.test(arg) || isAbsolute(arg);
  const mayBeRunFile = command === 'shrink' && !isFolder(arg);
  return isPath && !link.ok && !mayBeRunFile && TAKE_FILES.includes(command)
    ? readProtocolFile(arg)
    : null;
}

/** Finds the protocol's file whose extension is misspelt. No lesson's id has an extension. */
function findMeantFile(arg: string): string | undefined {
  const stem = /^(.+)\.\w+$/.exec(arg)?.[1];
  if (stem === undefined || isFile(arg)) return undefined;
  return ['ts', 'mts', 'js', 'mjs'].map((extension) => `${stem}.${extension}`).find(isFile);
}

/** Lets `--variant` and `--claim` take a name as the protocol spells it. */
function replaceTitles(args: readonly string[], protocol: ProtocolScenario): string[] {
  return args
    .flatMap((arg) => /^(--variant|--claim)=(.*)$/.exec(arg)?.slice(1) ?? [arg])
    .map((arg, index, all) => {
      if (all[index - 1] === '--variant') return findVariantId(protocol, arg);
      return all[index - 1] === '--claim' ? findClaimId(protocol, arg) : arg;
    });
}
