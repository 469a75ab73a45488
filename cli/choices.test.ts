/** Choice parameters in the terminal: the input is a number, and the output shows its name. */
import { expect, it } from 'vitest';
import { withChoices as scenario } from '../scenarios/testing/with-choices.ts';
import { lessonRows, listBatches } from '../sim-core/explore/seeds/lesson-rows.ts';
import { tallyRuns } from '../sim-core/explore/seeds/tally.ts';
import { formatChoiceTable } from './commands/check/choice-table.ts';
import { list } from './commands/list.ts';
import { run } from './commands/run.ts';

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 100, progress: () => undefined };
const { lesson } = scenario;

it('list shows the name of each choice', () => {
  const { out } = list([], [lesson], terminal);
  expect(out).toContain('--think   Each starts within: 0 to 1000 ms, default 60');
  expect(out).toContain('--start   The clients start: 0 (together), 1 (as usual), 2 (far apart)\n');
  const [listed] = JSON.parse(list(['--json'], [lesson], terminal).out);
  expect(listed.parameters).toEqual([
    { name: 'think', unit: 'ms', least: 0, most: 1000, usual: 60 },
    {
      name: 'start',
      unit: 'choice',
      least: 0,
      most: 2,
      usual: 1,
      choices: ['together', 'as usual', 'far apart'],
    },
  ]);
});

it('a choice is a number in flags and links, and a name in the output', () => {
  const { out } = run([lesson.id, '--start', '2'], [scenario], terminal);
  expect(out).toMatch(/ --start +far apart\n/);
  expect(out).toContain('&start=2&');
  expect(run([lesson.id], [scenario], terminal).out).not.toContain('start');
  expect(run([lesson.id, '--start', 'together'], [scenario], terminal).errors).toEqual([
    '“start” (The clients start) should be one of 0 (together), 1 (as usual) and 2 (far apart), ' +
      'not the text “together”.',
  ]);
});

it('check prints an outcome table only for a lesson that has one', () => {
  const tallied = listBatches(lesson, ['get-and-update', 'compare-and-swap']).map((lot) => {
    return { ...lot, tally: tallyRuns(scenario, lot, { first: 1, last: 8 }) };
  });
  const rows = lessonRows(scenario, tallied);
  expect(formatChoiceTable(lesson, rows, terminal).split('\n')).toEqual([
    'store/counter: How often an update is lost',
    '  --start  get-and-update  compare-and-swap',
    expect.stringMatching(/^ {2}0 {8}\d+% +0% +together$/),
    expect.stringMatching(/^ {2}1 {8}\d+% +0% +as usual$/),
    expect.stringMatching(/^ {2}2 {8}\d+% +0% +far apart$/),
  ]);
  const { outcomes: _, ...plain } = lesson;
  expect(formatChoiceTable(plain, rows, terminal)).toBe('');
});
