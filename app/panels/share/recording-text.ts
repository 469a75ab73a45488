/** Recording serialization. */
import type { Result } from '../../../sim-core/base/result.ts';
import { toRecording } from '../../../sim-core/formats/exchange/recording/from-run.ts';
import type { Recording } from '../../../sim-core/formats/exchange/recording/recording.ts';
import { writeRecording } from '../../../sim-core/formats/exchange/recording/write.ts';
import { hasSpec, type OpenRecording } from '../../model/run/open-run.ts';

export function recordingText(run: OpenRecording): Result<string> {
  return writeRecording(getRecording(run));
}

/** An imported recording is returned unchanged, because it may contain more than the page shows. */
export function getRecording(run: OpenRecording): Recording {
  if (run.recorded) return run.recorded;
  const { trace, links, verdicts, measured } = run;
  const lesson = hasSpec(run) ? run.lesson : { title: run.title, claims: run.claims, variants: [] };
  const spec = { variant: hasSpec(run) ? run.spec.variant : '' };
  return toRecording({ lesson, spec, links, trace: trace.data, verdicts, measured });
}
