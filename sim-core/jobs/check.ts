/**
 * The `check` job. It runs seeds, and compares each claim's outcomes with its expectation. A user's
 * protocol is also model-checked, whereas a lesson has the stored results of its searches. Guided
 * searches follow where the model checker is incomplete.
 */
import type { Computation } from '../base/computation.ts';
import { err, ok } from '../base/result.ts';
import { checkProtocolRows } from '../explore/check-protocol.ts';
import { searchVariant, type VariantSearchResult } from '../explore/guided/search-variant.ts';
import { planSearchesAfter, type GuidedTask } from '../explore/guided/plan.ts';
import { listOpenClaims } from '../explore/guided/targets.ts';
import { lessonRows, listBatches, type RunBatch } from '../explore/seeds/lesson-rows.ts';
import { checkModel, describeFindings } from '../explore/exhaustive/search-protocol.ts';
import {
  serializeTally,
  sumTallies,
  type SerializedTally,
} from '../explore/seeds/serialized-tally.ts';
import { NO_RUNS, tallyRuns } from '../explore/seeds/tally.ts';
import { listExpectedFailures } from '../lesson/bug.ts';
import type { Lesson } from '../lesson/lesson.ts';
import type { Scenario } from '../lesson/scenario.ts';
import type { SeedRange } from '../reports/sample.ts';
import type { SearchReport } from '../reports/search.ts';
import { applyStrict, STRICT_NEEDS_PROTOCOL } from '../reports/strict.ts';
import { withCoverage } from '../run/display/claim-coverage.ts';
import { PROTOCOL_ID } from '../spec/protocol-link.ts';
import { splitSeeds, takeShard, type Job, type JobFactory } from './job.ts';
import type { JobResult } from './schemas.ts';

/** A range of seeds from one batch, a guided search of its variant, or else the exhaustive one. */
export interface CheckTask extends RunBatch {
  /** Index of the batch. */
  readonly index: number;
  readonly seeds?: SeedRange;
  readonly guided?: GuidedTask & { readonly claims: readonly string[] };
}

/** One entry for each batch. Shard files hold this. */
export type CheckPart = readonly BatchPart[];

interface BatchPart {
  readonly tally: SerializedTally;
  readonly search: SearchReport | null;
  readonly guided?: readonly VariantSearchResult[];
}

export const openCheck: JobFactory<'check'> = ({ scenario, given }, options) => {
  const { seeds, states, effort, strict } = options;
  const batches = listCheckBatches(scenario.lesson, given.variant);
  const isProtocol = scenario.lesson.id === PROTOCOL_ID;
  // The author waits for the planted bugs, and the search of a correct variant takes longest.
  const rank = ({ variant }: RunBatch): number => (isProtocol && hasBug(scenario, variant) ? 0 : 1);
  const tasks = batches
    .map((batch, index) => ({
      ...batch,
      parameters: { ...scenario.fixed, ...batch.parameters },
      index,
    }))
    .sort((a, b) => rank(a) - rank(b));
  if (strict && !isProtocol) return err(STRICT_NEEDS_PROTOCOL);
  const empty = { tally: serializeTally(NO_RUNS), search: null };
  return ok<Job<JobResult<'check'>, CheckTask, CheckPart>>({
    plan(shard) {
      const ranges = splitSeeds({ first: 1, last: seeds });
      const sampling = tasks.flatMap((task) => ranges.map((range) => ({ ...task, seeds: range })));
      // Each shard must learn from the exhaustive search whether a guided one follows.
      const searches = takeShard(isProtocol && states > 0 ? tasks : [], effort ? undefined : shard);
      // A search takes longest, so it starts first.
      return [...searches, ...takeShard(sampling, shard)];
    },
    planFollowUps: (part, shard) =>
      tasks.flatMap((task) => {
        const search = part[task.index]?.search;
        const claims = search ? listOpenClaims(withOperations(scenario), task.variant, search) : [];
        const planned = search && claims.length > 0 ? planSearchesAfter(search, effort) : [];
        const searches = takeShard(planned, shard);
        return searches.length > 0
          ? [searches.map((one) => ({ ...task, guided: { ...one, claims } }))]
          : [];
      }),
    *run(task) {
      yield {};
      const found = yield* runCheckTask(scenario, task, states);
      for (const notice of isProtocol ? listNotices(scenario, task, found) : []) yield { notice };
      return batches.map((_, index) => (index === task.index ? { ...empty, ...found } : empty));
    },
    isFinal: (part) => part.some(({ guided }) => guided?.some(({ isFinal }) => isFinal)),
    merge: (parts) =>
      batches.map((_, index) => {
        const { tally, search, guided } = sumBatch(parts, index);
        return {
          tally: serializeTally(tally),
          search,
          ...(guided.length > 0 && { guided }),
        };
      }),
    conclude(part) {
      const all = batches.map((batch, index) => ({ ...batch, ...sumBatch([part], index) }));
      const rows = isProtocol
        ? all.flatMap(({ variant, ...found }) =>
            checkProtocolRows(withOperations(scenario), variant, found),
          )
        : withCoverage(lessonRows(scenario, all), scenario);
      return ok({ rows: strict ? applyStrict(rows) : rows });
    },
  });
};

function* runCheckTask(
  scenario: Scenario,
  task: CheckTask,
  states: number,
): Computation<Partial<BatchPart>, never> {
  const { variant, seeds, guided } = task;
  const watched = withOperations(scenario);
  if (seeds) return { tally: serializeTally(tallyRuns(watched, task, seeds)) };
  if (!guided) return { search: yield* checkModel(watched, variant, states) };
  return { guided: [yield* searchVariant(watched, variant, guided)] };
}

/** Tells of the violations that a task has found. */
function listNotices(
  scenario: Scenario,
  { variant }: CheckTask,
  part: Partial<BatchPart>,
): string[] {
  const { tally, guided = [] } = part;
  const seeded = tally ? Object.entries(sumTallies([tally]).claims) : [];
  // A later search does not count if an earlier one, on another core, ends the check.
  const counted = guided.filter(({ search }) => search === 1);
  const claims = [
    ...seeded.flatMap(([claim, { violated }]) => (violated.times > 0 ? claim : [])),
    ...counted.flatMap(({ violations }) => violations.map(({ claim }) => claim)),
  ];
  return describeFindings(scenario, variant, claims);
}

function hasBug({ lesson }: Scenario, id: string): boolean {
  const variant = lesson.variants.find((one) => one.id === id);
  return variant !== undefined && listExpectedFailures(lesson, variant).length > 0;
}

/** The check of a user's protocol also looks for stuck operations. */
function withOperations(scenario: Scenario): Scenario {
  return (scenario.lesson.id === PROTOCOL_ID && scenario.watchOperations?.()) || scenario;
}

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
    guided: own.flatMap(({ guided = [] }) => guided),
  };
}
