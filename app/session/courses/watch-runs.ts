/** Notes each lesson whose outcome comes onto the screen, by whatever route. */
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { hasSpec } from '../../model/run/open-run.ts';
import { isOutcomeSecret } from '../../model/run/stage.ts';
import { courseRules } from '../course-rules.ts';
import { current } from '../current.ts';
import { isPreviewOf } from '../protocol/preview.ts';
import { live } from '../live/live.ts';
import { getRunTopic, noteShown } from '../answers/shown-answers.ts';

export function watchShownRuns(): void {
  current.subscribe((now, before) => {
    const fields = ['run', 'asking', 'against', 'place'] as const;
    // A link's run and its challenge arrive in two updates.
    if (fields.some((field) => now[field] !== before[field])) queueMicrotask(noteScreen);
  });
  live.subscribe(({ spec }, before) => {
    const isNew =
      spec?.scenario !== before.spec?.scenario || spec?.variant !== before.spec?.variant;
    if (spec && isNew) noteShownRun(spec);
  });
}

export function noteShownRun(spec: RunSpec): void {
  if (isPreviewOf(spec.code)) return;
  noteShown(getRunTopic(spec), courseRules.getState()?.findEntitledPlace(spec));
}

function noteScreen(): void {
  const { place, run, asking, against } = current.getState();
  if ((place !== 'lab' && place !== 'explore') || isOutcomeSecret(asking)) return;
  for (const shown of [run, against]) {
    if (shown && hasSpec(shown)) noteShownRun(shown.spec);
  }
}
