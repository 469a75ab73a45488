/** `lightcone list`: lists lessons with their variants and parameters. */
import { choiceWords, parameterCard } from '../sim-core/run/lesson.ts';
import type { Lesson, Parameter } from '../sim-core/run/lesson.ts';
import { answer, json, refusal, type Answer } from './answer.ts';
import { readArguments } from './arguments.ts';
import { namedLessons } from '../sim-core/run/named-lessons.ts';
import { indented, table, type Terminal } from './terminal.ts';

export function list(
  args: readonly string[],
  lessons: readonly Lesson[],
  { ink, width }: Terminal,
): Answer {
  const read = readArguments(args, { switches: ['json'], values: [] });
  if (!read.ok) return refusal(read.error);
  const { names, switches } = read.value;
  const named = namedLessons(names, lessons);
  if (!named.ok) return refusal(named.error);
  if (switches.has('json')) return answer(json(named.value.map(asJson)));
  const entries = named.value.map((lesson) => {
    const facts = [
      [ink.soft('variants'), lesson.variants.map(({ id }) => id).join(', ')],
      [ink.soft('seed'), String(lesson.seed)],
      ...lesson.parameters.map((one) => [ink.soft(`--${one.name}`), parameterWords(one)]),
      [ink.soft('source'), sourceOf(lesson)],
    ];
    return `${lesson.id}  ${lesson.title}\n${indented(table(facts, width - 2), 2)}`;
  });
  return answer(entries.join('\n\n'));
}

function asJson(lesson: Lesson) {
  const { id, title, variants, seed, parameters } = lesson;
  return {
    id,
    title,
    source: sourceOf(lesson),
    variants: variants.map((one) => one.id),
    seed,
    parameters: parameters.map(parameterCard),
  };
}

/** "Each starts within: 0 to 1000 ms, default 60", "The server: 0 (restarts), 1 (is new)" */
function parameterWords(parameter: Parameter): string {
  const { title } = parameter;
  if (parameter.unit === 'text') return `${title}: text`;
  const { least, most, unit, usual, choices } = parameter;
  return choices
    ? `${title}: ${choiceWords(parameter).join(', ')}`
    : `${title}: ${least} to ${most} ${unit}, default ${usual}`;
}

function sourceOf({ source }: Lesson): string {
  return `${source.document}, ${source.where}`;
}
