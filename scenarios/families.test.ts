/** Family manifests: the generated lists are current, and validation reports each mistake. */
import { describe, expect, it } from 'vitest';
import { validateFamily } from '../sim-core/run/validate-family.ts';
import type { Family } from '../sim-core/lesson/family.ts';
import type { Lesson } from '../sim-core/lesson/lesson.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { generateDeclarations } from '../scripts/update/declared.ts';
import { findStale } from '../scripts/update/files.ts';
import { findMistakes } from '../scripts/update/lessons.ts';
import { generateLessonLists } from '../scripts/update/lists.ts';
import { SCENARIOS } from './all.ts';
import { THEMES } from './cards.ts';
import { CATALOGUE } from './catalogue.ts';
import { FAMILIES } from './families.ts';
import { loadAllScenarios, loadScenariosFor } from './load.ts';
import { SYSTEMS } from './systems.ts';
import { findFamilies } from '../sim-core/testing/repository.ts';

it('the generated lists are up to date (`npm run update`)', async () => {
  expect(findStale(await generateDeclarations(CATALOGUE.map(({ id }) => id)))).toEqual([]);
  expect(findStale(await generateLessonLists())).toEqual([]);
});

it('the list of systems has every family’s folder, under its id', () => {
  expect(Object.keys(SYSTEMS).toSorted()).toEqual(findFamilies());
  expect(FAMILIES.map(({ id }) => id)).toEqual(Object.keys(SYSTEMS));
});

it('no manifest or lesson has a mistake', () => {
  expect(findMistakes()).toEqual([]);
});

it.each(FAMILIES)('the guide of $id names only known claims', ({ lessons, guide }) => {
  const known = lessons.flatMap(({ claims }) => claims.map(({ name }) => name));
  const named = Object.keys({ ...guide.happened, ...guide.claims });
  expect(named.filter((name) => !known.includes(name))).toEqual([]);
});

it('every lesson has a theme that the gallery knows', () => {
  const known = THEMES.map(({ theme }) => theme);
  expect(CATALOGUE.filter(({ theme }) => !known.includes(theme)).map(({ id }) => id)).toEqual([]);
});

it('loading a scenario loads its family, or all families if it is unknown', async () => {
  const loaded = await loadScenariosFor('raft/figure-8');
  expect(new Set(loaded.map(({ family }) => family?.id))).toEqual(new Set(['raft']));
  expect(await loadScenariosFor('raft/figure-9')).toEqual(SCENARIOS);
  expect(await loadScenariosFor('')).toEqual(SCENARIOS);
  expect(await loadScenariosFor('toString/x')).toEqual(SCENARIOS);
  expect(await loadAllScenarios()).toEqual(SCENARIOS);
});

describe('validation reports a mistake and its file for', () => {
  const raft = FAMILIES.find(({ id }) => id === 'raft')!;
  const scenarios = SCENARIOS.filter(({ family }) => family === raft);
  const [first, ...others] = raft.lessons;
  const [variant, ...variants] = first!.variants;

  const validate = (change: Partial<Family>, own: readonly Scenario[] = scenarios) =>
    validateFamily({ ...raft, ...change }, own);
  const validateLesson = (change: Partial<Lesson>) => {
    return validate({ lessons: [{ ...first!, ...change }, ...others] });
  };

  it('a lesson without a scenario, and a scenario without a lesson', () => {
    expect(validate({}, scenarios.slice(1))).toEqual([
      'scenarios/raft/family.ts: lesson “raft/election” has no scenario in ' +
        'scenarios/raft/scenarios.ts.',
    ]);
    expect(validate({ lessons: others })).toEqual([
      'scenarios/raft/family.ts: lesson “raft/election” has a scenario but is not listed.',
    ]);
  });

  it('duplicate lesson ids, within a family or across families', () => {
    const twice = 'scenarios/raft/family.ts: duplicate lesson “raft/election”.';
    expect(validate({ lessons: [...raft.lessons, first!] })).toEqual([twice]);
    expect(validateFamily(raft, scenarios, [{ ...raft, lessons: [first!] }])).toEqual([twice]);
  });

  it('an invalid text parameter', () => {
    const text = { name: 'who', title: 'Who', unit: 'text', most: 20, usual: '' } as const;
    expect(validateLesson({ parameters: [text, { ...text, usual: 'a'.repeat(20) }] })).toEqual([]);
    expect(validateLesson({ parameters: [{ ...text, most: 201 }] })).toEqual([
      'scenarios/raft/lessons/election/lesson.ts: the text parameter “who” can have ' +
        'at most 200 characters',
    ]);
    expect(validateLesson({ parameters: [{ ...text, usual: 'a\n' }] })).toEqual([
      expect.stringMatching(/the text parameter “who” .*line breaks/),
    ]);
  });

  it('missing choice names, and an outcome table with unknown names', () => {
    const way = { name: 'way', title: 'Way', unit: 'choice', least: 1, most: 3, usual: 1 } as const;
    const choices = ['by sea', 'by air', 'by land'];
    const outcomes = { parameter: 'way', claim: 'split-vote', title: 'How often' };
    const lesson = 'scenarios/raft/lessons/election/lesson.ts';
    expect(validateLesson({ parameters: [{ ...way, choices }], outcomes })).toEqual([]);
    expect(validateLesson({ parameters: [way] })).toEqual([`${lesson}: “way” has no choices`]);
    expect(validateLesson({ parameters: [{ ...way, unit: 'ms', choices }] })).toEqual([
      `${lesson}: “way” has choices, but its unit is not “choice”`,
    ]);
    expect(
      validateLesson({ parameters: [{ ...way, choices: ['by sea', 'by air', 'by sea'] }] }),
    ).toEqual([`${lesson}: “way” has 3 values, but its choices have 2 distinct names`]);
    const invalid = { ...outcomes, parameter: 'ways', claim: 'one-leader' };
    expect(validateLesson({ parameters: [{ ...way, choices }], outcomes: invalid })).toEqual([
      `${lesson}: the outcome table names the unknown choice parameter “ways”. Did you mean way?`,
      expect.stringMatching(/variant “equal” has no expectation for .* claim “one-leader”\. /),
    ]);
  });

  it('an unknown claim, wherever it is named', () => {
    const invalid = { ...variant!, expect: { ...variant!.expect, 'one-king': { is: 'holds' } } };
    expect(validateLesson({ variants: [invalid as typeof variant & object, ...variants] })).toEqual(
      [
        expect.stringMatching(
          /^scenarios\/raft\/lessons\/.*: variant “[\w-]+” expects .* claim “one-king”\./,
        ),
      ],
    );
    const goal = { variant: 'thre', by: 'seed', keeps: ['peace'], why: '' } as const;
    expect(validateLesson({ goal })).toEqual([
      expect.stringContaining('the goal names the unknown variant “thre”. Did you mean three'),
      expect.stringContaining('the goal keeps the unknown claim “peace”. Did you mean '),
    ]);
  });

  it('a table that names an unknown part', () => {
    const keeps = [{ shape: 'rows', part: 'rafd', field: 'log', title: 'Logs' }] as const;
    expect(validate({ guide: { keeps } })).toEqual([
      'scenarios/raft/family.ts: a table in the guide names the unknown part “rafd”. Did you ' +
        'mean raft, work or master?',
    ]);
  });

  it('a source that is not among the family’s documents', () => {
    expect(validateLesson({ source: { document: 'hearsay', where: '' } })).toEqual([
      'scenarios/raft/lessons/election/lesson.ts: the source “hearsay” is not one of ' +
        'the family’s documents',
    ]);
  });
});
