/** Scenario: the protocol, with its lesson and the stored outcomes of its question. */
import { ms } from '../../../../sim-core/base/time.ts';
import type { Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { defineScenario } from '../define-scenario.ts';
import { lesson } from './lesson.ts';
import sampled from './outcomes.json' with { type: 'json' };
import protocol from './protocol.ts';

/** After a fault, a proposer that backs off needs longer than the lesson's deadline. */
const SETTLES = ms(3000);
/** A duel gets only the deadline again, because it would end once its ballots run out. */
const DUEL = 'retries-at-once';

const scripted = defineScenario(protocol, lesson, sampled);

export const scenario: Scenario = {
  ...scripted,
  build(variant, ...settings) {
    const cluster = scripted.build(variant, ...settings);
    const settles = (variant === DUEL && cluster.ends) || SETTLES;
    return { ...cluster, live: { ...cluster.live, settles } };
  },
};
