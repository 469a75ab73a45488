/** Test fixture: the counter lesson with a choice parameter and an outcome table. */
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { scenario as counter } from '../store/lessons/counter/scenario.ts';

const { lesson } = counter;

export const withChoices: Scenario = {
  ...counter,
  lesson: {
    ...lesson,
    parameters: [
      ...lesson.parameters,
      {
        name: 'start',
        title: 'The clients start',
        unit: 'choice',
        least: 0,
        most: 2,
        usual: 1,
        choices: ['together', 'as usual', 'far apart'],
      },
    ],
    outcomes: { parameter: 'start', claim: 'update-lost', title: 'How often an update is lost' },
  },
  build(variant, { start = 1, ...parameters }, texts) {
    const within = [0, parameters['think'] ?? 0, 1000][start] ?? 0;
    return counter.build(variant, { ...parameters, think: within }, texts);
  },
};
