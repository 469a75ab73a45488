/**
 * Sharding (`--shard 3/8`) and the shard file format. Every machine splits the work in the same
 * way, so machines need no coordination.
 */
import manifest from '../../package.json' with { type: 'json' };
import { quoted } from '../../sim-core/base/text/quoted.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import type { Shard } from '../../sim-core/jobs/job.ts';
import { ENGINE_FORMAT } from '../../sim-core/base/engine-format.ts';
import { commandResult, inputError, type CommandResult } from '../terminal/command-result.ts';
import type { Arguments } from '../input/arguments.ts';
import { checkOutput, hashJson, writeOutput } from '../terminal/output-file.ts';

/** The parsed flags. `out` is the file to write, or null for standard output. */
export interface Sharding {
  readonly shard: Shard;
  readonly out: string | null;
}

/** Plain data. `asked` holds every input that determines the result, and is equal in all shards. */
export interface ShardWork<Request = object, Findings = unknown> {
  readonly command: 'check' | 'explore' | 'swarm' | 'soak' | 'test';
  readonly asked: Request;
  readonly found: Findings;
  /** The protocol's file as it was typed, for the commands that `merge` suggests. */
  readonly source?: string;
}

/** The request of a complete set of shards, and the findings of each shard. */
export type ShardSet<Work extends ShardWork> = Pick<Work, 'asked'> & {
  readonly found: readonly Work['found'][];
};

export interface ShardFile extends ShardWork {
  readonly shard: Shard;
  /** Checksum of all other fields. */
  readonly sha256: string;
}

/** The options that a command needs to support sharding. */
export const SHARD_OPTIONS = ['shard', 'out'] as const;

export const LESSONS_CHANGED = 'The lessons have changed since these shards were made.';

export function describeUnknownLesson(lesson: string): string {
  return `The shards are for the unknown lesson ${lesson}. Name its family with --family.`;
}

const MAX_SHARDS = 10_000;

const STAMP = {
  format: 'lightcone-shard',
  version: 1,
  lightcone: manifest.version,
  engine: ENGINE_FORMAT,
};

/** Returns null without `--shard`. Checks the output file before any work starts. */
export function parseSharding({ values }: Pick<Arguments, 'values'>): Result<Sharding | null> {
  const typed = values.get('shard');
  const out = values.get('out') ?? null;
  if (typed === undefined) return out === null ? ok(null) : err('--out needs --shard.');
  const [, part = 0, of = 0] = (/^(\d+)\/(\d+)$/.exec(typed) ?? []).map(Number);
  if (part < 1 || of < part || MAX_SHARDS < of) {
    const form = `i/n, such as 3/8, with i from 1 to n and n at most ${MAX_SHARDS}`;
    return err(`--shard should be ${form}, not ${quoted(typed)}.`);
  }
  const error = out === null ? null : checkOutput(out);
  return error === null ? ok({ shard: { part, of }, out }) : err(error);
}

/**
 * True if the work item at this zero-based index belongs to the shard. Assignment is round-robin.
 */
export function isInShard({ part, of }: Shard, index: number): boolean {
  return index % of === part - 1;
}

/**
 * Writes a shard's result and exits with 0, whatever the result is. Only `merge` gives a verdict,
 * and a scheduler would keep retrying a shard that fails.
 */
export function writeShard(
  { shard, out }: Sharding,
  { command, asked, found, source }: ShardWork,
): CommandResult {
  const content = { ...STAMP, command, shard, asked, found, ...(source && { source }) };
  const text = escapeNonAscii(JSON.stringify({ ...content, sha256: computeChecksum(content) }));
  if (out === null) return commandResult(text);
  const error = writeOutput(out, `${text}\n`);
  if (error !== null) return inputError(error);
  return commandResult(`Wrote shard ${shard.part} of ${shard.of} to ${out}.`);
}

/** Accepts only an unmodified file that this exact version wrote. Never throws. */
export function readShardFile(text: string): Result<ShardFile> {
  // `npm run` prints a banner on standard output.
  const bare = text.replace(/^(?:\s*> .*\n)*/, '').trim();
  const read = parseObject(bare);
  if (read === null) {
    const beginning = `{"format":"${STAMP.format}"`;
    const isOurs = beginning.startsWith(bare.slice(0, beginning.length));
    return err(isOurs ? 'The file is truncated.' : NO_SHARD);
  }
  const { sha256, ...content } = read;
  if (content['format'] !== STAMP.format) return err(NO_SHARD);
  if (describeVersion(content) !== describeVersion(STAMP)) {
    return err(
      `The file is from ${describeVersion(content)}, but this is ${describeVersion(STAMP)}.`,
    );
  }
  if (sha256 !== computeChecksum(content))
    return err('The file was modified after it was written.');
  return ok(read as unknown as ShardFile);
}

const NO_SHARD = 'The file is not a shard.';

type Fields = { readonly [field: string]: unknown };

function parseObject(text: string): Fields | null {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' ? (value as Fields | null) : null;
  } catch {
    return null;
  }
}

function describeVersion({ lightcone, engine, version }: Fields): string {
  const [release, ...formats] = [lightcone, engine, version].map((one) => JSON.stringify(one));
  return `Lightcone ${release?.replaceAll('"', '')} (engine ${formats[0]}, file ${formats[1]})`;
}

function computeChecksum(content: object): string {
  return hashJson(JSON.stringify(content));
}

/** PowerShell's `>` decodes output with the machine's code page, so the file is pure ASCII. */
function escapeNonAscii(json: string): string {
  const escaped = (one: string) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return json.replace(/[^ -~]/g, escaped);
}
