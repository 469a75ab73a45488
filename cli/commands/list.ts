/** `lightcone list`: lists lessons with their concepts, variants and parameters. */
import { describeChoices, toLessonSubject, toParameterCard } from '../../sim-core/lesson/lesson.ts';
import type { Lesson, Parameter } from '../../sim-core/lesson/lesson.ts';
import type { Family } from '../../sim-core/lesson/family.ts';
import { listTolerances } from '../../sim-core/lesson/tolerance.ts';
import {
  commandResult,
  toJson,
  inputError,
  type CommandResult,
} from '../terminal/command-result.ts';
import { readArguments } from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import { selectLessons } from '../../sim-core/lesson/select-lessons.ts';
import { formatFacts, type Fact, type Terminal } from '../terminal/terminal.ts';

export function list(
  args: readonly string[],
  lessons: readonly Lesson[],
  terminal: Terminal,
  families: readonly Family[] = [],
): CommandResult {
  const read = readArguments(args, getOptions('list'));
  if (!read.ok) return inputError(read);
  const { names, switches } = read.value;
  const named = selectLessons(names, lessons);
  if (!named.ok) return inputError(named);
  if (switches.has('json'))
    return commandResult(toJson(named.value.map((lesson) => toJsonEntry(lesson, families))));
  const entries = named.value.map((lesson) => {
    const facts: Fact[] = [
      ['concept', lesson.concept],
      ['variants', lesson.variants.map(({ id }) => id).join(', ')],
      ['seed', String(lesson.seed)],
      ...lesson.parameters.map((one): Fact => [`--${one.name}`, describeParameter(one)]),
      ['source', formatSource(lesson)],
    ];
    return `${lesson.id}  ${lesson.title}\n${formatFacts(facts, terminal)}`;
  });
  return commandResult([...entries, ...(names.length === 0 ? [LIVE] : [])].join('\n\n'));
}

const LIVE = 'Run “lightcone list live” to see the live clusters.';

function toJsonEntry(lesson: Lesson, families: readonly Family[]) {
  const family = families.find(({ lessons }) => lessons.includes(lesson));
  const { id, title, variants, seed, parameters } = lesson;
  return {
    id,
    title,
    ...toLessonSubject(lesson),
    source: formatSource(lesson),
    variants: variants.map((one) => one.id),
    seed,
    parameters: parameters.map(toParameterCard),
    tolerates: listTolerances({ lesson, family }),
  };
}

/** "Each starts within: 0 to 1000 ms, default 60", "The server: 0 (restarts), 1 (is new)" */
function describeParameter(parameter: Parameter): string {
  const { title } = parameter;
  if (parameter.unit === 'text') return `${title}: text`;
  const { least, most, unit, usual, choices } = parameter;
  return choices
    ? `${title}: ${describeChoices(parameter).join(', ')}`
    : `${title}: ${`${least} to ${most} ${unit}`.trimEnd()}, default ${usual}`;
}

function formatSource({ source }: Lesson): string {
  return [source.document, source.where].filter(Boolean).join(', ');
}
