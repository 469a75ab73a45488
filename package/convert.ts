/**
 * Conversions between the library's types and the engine's. They have a file of their own so that
 * the engine's types stay out of the published declarations.
 */
import type { Lesson } from '../sim-core/lesson/lesson.ts';
import type { ParsedLink } from '../sim-core/spec/link.ts';
import { compareReplay } from '../sim-core/spec/replay.ts';
import type { RunResult } from '../sim-core/run/run.ts';
import { parseSpec, parseLink } from '../sim-core/spec/schema.ts';
import { summarizeRun } from '../sim-core/run/steps/example.ts';
import { writeRunLink } from '../sim-core/spec/link.ts';
import { unwrap } from './input-error.ts';
import type { Run, RunSpec } from './runs.ts';

/** Treats a spec as a link without a fingerprint. */
export function toLink(input: RunSpec | string): ParsedLink {
  if (typeof input === 'string') return unwrap(parseLink(input));
  return { spec: unwrap(parseSpec(omitUndefined(input))), view: {} };
}

/** Drops fields that are `undefined`, which most callers use to mean omitted. */
export function omitUndefined(input: object): object {
  return Object.fromEntries(
    Object.entries({ ...input }).filter(([, value]) => value !== undefined),
  );
}

export function toRun(request: ParsedLink, result: RunResult, lesson: Lesson): Run {
  const { ends, fingerprint, measured, notApplied } = result;
  const { same } = compareReplay(request, fingerprint);
  return {
    ...summarizeRun(result, lesson),
    ends,
    measured,
    link: writeRunLink(result),
    same,
    notApplied,
  };
}
