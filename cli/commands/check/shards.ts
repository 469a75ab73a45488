/** Shard files of `check`. Lessons and a user's protocol each have their own layout. */
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
import { listCheckBatches, type CheckPart } from '../../../sim-core/jobs/check.ts';
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import type { Settings } from '../../../sim-core/spec/spec.ts';
import {
  describeUnknownLesson,
  LESSONS_CHANGED,
  type ShardSet,
  type ShardWork,
} from '../../shards/shard-file.ts';

export interface Limits {
  readonly seeds: number;
  readonly states?: number;
  readonly effort?: number;
  /** Present if `--param` has fixed any. */
  readonly parameters?: Settings;
}

export interface CheckRequest {
  /** Without a variant, all variants of the lesson are checked. */
  readonly selected: readonly { readonly lesson: Lesson; readonly variant: string | undefined }[];
  readonly limits: Limits;
}

/** A shard reports one tally per batch, covering the seeds that were assigned to it. */
type LessonWork = ShardWork<
  { readonly lessons: ReturnType<typeof listBatches> } & Limits,
  readonly CheckPart[number]['tally'][]
>;

/** A shard has one result per variant. Each variant's search belongs to one shard. */
type ProtocolWork = ShardWork<
  { readonly code: string; readonly variants: readonly string[] } & Limits,
  CheckPart
>;

export type CheckShards = ShardSet<LessonWork> | ShardSet<ProtocolWork>;

/** @param parts one for each selected lesson */
export function toCheckWork(
  { selected, limits }: CheckRequest,
  parts: readonly CheckPart[],
): LessonWork | ProtocolWork {
  const lessons = listBatches(selected);
  const found = parts.flat();
  const code = selected[0]?.lesson.code;
  const { seeds, parameters } = limits;
  return code === undefined
    ? {
        command: 'check',
        asked: { lessons, seeds, ...(parameters && { parameters }) },
        found: found.map(({ tally }) => tally),
      }
    : {
        command: 'check',
        asked: { code, variants: lessons.map(({ variant }) => variant), ...limits },
        found,
      };
}

/** Returns the request and, for each of its lessons, the part of every shard. */
export function readCheckShards(
  shards: CheckShards,
  lessons: readonly Lesson[],
): Result<CheckRequest & { parts: (readonly CheckPart[])[] }> {
  if (isOfProtocol(shards)) {
    const { asked, found } = shards;
    return ok({
      selected: lessons.map((lesson) => select(lesson, asked.variants)),
      limits: asked,
      parts: [found],
    });
  }
  const { lessons: batches, ...limits } = shards.asked;
  const selected = [];
  for (const id of new Set(batches.map(({ scenario }) => scenario))) {
    const lesson = lessons.find((one) => one.id === id);
    if (!lesson) return err(describeUnknownLesson(id));
    selected.push(
      select(
        lesson,
        batches.flatMap(({ scenario, variant }) => (scenario === id ? variant : [])),
      ),
    );
  }
  if (JSON.stringify(listBatches(selected)) !== JSON.stringify(batches))
    return err(LESSONS_CHANGED);
  const parts = selected.map(({ lesson }) =>
    shards.found.map((tallies) =>
      tallies
        .filter((_, index) => batches[index]?.scenario === lesson.id)
        .map((tally) => ({ tally, search: null })),
    ),
  );
  return ok({ selected, limits, parts });
}

function isOfProtocol(shards: CheckShards): shards is ShardSet<ProtocolWork> {
  return 'code' in shards.asked;
}

function select(lesson: Lesson, variants: readonly string[]) {
  return { lesson, variant: new Set(variants).size === 1 ? variants[0] : undefined };
}

function listBatches(selected: CheckRequest['selected']) {
  return selected.flatMap(({ lesson, variant }) =>
    listCheckBatches(lesson, variant).map((batch) => ({ scenario: lesson.id, ...batch })),
  );
}
