/** Every family says what is there, and a mistake in a manifest or a lesson is named. */
import { describe, expect, it } from 'vitest';
import { mistakesIn } from '../sim-core/run/check-family.ts';
import type { Family } from '../sim-core/run/family.ts';
import type { Lesson } from '../sim-core/run/lesson.ts';
import type { Scenario } from '../sim-core/run/scenario.ts';
import { findStale } from '../scripts/update/files.ts';
import { findMistakes } from '../scripts/update/lessons.ts';
import { generateFamilyLists, generateLessonLists } from '../scripts/update/lists.ts';
import { SCENARIOS } from './all.ts';
import { THEMES } from './cards.ts';
import { CATALOGUE } from './catalogue.ts';
import { FAMILIES } from './families.ts';
import { everyScenario, scenariosAround } from './load.ts';

it('the generated lists are up to date (`npm run update`)', async () => {
  expect(findStale(await generateLessonLists())).toEqual([]);
  expect(findStale(await generateFamilyLists())).toEqual([]);
});

it('no manifest or lesson has a mistake', () => {
  expect(findMistakes()).toEqual([]);
});

it.each(FAMILIES)('the guide of $id has words for known claims only', ({ lessons, guide }) => {
  const known = lessons.flatMap(({ claims }) => claims.map(({ name }) => name));
  const named = Object.keys({ ...guide.happened, ...guide.claims });
  expect(named.filter((name) => !known.includes(name))).toEqual([]);
});

it('every lesson has a theme that the gallery knows', () => {
  const known = THEMES.map(({ theme }) => theme);
  expect(CATALOGUE.filter(({ theme }) => !known.includes(theme)).map(({ id }) => id)).toEqual([]);
});

it('a scenario is loaded with its family, and with all others where there is none', async () => {
  const around = await scenariosAround('raft/figure-8');
  expect(new Set(around.map(({ family }) => family?.id))).toEqual(new Set(['raft']));
  expect(await scenariosAround('raft/figure-9')).toEqual(SCENARIOS);
  expect(await scenariosAround('')).toEqual(SCENARIOS);
  expect(await scenariosAround('toString/x')).toEqual(SCENARIOS);
  expect(await everyScenario()).toEqual(SCENARIOS);
});

describe('a mistake is named, with its file', () => {
  const raft = FAMILIES.find(({ id }) => id === 'raft')!;
  const scenarios = SCENARIOS.filter(({ family }) => family === raft);
  const [first, ...others] = raft.lessons;
  const [variant, ...variants] = first!.variants;

  const told = (change: Partial<Family>, own: readonly Scenario[] = scenarios) =>
    mistakesIn({ ...raft, ...change }, own);
  const toldOf = (change: Partial<Lesson>) => {
    return told({ lessons: [{ ...first!, ...change }, ...others] });
  };

  it('a lesson without a scenario, and a scenario without a lesson', () => {
    expect(told({}, scenarios.slice(1))).toEqual([
      'scenarios/raft/family.ts: its lesson “raft/election” has no scenario in ' +
        'scenarios/raft/scenarios.ts.',
    ]);
    expect(told({ lessons: others })).toEqual([
      'scenarios/raft/family.ts: it does not name the lesson “raft/election”, which has a ' +
        'scenario.',
    ]);
  });

  it('two lessons of one name, in one family or in two', () => {
    const twice = 'scenarios/raft/family.ts: there are two lessons “raft/election”.';
    expect(told({ lessons: [...raft.lessons, first!] })).toEqual([twice]);
    expect(mistakesIn(raft, scenarios, [{ ...raft, lessons: [first!] }])).toEqual([twice]);
  });

  it('a text that cannot be typed', () => {
    const text = { name: 'who', title: 'Who', unit: 'text', most: 20, usual: '' } as const;
    expect(toldOf({ parameters: [text, { ...text, usual: 'a'.repeat(20) }] })).toEqual([]);
    expect(toldOf({ parameters: [{ ...text, most: 201 }] })).toEqual([
      'scenarios/raft/election/lesson.ts: the text “who” can have at most 200 characters',
    ]);
    expect(toldOf({ parameters: [{ ...text, usual: 'a\n' }] })).toEqual([
      expect.stringMatching(/the text “who” should have no line breaks/),
    ]);
  });

  it('a choice without a name for each number, and a table of what there is not', () => {
    const way = { name: 'way', title: 'Way', unit: 'choice', least: 1, most: 3, usual: 1 } as const;
    const choices = ['by sea', 'by air', 'by land'];
    const outcomes = { parameter: 'way', claim: 'split-vote', title: 'How often' };
    const lesson = 'scenarios/raft/election/lesson.ts';
    expect(toldOf({ parameters: [{ ...way, choices }], outcomes })).toEqual([]);
    expect(toldOf({ parameters: [way] })).toEqual([`${lesson}: “way” has no choices`]);
    expect(toldOf({ parameters: [{ ...way, unit: 'ms', choices }] })).toEqual([
      `${lesson}: “way” has choices, and is no “choice”`,
    ]);
    expect(toldOf({ parameters: [{ ...way, choices: ['by sea', 'by air', 'by sea'] }] })).toEqual([
      `${lesson}: “way” is one of 3 numbers, and its choices have 2 names`,
    ]);
    const strange = { ...outcomes, parameter: 'ways', claim: 'one-leader' };
    expect(toldOf({ parameters: [{ ...way, choices }], outcomes: strange })).toEqual([
      `${lesson}: its table has a row for each choice of “ways”; did you mean “way”?`,
      expect.stringMatching(/its table asks of “equal” a claim “one-leader”; /),
    ]);
  });

  it('a claim that there is not, wherever it is named', () => {
    const strange = { ...variant!, expect: { ...variant!.expect, 'one-king': { is: 'holds' } } };
    expect(toldOf({ variants: [strange as typeof variant & object, ...variants] })).toEqual([
      expect.stringMatching(
        /^scenarios\/raft\/election\/lesson\.ts: variant “[\w-]+” expects a claim “one-king”; /,
      ),
    ]);
    const goal = { variant: 'thre', by: 'seed', keeps: ['peace'], why: '' } as const;
    expect(toldOf({ goal })).toEqual([
      expect.stringContaining('the goal is about a variant “thre”; did you mean “three”?'),
      expect.stringContaining('the goal keeps a claim “peace”; there are '),
    ]);
  });

  it('a table of a part that no node has', () => {
    const keeps = [{ shape: 'rows', part: 'rafd', field: 'log', title: 'Logs' }] as const;
    expect(told({ guide: { keeps } })).toEqual([
      'scenarios/raft/family.ts: its guide has a table of a part “rafd”; did you mean “raft”?',
    ]);
  });

  it('a source that is no document of the family', () => {
    expect(toldOf({ source: { document: 'hearsay', where: '' } })).toEqual([
      'scenarios/raft/election/lesson.ts: its source “hearsay” is no document of the family',
    ]);
  });
});
