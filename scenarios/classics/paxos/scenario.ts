/** Scenario: the protocol, with its lesson and the stored outcomes of its question. */
import { ms } from '../../../sim-core/base/time.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { defineScenario } from '../define-scenario.ts';
import { lesson } from './lesson.ts';
import sampled from './outcomes.json' with { type: 'json' };
import protocol from './protocol.ts';

/** The lesson’s deadline is too short for a live run, in which a proposal may need many ballots. */
const SETTLES = ms(3000);

const scripted = defineScenario(protocol, lesson, sampled);

export const scenario: Scenario = {
  ...scripted,
  build(...args) {
    const cluster = scripted.build(...args);
    return { ...cluster, live: { ...cluster.live, settles: SETTLES } };
  },
};
