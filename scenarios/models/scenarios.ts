/** The models as scenarios. They are not in the lists of lessons, and load only on demand. */
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { MODELS } from './all.ts';
import { toScenario } from './to-scenario.ts';

export const SCENARIOS: readonly Scenario[] = MODELS.map(toScenario);
