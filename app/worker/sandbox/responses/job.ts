/** Validation of the responses about a job. The job's own schema validates its result. */
import * as z from 'zod/mini';
import { JOB_SCHEMAS, type JobResult } from '../../../../sim-core/jobs/schemas.ts';
import { timingSchema } from '../../../../sim-core/reports/check.ts';
import {
  flag,
  listOf,
  MAX_ITEMS,
  number,
  text,
  word,
} from '../../../../sim-core/reports/fields.ts';
import { integer } from '../../../../sim-core/spec/field-schemas.ts';
import type { CounterexampleRun, JobMessage } from '../../job-messages.ts';
import { parse } from './parse.ts';
import { checkCode, readRun } from './run.ts';
import { check } from './size.ts';

const MAX_TASKS = 100_000;

const update = z.object({
  isOver: flag,
  milliseconds: number,
  result: z.optional(z.unknown()),
  counterexamples: z.optional(listOf(z.unknown(), MAX_ITEMS)),
});

/** Tasks and parts need no schema, because only a sandbox of the same code reads them. */
export const planSchema = z.object({ tasks: z.nullable(listOf(z.unknown(), MAX_TASKS)) });
export const partSchema = z.object({ part: z.unknown(), isFinal: flag });

/** A run with a question sends these while it works out the answers. */
export const signOfLifeSchema = z.object({ isOver: z.literal(false), milliseconds: number });

export function readJobUpdate(data: unknown, request: JobMessage): object {
  const { result, counterexamples, ...rest } = parse(update, data);
  return {
    ...rest,
    ...((rest.isOver || result !== undefined) && { result: readResult(result, request) }),
    ...(counterexamples && {
      counterexamples: counterexamples.map((one) => readCounterexample(one, request)),
    }),
  };
}

/** Also rejects what a schema allows only for lessons: other code, citations and measures. */
function readResult(value: unknown, { job, spec }: JobMessage): JobResult {
  const result = parse<JobResult>(JOB_SCHEMAS[job].result, value);
  if ('examples' in result) for (const example of result.examples) checkCode(example.spec, spec);
  if ('report' in result && result.report && 'spec' in result.report)
    checkCode(result.report.spec, spec);
  check(
    !('models' in result && result.models.some(({ published }) => published)),
    'no published count',
  );
  check(!('by' in result && result.by), 'no question with a measure');
  return result;
}

function readCounterexample(value: unknown, { spec }: JobMessage): CounterexampleRun {
  const run = readRun(parse(z.object({ run: z.unknown() }), value).run, spec);
  const { length } = run.trace;
  const steps = listOf(z.object({ event: integer('it', -1, length - 1), sentence: text }));
  const until = integer('it', -1, length);
  const timing = z.optional(timingSchema);
  const schema = z.object({ claim: word, steps, until, timing, test: text });
  return { ...parse(schema, value), run };
}
