/** Views of a live run. Each worker continues its own latest run. */
import { toProblem } from '../../sim-core/base/result.ts';
import { isLiveId } from '../../sim-core/lesson/live.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { NarrateScript } from '../../sim-core/run/live/captions/telling.ts';
import { createLiveServer } from '../../sim-core/run/live/server.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { WorkerRequest, WorkerResponse } from './messages.ts';
import { hideInScenario, hideInView } from './hidden-answers.ts';

const server = createLiveServer();

let narrateScript: NarrateScript | undefined;

/** A live system has its own narrator, so a visit to one does not fetch the lessons'. */
export async function loadNarrator(scenario: string): Promise<void> {
  if (isLiveId(scenario)) return;
  const { narrateLesson } = await import('../../sim-core/run/live/captions/lessons/narrator.ts');
  narrateScript = narrateLesson;
}

/** Simulates a run before the page asks for it. The server then only has to continue it. */
export function prefetchLive(scenarios: readonly Scenario[], spec: RunSpec): void {
  server(scenarios, { spec }, narrateScript);
}

export function serveLive(
  scenarios: readonly Scenario[],
  request: Extract<WorkerRequest, { type: 'live' }>,
): WorkerResponse {
  const { id, spec, hidden = [] } = request;
  const hides = hidden.length > 0;
  const shown = scenarios.map((one) => {
    return hides && one.lesson.id === spec.scenario ? hideInScenario(one, hidden) : one;
  });
  const view = server(shown, request, narrateScript);
  if (!view.ok) return { type: 'inputError', id, ...toProblem(view) };
  return { type: 'live', id, live: hides ? hideInView(view.value, hidden) : view.value };
}
