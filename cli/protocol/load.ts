/**
 * Loading of a user's protocol. A file is the user's own code, and runs in this process. The code
 * in a link or a shard is untrusted, and runs in QuickJS unless `--trust` is given.
 */
import { loadProtocolSource } from '../../quickjs/load-source.ts';
import { printable } from '../../sim-core/base/quoted.ts';
import { err, ok, type Problem, type Result } from '../../sim-core/base/result.ts';
import { utf8Length } from '../../sim-core/base/utf8.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { MAX_SOURCE_BYTES, packCode, unpackCode } from '../../sim-core/spec/protocol-code.ts';
import { readSmallFile } from '../input.ts';

/** Plain data, so that a worker thread can load the same protocol. */
export interface ProtocolOrigin {
  /** The packed source. */
  readonly code: string;
  readonly isTrusted: boolean;
  /** The path as it was typed, or null if the code comes from a link. */
  readonly file: string | null;
}

export interface ProtocolScenario extends Scenario {
  readonly origin: ProtocolOrigin;
}

export async function loadProtocolScenario(
  origin: ProtocolOrigin,
): Promise<Result<ProtocolScenario>> {
  const source = unpackCode(origin.code);
  if (!source.ok) return source;
  const loaded = await loadProtocolSource(source.value, origin.code, origin.isTrusted);
  return loaded.ok ? ok({ ...loaded.value, origin }) : err(locateError(loaded, origin), loaded);
}

export function readProtocolFile(file: string): Result<ProtocolOrigin> {
  const source = readSource(file);
  return source.ok ? ok({ code: packCode(source.value), isTrusted: true, file }) : source;
}

/** Line ends become LF, so that a file gives the same links on every system. */
export function readSource(file: string): Result<string> {
  const text = readSmallFile(file, MAX_SOURCE_BYTES * 2);
  if (!text.ok) return err(`${printable(file)}: ${text.error}`);
  const source = text.value.replace(/\r\n?/g, '\n');
  if (utf8Length(source) <= MAX_SOURCE_BYTES) return ok(source);
  return err(`${printable(file)}: A protocol’s file can have at most 100 kB.`);
}

/** Returns null for a lesson. */
export function getOrigin(scenario: Scenario | ProtocolScenario | null): ProtocolOrigin | null {
  return scenario !== null && 'origin' in scenario ? scenario.origin : null;
}

/** Adds the file's name to an error, and quotes the line that the error names. */
export function locateError({ error, line }: Problem, origin: ProtocolOrigin): string {
  const where = origin.file === null ? 'In the link’s code' : printable(origin.file);
  return [`${where}: ${printable(error)}`, ...quoteLine(line, origin)].join('\n');
}

const MAX_QUOTED_LENGTH = 200;

/** Returns a line of the source with its number, or nothing. */
export function quoteLine(line: number | undefined, { code }: ProtocolOrigin): string[] {
  if (line === undefined) return [];
  const source = unpackCode(code);
  const text = source.ok ? source.value.split('\n')[line - 1]?.trim() : '';
  return text ? [`  ${line} | ${printable(text.slice(0, MAX_QUOTED_LENGTH))}`] : [];
}
