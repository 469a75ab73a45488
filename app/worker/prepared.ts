/**
 * Run prefetch. Simulates the run in the page's URL while the page is still loading. The result is
 * used only if the page requests exactly that run.
 */
import { scenariosAround } from '../../scenarios/load.ts';
import { canonical, type Loose } from '../../sim-core/base/json.ts';
import { ok, type Result } from '../../sim-core/base/result.ts';
import { asksFirst, parseLink } from '../../sim-core/run/link.ts';
import { findLesson, resolveSpec } from '../../sim-core/run/resolve.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import type { ShownRun } from './messages.ts';
import { showRun } from './shown-run.ts';

let made: Prepared | null = null;

interface Prepared {
  readonly spec: string;
  readonly asks: boolean;
  readonly run: Result<ShownRun>;
}

/** Ignores an invalid link. The error is reported when the page requests the run. */
export async function prepare(link: string): Promise<void> {
  const parsed = parseLink(link);
  if (!parsed.ok) return;
  const { spec: asked } = parsed.value;
  const scenarios = await scenariosAround(asked.scenario);
  const lesson = findLesson(
    asked.scenario,
    scenarios.map((scenario) => scenario.lesson),
  );
  const spec = lesson.ok ? resolveSpec(asked, lesson.value) : lesson;
  const asks = asksFirst(parsed.value);
  if (!spec.ok) return;
  made = { spec: textOf(spec.value), asks, run: showRun(scenarios, spec.value, asks) };
}

/**
 * Returns the prefetched run at most once, because its buffers are transferred to the page. A
 * request without the question can use it too, unless the question changed the spec.
 */
export function takePrepared(spec: RunSpec, asks: boolean): Result<ShownRun> | null {
  const text = textOf(spec);
  const found = made?.spec === text && (made.asks || !asks) ? made.run : null;
  made = null;
  if (!found?.ok || asks) return found;
  return textOf(found.value.spec) === text ? ok({ ...found.value, question: null }) : null;
}

function textOf(spec: RunSpec): string {
  return canonical(spec as unknown as Loose);
}
