/** Opening of any job, and the inline executor, which runs its tasks in the calling thread. */
import type * as z from 'zod/mini';
import { finish, type Computation, type ProgressListener } from '../base/computation.ts';
import { borrowRealm } from '../conventions/realm.ts';
import { err, ok, type Result } from '../base/result.ts';
import type { Scenario } from '../lesson/scenario.ts';
import { isLiveId } from '../lesson/live.ts';
import { fixParameters, whyModelIgnoresFixed } from '../run/fix-parameters.ts';
import { NOT_SEARCHABLE } from '../run/live/not-searchable.ts';
import { prepareRun } from '../run/prepare.ts';
import { parseWith } from '../spec/field-schemas.ts';
import { hasOldRules, PROTOCOL_ID } from '../spec/protocol-link.ts';
import { parseSpec } from '../spec/schema.ts';
import { openBug } from './bug.ts';
import { openCheck } from './check.ts';
import { openExplore, openModels } from './explore.ts';
import { openGuided } from './guided.ts';
import { runTask, TaskQueue, type Job, type JobFactory, type Shard } from './job.ts';
import { openLiveness } from './liveness.ts';
import { openProbability, openRaces } from './races.ts';
import { openCoverage, openEndings, openOutcomes, openSample } from './sample.ts';
import {
  JOB_SCHEMAS,
  type JobName,
  type JobOptions,
  type JobRequest,
  type JobResult,
} from './schemas.ts';
import { openFailure, openShrink } from './shrink.ts';
import { openSwarm } from './swarm.ts';

const FACTORIES: { readonly [Name in JobName]: JobFactory<Name> } = {
  check: openCheck,
  explore: openExplore,
  liveness: openLiveness,
  swarm: openSwarm,
  guided: openGuided,
  shrink: openShrink,
  failure: openFailure,
  bug: openBug,
  races: openRaces,
  probability: openProbability,
  sample: openSample,
  endings: openEndings,
  outcomes: openOutcomes,
  coverage: openCoverage,
  models: openModels,
};

const MODEL_SEARCHES: readonly JobName[] = ['explore', 'liveness', 'swarm', 'guided'];

/** The jobs whose results speak of all runs of a variant. */
const SEARCHES: readonly JobName[] = ['check', ...MODEL_SEARCHES];

/** Each front end upgrades a link's code first, so that its results link to today's runs. */
const ONLY_REPLAYS = 'The rules of an earlier release only replay a run. Search the code’s file.';

export interface OpenJob<Name extends JobName = JobName> extends Job<JobResult<Name>> {
  readonly scenario: Scenario;
  /** Another thread opens the same job from this request. */
  readonly request: Pick<JobRequest, 'job' | 'spec'>;
}

/** Validates a request, which may come from a script. */
export function openJob<Name extends JobName>(
  request: JobRequest<Name>,
  scenarios: readonly Scenario[],
): Result<OpenJob<Name>> {
  const name: Name = request.job;
  const given = parseSpec(request.spec);
  if (!given.ok) return given;
  const options = parseWith<z.ZodMiniType>(JOB_SCHEMAS[name].request, request);
  if (!options.ok) return options;
  const prepared = prepareRun(scenarios, given.value);
  if (!prepared.ok) return prepared;
  if (hasOldRules(prepared.value.spec.code)) return err(ONLY_REPLAYS);
  const parameters = request.fixesParameters === true ? given.value.parameters : {};
  const fixed = fixParameters(prepared.value.scenario, parameters);
  if (!fixed.ok) return fixed;
  const scenario = fixed.value;
  const { variant } = prepared.value.spec;
  const refusal = MODEL_SEARCHES.includes(name) ? whyModelIgnoresFixed(scenario, variant) : null;
  if (refusal !== null) return err(refusal);
  if (isLiveId(given.value.scenario) && SEARCHES.includes(name)) return err(NOT_SEARCHABLE);
  const contradiction = findContradiction(name, scenario, variant, given.value.variant);
  if (contradiction) return contradiction;
  // The compiler cannot tell that the schema and the factory have the same name.
  const job = FACTORIES[name](
    { ...prepared.value, scenario, given: given.value },
    options.value as JobOptions<Name>,
  );
  return job.ok ? ok({ ...exemptFromTotal(job.value, scenario), scenario, request }) : job;
}

/**
 * A job has its own budget of steps, and a sandbox limits each step. The sandbox's total would
 * depend on which tasks a thread has run, so it does not apply.
 */
function exemptFromTotal<Output>(job: Job<Output>, { withoutTotal }: Scenario): Job<Output> {
  if (!withoutTotal) return job;
  return {
    ...job,
    *run(task) {
      const computation = withoutTotal(() => job.run(task));
      for (;;) {
        const next = withoutTotal(() => computation.next());
        if (next.done) return next.value;
        yield next.value;
      }
    },
    conclude: (part) => withoutTotal(() => job.conclude(part)),
  };
}

let latest: { key: string; scenario: Scenario | undefined; job: Result<OpenJob> } | undefined;

/** Keeps the latest job open, because a worker's tasks share state machines and memoized steps. */
export function reopenJob(request: JobRequest, scenarios: readonly Scenario[]): Result<OpenJob> {
  const key = JSON.stringify(request);
  const scenario = scenarios.find(({ lesson }) => lesson.id === request.spec.scenario);
  if (latest?.key !== key || latest.scenario !== scenario) {
    latest = { key, scenario, job: openJob(request, scenarios) };
  }
  return latest.job;
}

/** Runs all tasks, or those of one shard, and merges their parts. */
export function* runTasks<Output>(job: Job<Output>, shard?: Shard): Computation<unknown, Output> {
  const parts = [yield* runQueue(job, job.plan(shard))];
  if (!job.planFollowUps) return parts[0];
  for (const tasks of job.planFollowUps(parts[0], shard)) parts.push(yield* runQueue(job, tasks));
  return job.merge(parts);
}

function* runQueue<Output>(
  job: Job<Output>,
  tasks: Iterable<unknown>,
): Computation<unknown, Output> {
  const queue = new TaskQueue(tasks);
  for (const [task, complete] of queue) complete(yield* runTask(job, task));
  return job.merge(queue.parts);
}

export function runJob<Name extends JobName>(
  request: JobRequest<Name>,
  scenarios: readonly Scenario[],
  onProgress?: ProgressListener<JobResult<Name>>,
): Result<JobResult<Name>> {
  const job = openJob<Name>(request, scenarios);
  if (!job.ok) return job;
  return borrowRealm(() => job.value.conclude(finish(runTasks(job.value), onProgress)));
}

/** Only a search relies on a protocol's `longTimers`, so any run of it still replays. */
function findContradiction(name: JobName, scenario: Scenario, variant: string, named?: string) {
  const isSearch = SEARCHES.includes(name) || name === 'shrink';
  if (!isSearch || scenario.lesson.id !== PROTOCOL_ID) return undefined;
  const hasAll = named === undefined && (name === 'check' || name === 'shrink');
  return (hasAll ? scenario.lesson.variants.map(({ id }) => id) : [variant])
    .map((id) => scenario.checkLongTimers?.(id))
    .find((result) => result?.ok === false);
}
