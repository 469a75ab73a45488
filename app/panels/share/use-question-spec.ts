/** The run that a shared question is about. */
import { useEffect, useState } from 'react';
import { withoutEdits, type RunSpec } from '../../../sim-core/spec/spec.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { hasStory } from '../../model/run/race.ts';
import { requestRun } from '../../session/client.ts';
import { reportPageError } from '../../ui/failures/page-error.ts';

/**
 * Returns a built-in lesson's run without its edits. Returns null unless the worker has found that
 * this run has a question, because its link would otherwise show the answer.
 */
export function useQuestionSpec({ spec, lesson }: OpenRun): RunSpec | null {
  const [asked, setAsked] = useState<RunSpec | null>(null);
  useEffect(() => {
    if (!hasStory(lesson)) return undefined;
    const request = requestRun(withoutEdits(spec), true);
    request.answer.then(
      (run) => setAsked(run.ok && run.value.question ? spec : null),
      reportPageError,
    );
    return request.stop;
  }, [spec, lesson]);
  return asked === spec ? withoutEdits(spec) : null;
}
