/** Validation of a sandbox's responses. The protocol's code can send anything. */
import { shorten } from '../../../../sim-core/base/packed.ts';
import {
  err,
  ERROR_CODES,
  ok,
  type Problem,
  type Result,
} from '../../../../sim-core/base/result.ts';
import { MAX_RECORDING_BYTES } from '../../../../sim-core/formats/exchange/recording/recording.ts';
import type { WorkerRequest, WorkerResponse } from '../../messages.ts';
import {
  checkSize,
  count,
  flag,
  listOf,
  object,
  oneOf,
  optional,
  recordOf,
  text,
} from './readers.ts';
import type { Reader } from './readers.ts';
import { checkRow, coverage, explainedStep, machine, probability } from './reports.ts';
import { races, samples, tally } from './reports.ts';
import { exactRunOf, lessonOf } from './run.ts';
import { updateOf } from './search.ts';

const MAX_ERROR_LENGTH = 1000;

const readProblem = object<Problem>({
  error: text,
  code: optional(oneOf(...ERROR_CODES)),
  line: optional(count),
});

/** An internal error becomes an input error, because the protocol's code may have caused it. */
export function readResponse(data: unknown, request: WorkerRequest): Result<WorkerResponse> {
  const { id } = request;
  try {
    checkSize(data, MAX_RECORDING_BYTES);
    const progress = request.type === 'check' ? (['progress'] as const) : [];
    const readType = oneOf(request.type, 'inputError', 'internalError', ...progress);
    const { type } = object({ type: readType })(data);
    if (type === 'progress') return ok({ type, id, ...object({ done: count, of: count })(data) });
    if (type === 'inputError' || type === 'internalError') {
      const problem = readProblem(data);
      const error = shorten(problem.error, MAX_ERROR_LENGTH);
      const lead = type === 'inputError' ? '' : 'The protocol could not be run: ';
      return ok({ type: 'inputError', id, ...problem, error: lead + error });
    }
    return ok({ type, id, ...fieldsOf(request)(data) } as WorkerResponse);
  } catch (error) {
    const reason = shorten(error instanceof Error ? error.message : String(error), 200);
    return err(`The protocol was stopped, because its result is invalid or too large (${reason}).`);
  }
}

/** Returns the reader for the fields of the response to a request. */
function fieldsOf(request: WorkerRequest): Reader<object> {
  switch (request.type) {
    case 'lesson':
      return object({ lesson: lessonOf(request.code) });
    case 'run':
      return object({ run: exactRunOf(request.spec) });
    case 'check':
      return object({ rows: listOf(checkRow) });
    case 'tally':
      return object({ tally });
    case 'samples':
      return object({ endings: samples });
    case 'races':
      return object({ report: races });
    case 'probability':
      return object({ report: probability });
    case 'machines':
      return object({ machines: listOf(machine) });
    case 'coverage':
      return object({ coverage: recordOf(coverage) });
    case 'steps':
      return object({ steps: listOf(explainedStep) });
    case 'search':
      return object({ found: updateOf(request.search), isOver: flag });
    default:
      throw new Error(`a protocol has no “${request.type}”`);
  }
}

export function isLastResponse(response: WorkerResponse): boolean {
  if (response.type === 'search') return response.isOver;
  return 'report' in response ? response.report.isOver : response.type !== 'progress';
}
