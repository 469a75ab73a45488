/**
 * Run prefetch. Simulates the run in the page's URL while the page is still loading. The result is
 * used only if the page requests exactly that run.
 */
import { loadScenariosFor } from '../../scenarios/load.ts';
import { canonical, type LooseJson } from '../../sim-core/base/json.ts';
import { ok, type Result } from '../../sim-core/base/result.ts';
import type { RunPayload } from '../../sim-core/run/display/display-run.ts';
import { startsWithQuestion } from '../../sim-core/spec/link-fields.ts';
import { parseLink } from '../../sim-core/spec/schema.ts';
import { opensLive } from '../../sim-core/lesson/live.ts';
import { findLesson, resolveSpec } from '../../sim-core/lesson/resolve.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { withLatestBuild } from './latest-build.ts';
import { buildRunPayload } from './run-payload.ts';

let prefetched: PrefetchedRun | null = null;

interface PrefetchedRun {
  readonly spec: string;
  readonly asks: boolean;
  readonly run: Result<RunPayload>;
}

/** Ignores an invalid link. The error is reported when the page requests the run. */
export async function prefetchRun(link: string): Promise<void> {
  const parsed = parseLink(link);
  if (!parsed.ok) return;
  const { spec: linkSpec } = parsed.value;
  const [scenarios, live] = await Promise.all([
    loadScenariosFor(linkSpec.scenario, linkSpec.parameters),
    opensLive(parsed.value) && import('./serve-live.ts'),
  ]);
  if (live) await live.loadNarrator(linkSpec.scenario);
  const lesson = findLesson(
    linkSpec.scenario,
    scenarios.map((scenario) => scenario.lesson),
  );
  const spec = lesson.ok ? resolveSpec(linkSpec, lesson.value) : lesson;
  const asks = startsWithQuestion(parsed.value);
  if (!spec.ok) return;
  if (live) return live.prefetchLive(scenarios.map(withLatestBuild), spec.value);
  prefetched = {
    spec: specKey(spec.value),
    asks,
    run: buildRunPayload(scenarios, spec.value, asks),
  };
}

/**
 * Returns the prefetched run at most once, because its buffers are transferred to the page. A
 * request that does not want the lesson's question can use the run too, unless the question changed
 * the spec.
 */
export function takePrefetched(spec: RunSpec, asks: boolean): Result<RunPayload> | null {
  const key = specKey(spec);
  const match = prefetched?.spec === key && (prefetched.asks || !asks) ? prefetched.run : null;
  prefetched = null;
  if (!match?.ok || asks) return match;
  return specKey(match.value.spec) === key ? ok({ ...match.value, question: null }) : null;
}

function specKey(spec: RunSpec): string {
  return canonical(spec as unknown as LooseJson);
}
