/** `lightcone run <id>`: runs a lesson once. */
import { ok, wrong, type Result } from '../sim-core/base/result.ts';
import { prepareRun } from '../sim-core/run/prepare.ts';
import { runBuilt } from '../sim-core/run/run.ts';
import type { Scenario } from '../sim-core/run/scenario.ts';
import { PARAMETER, parseSpec, quoted, type LooseSpec } from '../sim-core/run/schema.ts';
import { refusal, type Answer } from './answer.ts';
import { asNumber, readArguments, type Arguments } from './arguments.ts';
import { MANNERS, mannerOf, needsTrace, report } from './report.ts';
import type { Terminal } from './terminal.ts';

export function run(
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
): Answer {
  const parameters = parametersOf(scenarios);
  const read = readArguments(args, {
    switches: MANNERS,
    values: ['variant', 'seed', ...parameters],
    lists: ['param'],
  });
  if (!read.ok) return refusal(read.error);
  const manner = mannerOf(read.value.switches);
  if (!manner.ok) return refusal(manner.error);
  const spec = specOf(read.value, parameters, scenarios);
  if (!spec.ok) return refusal(spec.error);
  const prepared = prepareRun(scenarios, spec.value);
  if (!prepared.ok) return refusal(prepared.error);
  const { scenario, built } = prepared.value;
  const result = runBuilt(built, prepared.value.spec, { record: needsTrace(manner.value) });
  const made = { result, lesson: scenario.lesson, links: built.network.links };
  return report(made, manner.value, terminal);
}

/** Lists the parameters of all lessons. They are validated once the lesson is known. */
function parametersOf(scenarios: readonly Scenario[]): string[] {
  const names = scenarios.flatMap(({ lesson }) => lesson.parameters.map(({ name }) => name));
  return [...new Set(names)];
}

function specOf(
  read: Arguments,
  parameters: readonly string[],
  scenarios: readonly Scenario[],
): Result<LooseSpec> {
  const { names, values } = read;
  const [scenario, ...more] = names;
  if (scenario === undefined) {
    return wrong('Name a lesson to run. Run “lightcone list” to see all.');
  }
  if (more.length > 0)
    return wrong(`Unexpected argument ${quoted(more[0])}. Name only one lesson.`);
  const typed = typedIn(read, parameters);
  if (!typed.ok) return typed;
  const lesson = scenarios.find(({ lesson }) => lesson.id === scenario)?.lesson;
  const texts = (lesson?.parameters ?? []).filter(({ unit }) => unit === 'text');
  const settings = typed.value.map(([name, text]) => {
    return [name, texts.some((one) => one.name === name) ? text : asNumber(text)] as const;
  });
  return parseSpec({
    scenario,
    ...(values.has('variant') ? { variant: values.get('variant') } : {}),
    ...(values.has('seed') ? { seed: asNumber(values.get('seed')) } : {}),
    parameters: Object.fromEntries(settings),
  });
}

type Typed = readonly [name: string, text: string];

/** Reads parameter values given as `--think 60` or as `--param think=60`. */
function typedIn({ values, lists }: Arguments, names: readonly string[]): Result<readonly Typed[]> {
  const typed = [...values].filter(([name]) => names.includes(name));
  for (const pair of lists.get('param') ?? []) {
    const equals = pair.indexOf('=');
    const name = pair.slice(0, Math.max(0, equals));
    if (!PARAMETER.test(name)) {
      return wrong(`--param needs name=value, not ${quoted(pair)}.`);
    }
    if (typed.some(([known]) => known === name)) {
      return wrong(`The parameter ${quoted(name)} is given twice.`);
    }
    typed.push([name, pair.slice(equals + 1)]);
  }
  return ok(typed);
}
