/**
 * Outcome table of a lesson: how often its claim is violated for each choice of a parameter. A
 * check always runs the default choice. The other choices need extra runs.
 */
import type { ChoiceRow } from '../../lesson/check-row.ts';
import type { Lesson, NumberParameter } from '../../lesson/lesson.ts';
import type { Settings } from '../../spec/spec.ts';
import { NO_OUTCOMES, type Tally } from './tally.ts';

/** Returns the parameter settings to run: the defaults first, then each other choice. */
export function settingsToCheck(lesson: Lesson): readonly Settings[] {
  const parameter = findTableParameter(lesson);
  const others = parameter ? listValues(parameter).filter((one) => one !== parameter.usual) : [];
  return [{}, ...others.map((value) => ({ [parameter?.name ?? '']: value }))];
}

/** @param tallies one variant's tallies, one for each of `settingsToCheck` */
export function choiceRows(lesson: Lesson, tallies: readonly Tally[]): readonly ChoiceRow[] {
  const parameter = findTableParameter(lesson);
  if (!parameter || !lesson.outcomes) return [];
  const { name, usual } = parameter;
  const { claim } = lesson.outcomes;
  const settings = settingsToCheck(lesson);
  return listValues(parameter).map((value, index) => {
    const tally = tallies[settings.findIndex((one) => (one[name] ?? usual) === value)];
    const { violated } = tally?.claims[claim] ?? NO_OUTCOMES;
    return {
      parameter: name,
      value,
      choice: parameter.choices?.[index] ?? '',
      runs: tally?.runs ?? 0,
      violated: violated.times,
      first: violated.first,
    };
  });
}

function findTableParameter({ parameters, outcomes }: Lesson): NumberParameter | undefined {
  return parameters
    .filter((one) => one.unit !== 'text')
    .find(({ name }) => name === outcomes?.parameter);
}

function listValues({ least, most }: NumberParameter): readonly number[] {
  return Array.from({ length: most - least + 1 }, (_, index) => least + index);
}
