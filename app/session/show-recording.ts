/** Opens a recording from a file. The recording is not in the URL, so a reload discards it. */
import type { Result } from '../../sim-core/base/result.ts';
import { openRecording } from '../run/open-recording.ts';
import { arriveByLink } from './arrive.ts';
import { requestRecording } from './client.ts';
import { current, reportRunFailure } from './current.ts';
import { NO_HISTORY } from './history.ts';
import { player } from './player.ts';
import { startVisit } from './protocol-store.ts';
import { cancelRequests } from './visit.ts';

/** @returns an error message if the file is invalid */
export async function showRecording(file: File): Promise<Result<null>> {
  cancelRequests();
  startVisit();
  try {
    const read = await requestRecording(file).answer;
    if (!read.ok) return read;
    const run = openRecording(read.value, file.name.replace(/\.(?:jsonl?|ndjson)$/i, ''));
    player.setState(arriveByLink(run, {}, true).player);
    current.setState({
      run,
      place: 'lab',
      notices: read.value.notices,
      history: NO_HISTORY,
      pending: null,
      problem: null,
      replay: null,
      previousRun: null,
      before: null,
      against: null,
      comparedSpec: null,
      embed: false,
    });
  } catch (error) {
    reportRunFailure(error);
  }
  return { ok: true, value: null };
}
