/** Every lesson's scenario, loaded at once, for tests and scripts. */
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { loadAllScenarios } from './load.ts';

export const SCENARIOS: readonly Scenario[] = await loadAllScenarios();
