/**
 * The `check` job. It runs seeds, and compares each claim's outcomes with its expectation. A user's
 * protocol is also model-checked, whereas a lesson has the stored results of its searches.
 */
import { ok } from '../base/result.ts';
import { checkProtocolRows } from '../explore/check-protocol.ts';
import { lessonRows, listBatches, type RunBatch } from '../explore/lesson-rows.ts';
import { checkModel } from '../explore/search-protocol.ts';
import { serializeTally, sumTallies, type SerializedTally } from '../explore/serialized-tally.ts';
import { NO_RUNS, tallyRuns } from '../explore/tally.ts';
import type { Lesson } from '../lesson/lesson.ts';
import type { SeedRange } from '../reports/sample.ts';
import type { SearchReport } from '../reports/search.ts';
import { withCoverage } from '../run/claim-coverage.ts';
import { PROTOCOL_ID } from '../spec/protocol-code.ts';
import { splitSeeds, takeShard, type Job, type JobFactory } from './job.ts';
import type { JobResult } from './schemas.ts';

/** A range of seeds from one batch, or else the search of the batch's variant. */
export interface CheckTask extends RunBatch {
  /** Index of the batch. */
  readonly index: number;
  readonly seeds?: SeedRange;
}

/** One entry for each batch. Shard files hold this. */
export type CheckPart = readonly {
  readonly tally: SerializedTally;
  readonly search: SearchReport | null;
}[];

export const openCheck: JobFactory<'check'> = ({ scenario, given }, { seeds, states }) => {
  const batches = listCheckBatches(scenario.lesson, given.variant);
  const isProtocol = scenario.lesson.id === PROTOCOL_ID;
  const empty = { tally: serializeTally(NO_RUNS), search: null };
  return ok<Job<JobResult<'check'>, CheckTask, CheckPart>>({
    plan(shard) {
      const tasks = batches.map((batch, index) => ({ ...batch, index }));
      const ranges = splitSeeds({ first: 1, last: seeds });
      const sampling = tasks.flatMap((task) => ranges.map((range) => ({ ...task, seeds: range })));
      // A search takes longest, so it starts first.
      return [isProtocol && states > 0 ? tasks : [], sampling].flatMap((list) =>
        takeShard(list, shard),
      );
    },
    *run(task) {
      yield {};
      const found = task.seeds
        ? { tally: serializeTally(tallyRuns(scenario, task, task.seeds)) }
        : { search: yield* checkModel(scenario, task.variant, states) };
      return batches.map((_, index) => (index === task.index ? { ...empty, ...found } : empty));
    },
    merge: (parts) =>
      batches.map((_, index) => {
        const { tally, search } = sumBatch(parts, index);
        return { tally: serializeTally(tally), search };
      }),
    conclude(part) {
      const all = batches.map((batch, index) => ({ ...batch, ...sumBatch([part], index) }));
      const rows = isProtocol
        ? all.flatMap(({ variant, tally, search }) =>
            checkProtocolRows(scenario, variant, tally, search),
          )
        : withCoverage(lessonRows(scenario, all), scenario);
      return ok({ rows });
    },
  });
};

/** @param variant defaults to all variants */
export function listCheckBatches(lesson: Lesson, variant?: string): readonly RunBatch[] {
  return listBatches(
    lesson,
    lesson.variants.map(({ id }) => id).filter((id) => id === (variant ?? id)),
  );
}

function sumBatch(parts: readonly CheckPart[], index: number) {
  const own = parts.flatMap((part) => part[index] ?? []);
  return {
    tally: sumTallies(own.map(({ tally }) => tally)),
    search: own.find(({ search }) => search)?.search ?? null,
  };
}
