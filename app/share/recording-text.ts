/** Recording serialization. */
import type { Result } from '../../sim-core/base/result.ts';
import { toRecording } from '../../sim-core/exchange/recording/from-run.ts';
import { writeRecording } from '../../sim-core/exchange/recording/write.ts';
import { hasSpec, type OpenRecording } from '../run/open-run.ts';

/** An imported recording is written unchanged, because it may contain more than the page shows. */
export function recordingText(run: OpenRecording): Result<string> {
  if (run.recorded) return writeRecording(run.recorded);
  const { trace, links, verdicts, measured } = run;
  const lesson = hasSpec(run) ? run.lesson : { title: run.title, claims: run.claims, variants: [] };
  const spec = { variant: hasSpec(run) ? run.spec.variant : '' };
  return writeRecording(
    toRecording({ lesson, spec, links, trace: trace.data, verdicts, measured }),
  );
}
