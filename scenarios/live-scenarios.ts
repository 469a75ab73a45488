/** Every live cluster's scenario, loaded at once, for tests and the build. */
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { loadLiveScenarios } from './load.ts';

export const SCENARIOS: readonly Scenario[] = await loadLiveScenarios();
