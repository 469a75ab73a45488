/** The run with which a lesson opens: its first variant, with the lesson's seed. */
import { openRun, type OpenRun } from '../../../app/model/run/open-run.ts';
import { buildRunPayload } from '../../../app/worker/run-payload.ts';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';

export function openLesson({ id, seed, variants: [variant] }: Lesson): OpenRun {
  assert(variant !== undefined, 'a lesson must have a variant');
  const spec = { scenario: id, variant: variant.id, seed, parameters: {}, interventions: [] };
  const payload = buildRunPayload(SCENARIOS, spec);
  if (!payload.ok) throw new Error(`${id} could not be run. ${payload.error}`);
  return openRun(payload.value);
}
