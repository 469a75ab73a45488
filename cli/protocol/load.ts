/**
 * Loading of a user's protocol. A file is the user's own code, and runs in this process. The code
 * in a link or a shard is untrusted, and runs in QuickJS unless `--trust` is given.
 */
import { loadProtocolSource } from '../../quickjs/load-source.ts';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { err, ok, type Problem, type Result } from '../../sim-core/base/result.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { unpackCode } from '../../sim-core/spec/protocol-code.ts';
import { splitSource } from '../../sim-core/spec/protocol-source.ts';
import { readCarried } from '../../sim-core/spec/read-carried.ts';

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
  /** A line for the user, if trusted code has to run in QuickJS. */
  readonly notice?: string;
}

export async function loadProtocolScenario(
  origin: ProtocolOrigin,
): Promise<Result<ProtocolScenario>> {
  const source = unpackCode(origin.code);
  if (!source.ok) return source;
  const fallback: { notice?: string } = {};
  const loaded = await loadProtocolSource(source.value, origin.code, origin.isTrusted, (error) => {
    fallback.notice = locateError({ error }, origin);
  });
  if (!loaded.ok) return err(locateError(loaded, origin), loaded);
  return ok({ ...loaded.value, origin, ...fallback });
}

/** Returns null for a lesson. */
export function getOrigin(scenario: Scenario | ProtocolScenario | null): ProtocolOrigin | null {
  return scenario !== null && 'origin' in scenario ? scenario.origin : null;
}

/** Adds the file's name to an error, and quotes the line that the error names. */
export function locateError(problem: Problem, origin: ProtocolOrigin): string {
  const where = origin.file === null ? 'In the link’s code' : printable(origin.file);
  return [`${where}: ${printable(problem.error)}`, ...quoteLine(problem, origin)].join('\n');
}

const MAX_QUOTED_LENGTH = 200;

/** Returns a line of the user's code with its number, or nothing. */
export function quoteLine({ line, file }: Place, { code }: ProtocolOrigin): string[] {
  if (line === undefined) return [];
  const source = unpackCode(code);
  const text = source.ok ? findText(source.value, file)?.split('\n')[line - 1]?.trim() : '';
  return text ? [`  ${line} | ${printable(text.slice(0, MAX_QUOTED_LENGTH))}`] : [];
}

type Place = Pick<Problem, 'line' | 'file'>;

function findText(source: string, file: string | undefined): string | undefined {
  if (file === undefined) return splitSource(source).main;
  const carried = readCarried(source);
  return carried.ok ? carried.value?.files.find(({ name }) => name === file)?.text : undefined;
}
