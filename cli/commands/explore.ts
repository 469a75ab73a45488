/** `lightcone explore <id>`: exhaustive model checking, depth-bounded search, or sampling. */
import { MODELS } from '../../scenarios/models/all.ts';
import { finish } from '../../sim-core/base/computation.ts';
import { count, formatNumber } from '../../sim-core/base/text/format.ts';
import { openJob, runTasks, type OpenJob } from '../../sim-core/jobs/execute.ts';
import type { Shard } from '../../sim-core/jobs/job.ts';
import { MEGABYTE, type SearchReport } from '../../sim-core/reports/search.ts';
import { whyNotModelChecked } from '../../sim-core/run/display/claim-coverage.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import {
  commandResult,
  formatResult,
  inputError,
  toJson,
  type CommandResult,
} from '../terminal/command-result.ts';
import { readArguments, type Arguments } from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import {
  buildTarget,
  parseExploreRequest,
  toSubject,
  withCode,
  type ExploreRequest,
} from './explore/request.ts';
import { exploreLiveness } from './explore/liveness.ts';
import { sampleSeeds } from './explore/seeds.ts';
import { reportSearch, type ExploreContext } from './explore/states.ts';
import { LESSONS_CHANGED, parseSharding, writeShard, type ShardSet } from '../shards/shard-file.ts';
import { describeUnknownLesson, type ShardWork } from '../shards/shard-file.ts';
import { formatBlock, formatTable, withProgress, type Terminal } from '../terminal/terminal.ts';
import { mergeSwarm, type SwarmRequest } from './explore/swarm.ts';

export function explore(
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
): CommandResult {
  const read = readArguments(args, getOptions('explore'));
  if (!read.ok) return inputError(read);
  if (read.value.values.has('seed'))
    return inputError('--seed needs --swarm. Did you mean --seeds?');
  const isJson = read.value.switches.has('json');
  if (read.value.names.join() === 'models') return listModels(isJson, terminal);
  const request = parseExploreRequest(read.value, scenarios);
  if (!request.ok) return inputError(request);
  const { id, variant, options } = request.value;
  const subject = buildTarget(request.value, scenarios);
  const context = { asked: request.value, subject, isJson, terminal };
  if (read.value.switches.has('liveness')) return exploreLiveness(read.value, context);
  if (read.value.values.has('states')) return inputError('--states needs --liveness.');
  if (read.value.values.has('seeds')) return exploreSeeds(read.value, context);
  if (!subject.isMinimalModel && options.depth === undefined) {
    const advice = 'Use --depth for a bounded search, or --seeds for sampling.';
    const reasons = Object.values(whyNotModelChecked(subject.scenario, variant));
    const why = new Set(
      reasons.flatMap(({ code, sentence }) => (code === 'no-model' ? [] : sentence)),
    );
    return inputError([`${id}, ${variant}, has no minimal model.`, ...why, advice].join(' '));
  }
  if (read.value.values.has('shard') && options.depth === undefined) {
    return inputError(
      'Only a depth-bounded search can be sharded. Add a depth, such as --depth 20.',
    );
  }
  const sharding = parseSharding(read.value);
  if (!sharding.ok) return inputError(sharding);
  const job = openSearch(context);
  if (!job.ok) return inputError(job);
  const part = runSearch(job.value, sharding.value?.shard, terminal);
  if (sharding.value === null) return formatResult(job.value.conclude(part), reportSearch, context);
  // The part of one shard lists one search.
  const [found] = part as unknown[];
  return writeShard(sharding.value, { command: 'explore', asked: withCode(context), found });
}

export type SearchShards = ShardSet<ShardWork<ExploreRequest | SwarmRequest>>;

/** Merges the results of all shards into the result that a single machine would print. */
export function mergeSearches(
  { asked, found }: SearchShards,
  isJson: boolean,
  scenarios: readonly Scenario[],
  terminal: Terminal,
): CommandResult {
  const { id, variant } = asked;
  const known = [...MODELS, ...scenarios.map(({ lesson }) => lesson)].find((one) => one.id === id);
  if (!known) return inputError(describeUnknownLesson(id));
  if (!known.variants.some((one) => one.id === variant)) return inputError(LESSONS_CHANGED);
  const context = { asked, subject: buildTarget(asked, scenarios), isJson, terminal };
  if ('searches' in asked) return mergeSwarm(found, { ...context, asked });
  const job = openSearch(context);
  return formatResult(job.ok ? job.value.conclude(found) : job, reportSearch, context);
}

function openSearch({ asked, subject }: ExploreContext) {
  const { options, growth } = asked;
  return openJob({ job: 'explore', ...toSubject(asked), options, ...(growth && { growth }) }, [
    subject.scenario,
  ]);
}

function runSearch(job: OpenJob<'explore'>, shard: Shard | undefined, terminal: Terminal): unknown {
  const began = performance.now();
  return withProgress(terminal, (show) =>
    finish(runTasks(job, shard), ({ text, result }) => {
      if (!text || !result) return;
      show({
        text: () => `${text()}; ${describeCost(result().report, performance.now() - began)}`,
      });
    }),
  );
}

function describeCost({ states, bytes, expected }: SearchReport, milliseconds: number): string {
  const memory = `${Math.ceil(bytes / MEGABYTE)} MB`;
  if (expected === null) return `${memory}; no time estimate yet`;
  const seconds = Math.ceil(((expected - states) / states) * (milliseconds / 1000));
  return `${memory}; about ${count(seconds, 'second')} left`;
}

function exploreSeeds(
  { values, lists, switches }: Arguments,
  context: ExploreContext,
): CommandResult {
  const typed = [...values.keys(), ...lists.keys(), ...switches];
  const allowed = ['seeds', 'variant', 'param', 'size', 'claim', 'json'];
  const other = typed.find((option) => !allowed.includes(option));
  if (other !== undefined) return inputError(`--${other} cannot be combined with --seeds.`);
  return sampleSeeds(context.subject.scenario, Number(values.get('seeds')), context);
}

function listModels(isJson: boolean, { ink, width }: Terminal): CommandResult {
  if (isJson) return commandResult(toJson(MODELS));
  const entries = MODELS.map(({ id, about, source, variants, size, published }) => {
    const rows = [
      ...variants.map((variant) => [variant.id, variant.about]),
      ...(size ? [[ink.soft('--size'), `${size.of} (${size.usual})`]] : []),
      [ink.soft('source'), source],
      ...(published
        ? [[ink.soft('states'), `${formatNumber(published.states)}: ${published.by}`]]
        : []),
    ];
    return `${formatTable([[id, about]], width)}\n${formatBlock(rows, width)}`;
  });
  return commandResult(entries.join('\n\n'));
}
