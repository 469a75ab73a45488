/** `lightcone explore <id>`: exhaustive model checking, depth-bounded search, or sampling. */
import { MODELS } from '../scenarios/models/all.ts';
import { count, grouped } from '../sim-core/base/numbers-in-words.ts';
import { mergedReport, partOf, type SearchPart } from '../sim-core/explore/states/parts.ts';
import {
  MEGABYTE,
  type SearchOptions,
  type SearchReport,
} from '../sim-core/explore/states/report.ts';
import { searchStates, type StateSearch } from '../sim-core/explore/states/search.ts';
import { notOnStates } from '../sim-core/run/footings.ts';
import type { Scenario, Smallest } from '../sim-core/run/scenario.ts';
import { answer, json, refusal, type Answer } from './answer.ts';
import { readArguments, type Arguments } from './arguments.ts';
import { askedIn, OPTIONS, subjectOf, type Asked } from './explore/asked.ts';
import { seedsAnswer } from './explore/seeds.ts';
import { statesAnswer, type Telling } from './explore/states.ts';
import { LESSONS_CHANGED, SHARD_OPTIONS, shardAnswer, shardingOf } from './shard-file.ts';
import { unknownWords, type Work } from './shard-file.ts';
import { indented, table, type Terminal } from './terminal.ts';

export function explore(
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
): Answer {
  const read = readArguments(args, { ...OPTIONS, values: [...OPTIONS.values, ...SHARD_OPTIONS] });
  if (!read.ok) return refusal(read.error);
  const isJson = read.value.switches.has('json');
  if (read.value.names.join() === 'models') return listModels(isJson, terminal);
  const asked = askedIn(read.value, scenarios);
  if (!asked.ok) return refusal(asked.error);
  const { id, variant, options } = asked.value;
  const subject = subjectOf(asked.value, scenarios);
  const telling = { asked: asked.value, subject, isJson, terminal };
  if (read.value.values.has('seeds')) return bySeeds(read.value, telling);
  if (!subject.isSmallest && options.depth === undefined) {
    const ways = 'Use --depth for a bounded search, or --seeds for sampling.';
    const reasons = subject.scenario ? Object.values(notOnStates(subject.scenario, variant)) : [];
    const why = [...new Set(reasons)].filter((one) => !one.includes('no minimal model.'));
    return refusal([`${id}, ${variant}, has no minimal model.`, ...why, ways].join(' '));
  }
  if (read.value.values.has('shard') && options.depth === undefined) {
    return refusal('Only a depth-bounded search can be sharded. Add a depth, such as --depth 20.');
  }
  const sharding = shardingOf(read.value);
  if (!sharding.ok) return refusal(sharding.error);
  if (sharding.value === null) {
    return statesAnswer(searched(subject.config, options, terminal).report(), telling);
  }
  const { shard } = sharding.value;
  const found = partOf(searched(subject.config, { ...options, shard }, terminal));
  return shardAnswer(sharding.value, { command: 'explore', asked: asked.value, found });
}

export type ExploreWork = Work<Asked, SearchPart>;

/** Merges the results of all shards into the result that a single machine would print. */
export function mergedExplore(
  { asked, found }: { asked: Asked; found: readonly SearchPart[] },
  isJson: boolean,
  scenarios: readonly Scenario[],
  terminal: Terminal,
): Answer {
  const { id, variant } = asked;
  const known = [...MODELS, ...scenarios.map(({ lesson }) => lesson)].find((one) => one.id === id);
  if (!known) return refusal(unknownWords(id));
  if (!known.variants.some((one) => one.id === variant)) return refusal(LESSONS_CHANGED);
  const subject = subjectOf(asked, scenarios);
  return statesAnswer(mergedReport(found), { asked, subject, isJson, terminal });
}

/** Number of states between two progress updates. */
const AT_ONCE = 20_000;

function searched(config: Smallest, options: SearchOptions, terminal: Terminal): StateSearch {
  const began = performance.now();
  // A depth-bounded search continues after a violation, as every shard does.
  const search = searchStates(config, { ...options, endsAtViolation: options.depth === undefined });
  while (search.advance(AT_ONCE)) {
    terminal.progress(progressWords(search.report(), performance.now() - began));
  }
  terminal.progress('');
  return search;
}

function progressWords({ states, depth, bytes, expected }: SearchReport, milliseconds: number) {
  const far = `${grouped(states)} states, depth ${depth}, ${Math.ceil(bytes / MEGABYTE)} MB`;
  if (expected === null) return `${far}; no time estimate yet`;
  const seconds = Math.ceil(((expected - states) / states) * (milliseconds / 1000));
  return `${far}; about ${count(seconds, 'second')} left`;
}

function bySeeds({ values, lists, switches }: Arguments, telling: Telling): Answer {
  const typed = [...values.keys(), ...lists.keys(), ...switches];
  const other = typed.find((option) => !['seeds', 'variant', 'claim', 'json'].includes(option));
  if (other !== undefined) return refusal(`--${other} cannot be combined with --seeds.`);
  const { scenario } = telling.subject;
  if (scenario === null)
    return refusal('--seeds needs a lesson. A standalone model can only be model-checked.');
  return seedsAnswer(scenario, Number(values.get('seeds')), telling);
}

function listModels(isJson: boolean, { ink, width }: Terminal): Answer {
  if (isJson) return answer(json(MODELS));
  const told = MODELS.map(({ id, about, source, variants, size, published }) => {
    const rows = [
      ...variants.map((variant) => [variant.id, variant.about]),
      ...(size ? [[ink.soft('--size'), `${size.of} (${size.usual})`]] : []),
      [ink.soft('source'), source],
      ...(published ? [[ink.soft('states'), `${grouped(published.states)}: ${published.by}`]] : []),
    ];
    return `${table([[id, about]], width)}\n${indented(table(rows, width - 2), 2)}`;
  });
  return answer(told.join('\n\n'));
}
