/** Token reuse. Without persistence, the Redis counter starts at 1 again after a restart. */
import { expect, it } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { run } from '../../../../sim-core/run/run.ts';
import { lesson } from './lesson.ts';
import { scenario } from './scenario.ts';

it('gives two owners the same token after a Redis restart, and the lesson says so', () => {
  const { verdicts } = run(scenario, {
    scenario: lesson.id,
    variant: 'all-checked',
    seed: lesson.seed,
    parameters: {},
    interventions: [
      { do: 'when', when: { kind: 'fact', type: 'holds' }, fault: crash('Redis') },
      { do: 'when', when: { kind: 'crash' }, fault: restart('Redis'), after: ms(1) },
    ],
  });
  expect(verdicts.find(({ claim }) => claim === 'token-grows')).toMatchObject({
    outcome: 'violated',
    sentence: expect.stringMatching(/has the same token\.$/),
  });
  expect(lesson.text.join(' ')).toContain('A Redis restart breaks the tokens.');
});
