/** Validation of a sandbox's responses. The protocol's code can send anything. */
import * as z from 'zod/mini';
import { shorten } from '../../../../sim-core/conventions/packed.ts';
import {
  err,
  ERROR_CODES,
  ok,
  type Problem,
  type Result,
} from '../../../../sim-core/base/result.ts';
import { MAX_RECORDING_BYTES } from '../../../../sim-core/formats/exchange/recording/recording.ts';
import { coverageSchema } from '../../../../sim-core/reports/check.ts';
import { listOf, objectOf, recordOf, text, whole } from '../../../../sim-core/reports/fields.ts';
import type { Accidents } from '../../../../sim-core/run/live/accidents.ts';
import type { WorkerRequest, WorkerResponse } from '../../messages.ts';
import { partSchema, planSchema, readJobUpdate, signOfLifeSchema } from './job.ts';
import { createLessonSchema } from './lesson.ts';
import { readLiveView } from './live.ts';
import { explainedStep, machine } from './machines.ts';
import { parse } from './parse.ts';
import { readExactRun } from './run.ts';
import { checkSize } from './size.ts';

const MAX_ERROR_LENGTH = 1000;

const problemSchema = objectOf<Problem>({
  error: text,
  code: z.optional(z.enum(ERROR_CODES)),
  line: z.optional(whole),
  file: z.optional(text),
});

const accidentsSchema = objectOf<Accidents>({
  idle: listOf(text),
  failingLater: listOf(text),
});

/** An internal error becomes an input error, because the protocol's code may have caused it. */
export function readResponse(data: unknown, request: WorkerRequest): Result<WorkerResponse> {
  const { id } = request;
  try {
    checkSize(data, MAX_RECORDING_BYTES);
    const types = z.enum([...listResponseTypes(request), 'inputError', 'internalError']);
    const { type } = parse(z.object({ type: types }), data);
    if (type === 'inputError' || type === 'internalError') {
      const problem = parse(problemSchema, data);
      const error = shorten(problem.error, MAX_ERROR_LENGTH);
      const lead = type === 'inputError' ? '' : 'The protocol could not be run: ';
      return ok({ type: 'inputError', id, ...problem, error: lead + error });
    }
    return ok({ type, id, ...readFields(data, type, request) } as WorkerResponse);
  } catch (error) {
    const reason = shorten(error instanceof Error ? error.message : String(error), 200);
    return err(`The protocol was stopped, because its result is invalid or too large (${reason}).`);
  }
}

function listResponseTypes(request: WorkerRequest): string[] {
  if (request.type === 'run' && request.asks) return ['run', 'job'];
  const step = request.type === 'job' && request.step?.do;
  return step === 'plan' ? ['plan'] : step === 'run' ? ['job', 'part'] : [request.type];
}

function readFields(data: unknown, type: string, request: WorkerRequest): object {
  switch (request.type) {
    case 'lesson':
      return parse(z.object({ lesson: createLessonSchema(request.code) }), data);
    case 'run':
      if (type === 'job') return parse(signOfLifeSchema, data);
      return { run: readExactRun(parse(z.object({ run: z.unknown() }), data).run, request) };
    case 'live':
      return { live: readLiveView(parse(z.object({ live: z.unknown() }), data).live, request) };
    case 'machines':
      return parse(z.object({ machines: listOf(machine) }), data);
    case 'coverage':
      return parse(z.object({ coverage: recordOf(coverageSchema) }), data);
    case 'accidents':
      return parse(z.object({ accidents: accidentsSchema }), data);
    case 'steps':
      return parse(z.object({ steps: listOf(explainedStep) }), data);
    case 'job':
      if (type === 'plan') return parse(planSchema, data);
      return type === 'part' ? parse(partSchema, data) : readJobUpdate(data, request);
    default:
      throw new Error(`a protocol has no “${request.type}”`);
  }
}
