/** Parsing of untrusted data with a schema. */
import * as z from 'zod/mini';
import type { Json } from '../../../../sim-core/base/json.ts';
import { flag, listOf, recordOf, text } from '../../../../sim-core/reports/fields.ts';

/** Without `abortEarly`, a forged response could fill the page's memory with millions of issues. */
const CONTEXT = { abortEarly: true, error: describeIssue };

export const absent = z.optional(z.never());
export const emptyList = listOf(z.never());

export const json: z.ZodMiniType<Json> = z.lazy(() =>
  z.union([text, z.number(), flag, z.null(), listOf(json), recordOf(json)]),
);

/** Returns the value without unknown fields, or throws. */
export function parse<T>(schema: z.ZodMiniType<T>, value: unknown): T {
  const parsed = schema.safeParse(value, CONTEXT);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new Error([...(issue?.path ?? []), issue?.message].join(': '));
}

function describeIssue(issue: z.core.$ZodRawIssue): string {
  if (issue.code === 'invalid_value') return `expected ${issue.values.map(String).join(' or ')}`;
  return issue.code === 'invalid_type' ? `expected ${issue.expected}` : 'invalid value';
}
