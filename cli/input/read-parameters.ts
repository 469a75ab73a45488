/** Parameter values on the command line: `--param think=60`, or `--think 60` for `run`. */
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import type { Lesson } from '../../sim-core/lesson/lesson.ts';
import { PARAMETER, quoted } from '../../sim-core/spec/schema.ts';
import type { Settings } from '../../sim-core/spec/spec.ts';
import { parseNumber, type Arguments } from './arguments.ts';

/**
 * The values are validated later, with the spec.
 * @param lessons say which parameters are text
 * @param options the parameters that are also options of the command
 */
export function readParameters(
  { values, lists }: Arguments,
  lessons: readonly Pick<Lesson, 'parameters'>[],
  options: readonly string[] = [],
): Result<Settings> {
  const typed = [...values].filter(([name]) => options.includes(name));
  for (const pair of lists.get('param') ?? []) {
    const equals = pair.indexOf('=');
    const name = pair.slice(0, Math.max(0, equals));
    if (!PARAMETER.test(name)) {
      return err(`--param needs name=value, not ${quoted(pair)}.`);
    }
    if (typed.some(([known]) => known === name)) {
      return err(`The parameter ${quoted(name)} is given twice.`);
    }
    typed.push([name, pair.slice(equals + 1)]);
  }
  const texts = lessons
    .flatMap(({ parameters }) => parameters)
    .filter(({ unit }) => unit === 'text');
  const settings = typed.map(([name, text]) => {
    const isText = texts.some((one) => one.name === name);
    return [name, isText ? text : (parseNumber(text) ?? text)] as const;
  });
  return ok(Object.fromEntries(settings));
}

/** Returns the arguments that give a suggested command the same values. */
export function toParameterFlags(parameters: Settings = {}): string[] {
  return Object.entries(parameters).flatMap(([name, value]) => ['--param', `${name}=${value}`]);
}
