/**
 * The page's worker. Lessons are simulated here, off the main thread. It has the page's origin and
 * no content security policy, so it must never load a user's protocol (see `app/worker/sandbox/`).
 */
import { loadScenarios, gradeAttempt } from './grading.ts';
import { withLatestBuild } from './latest-build.ts';
import { prefetchRun, takePrefetched } from './prefetch.ts';
import { createWork, serve, toRunResponse, type Port } from './serve.ts';
import type { Responses, WorkRequest } from './serve.ts';

/** The worker's global scope, which the DOM types do not declare. */
interface WorkerScope extends Port {
  /** Link of the first run that the page will request, or ''. */
  readonly name: string;
}

const scope = globalThis as unknown as WorkerScope;

// A load failure is reported when the page requests the run.
if (scope.name !== '') prefetchRun(scope.name).catch(() => undefined);

serve(scope, loadWork);

async function loadWork(request: WorkRequest): Promise<Responses> {
  if (request.type === 'grade') return [await gradeAttempt(request)].values();
  const { scenario } = 'spec' in request ? request.spec : request;
  const parameters = 'spec' in request ? request.spec.parameters : undefined;
  // A script on the page can send a value of any type.
  const scenarios = (await loadScenarios(String(scenario), parameters)).map(withLatestBuild);
  if (request.type === 'introduction') {
    const { runIntroduction } = await import('../../sim-core/run/display/introduction-run.ts');
    return [toRunResponse(request.id, runIntroduction(scenarios, scenario))].values();
  }
  const run = request.type === 'run' && takePrefetched(request.spec, request.asks ?? false);
  return run ? [toRunResponse(request.id, run)].values() : createWork(request, scenarios);
}
