import { expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { createEditChallenge } from '../../../sim-core/teaching/edit-challenge.ts';
import { scenario } from '../../store/lessons/split-ring/scenario.ts';
import { forgetfulMajority } from './forgetful-majority.ts';

it('accepts a solution that was stored for the released variant', () => {
  const interventions = [
    { do: 'fault', at: ms(450), fault: crash('N2') },
    { do: 'fault', at: ms(460), fault: restart('N2') },
  ] as const;
  const spec = {
    scenario: scenario.lesson.id,
    variant: 'quorum',
    seed: 3,
    parameters: {},
    interventions,
  };
  const attempt = { challenge: forgetfulMajority.card.id, link: writeLink({ spec, view: {} }) };
  const result = createEditChallenge(forgetfulMajority, scenario).grade(attempt);
  expect(result).toMatchObject({ value: { solved: true } });
});
