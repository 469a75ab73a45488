/** `lightcone explore <id>`: exhaustive model checking, depth-bounded search, or sampling. */
import { MODELS } from '../../scenarios/models/all.ts';
import { count, formatNumber } from '../../sim-core/base/format.ts';
import { describeProgress } from '../../sim-core/explore/search-protocol.ts';
import {
  mergeShards,
  toShardResult,
  type ShardResult,
} from '../../sim-core/explore/states/shards.ts';
import { MEGABYTE, type SearchOptions, type SearchReport } from '../../sim-core/reports/search.ts';
import { searchStates, type StateSearch } from '../../sim-core/explore/states/search.ts';
import { whyNotModelChecked } from '../../sim-core/run/claim-coverage.ts';
import type { Scenario, MinimalModel } from '../../sim-core/lesson/scenario.ts';
import { commandResult, toJson, inputError, type CommandResult } from '../command-result.ts';
import { readArguments, type Arguments } from '../arguments.ts';
import {
  parseExploreRequest,
  OPTIONS,
  buildTarget,
  type ExploreRequest,
} from './explore/request.ts';
import { exploreLiveness } from './explore/liveness.ts';
import { sampleSeeds } from './explore/seeds.ts';
import { reportSearch, type ExploreContext } from './explore/states.ts';
import { LESSONS_CHANGED, SHARD_OPTIONS, writeShard, parseSharding } from '../shard-file.ts';
import { describeUnknownLesson, type ShardWork } from '../shard-file.ts';
import { indent, formatTable, throttleProgress, type Terminal } from '../terminal.ts';

export function explore(
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
): CommandResult {
  const read = readArguments(args, { ...OPTIONS, values: [...OPTIONS.values, ...SHARD_OPTIONS] });
  if (!read.ok) return inputError(read.error);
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
  if (!sharding.ok) return inputError(sharding.error);
  if (sharding.value === null) {
    return reportSearch(runSearch(subject.config, options, terminal).report(), context);
  }
  const { shard } = sharding.value;
  const code = subject.scenario.lesson.code;
  const asked = { ...request.value, ...(code !== undefined && { code }) };
  const found = toShardResult(runSearch(subject.config, { ...options, shard }, terminal));
  return writeShard(sharding.value, { command: 'explore', asked, found });
}

export type ExploreWork = ShardWork<ExploreRequest, ShardResult>;

/** Merges the results of all shards into the result that a single machine would print. */
export function mergeExplore(
  { asked: request, found }: { asked: ExploreRequest; found: readonly ShardResult[] },
  isJson: boolean,
  scenarios: readonly Scenario[],
  terminal: Terminal,
): CommandResult {
  const { id, variant } = request;
  const known = [...MODELS, ...scenarios.map(({ lesson }) => lesson)].find((one) => one.id === id);
  if (!known) return inputError(describeUnknownLesson(id));
  if (!known.variants.some((one) => one.id === variant)) return inputError(LESSONS_CHANGED);
  const subject = buildTarget(request, scenarios);
  return reportSearch(mergeShards(found), { asked: request, subject, isJson, terminal });
}

const STATES_PER_ADVANCE = 1000;

function runSearch(config: MinimalModel, options: SearchOptions, terminal: Terminal): StateSearch {
  const began = performance.now();
  const showProgress = throttleProgress(terminal);
  // A depth-bounded search continues after a violation, as every shard does.
  const search = searchStates(config, { ...options, endsAtViolation: options.depth === undefined });
  while (search.advance(STATES_PER_ADVANCE)) {
    showProgress(() => {
      const report = search.report();
      const { states, depth } = report;
      const size = config.derived
        ? describeProgress(search)
        : `${formatNumber(states)} states, depth ${depth}`;
      return `${size}; ${describeCost(report, performance.now() - began)}`;
    });
  }
  terminal.progress('');
  return search;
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
  const allowed = ['seeds', 'variant', 'size', 'claim', 'json'];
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
    return `${formatTable([[id, about]], width)}\n${indent(formatTable(rows, width - 2), 2)}`;
  });
  return commandResult(entries.join('\n\n'));
}
