/**
 * Example run for the help dialog. Its ten events show each of the basic marks once.
 *
 *     A       ─[ put car            ok ]─────
 *                ╲            ╱
 *     server  ────●──────────●───✕───────────
 *                               ╱
 *     B       ──────────[ get car  unknown ]─
 */
import { openRecording } from '../../../model/run/open-recording.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { load } from '../../../ui/page/loads.ts';

const PUT = { type: 'put', data: { alias: 'car', content: 'sedan' } };
const GET = { type: 'get', data: { alias: 'car' } };

/** Times are in milliseconds here, for readability. */
const EVENTS = [
  { at: 3, kind: 'begin', node: 'A', type: 'put', args: PUT.data },
  { at: 3, kind: 'send', node: 'A', peer: 'server', ...PUT, id: 'put' },
  { at: 12, kind: 'begin', node: 'B', type: 'get', args: GET.data, id: 'call' },
  { at: 12, kind: 'send', node: 'B', peer: 'server', ...GET, id: 'get', cause: 'call' },
  { at: 14, kind: 'deliver', node: 'server', cause: 'put', id: 'arrival' },
  { at: 17, kind: 'send', node: 'server', peer: 'A', type: 'reply', id: 'reply', cause: 'arrival' },
  { at: 23, kind: 'lose', node: 'server', cause: 'get', why: 'loss' },
  { at: 29, kind: 'deliver', node: 'A', cause: 'reply', id: 'answer' },
  { at: 29, kind: 'end', node: 'A', outcome: 'ok', cause: 'answer' },
  { at: 37, kind: 'end', node: 'B', outcome: 'info', error: 'timeout' },
];

/** Opens the example like an imported recording. */
export async function openExample(): Promise<OpenRecording> {
  const recording = {
    format: 'lightcone-recording',
    version: 1,
    begins: 0,
    ends: 40_000,
    nodes: ['A', 'server', 'B'],
    events: EVENTS.map((event) => ({ ...event, at: 1000 * event.at })),
  };
  const { readRecording } = await fetchReader();
  const read = readRecording(JSON.stringify(recording));
  if (!read.ok) throw new Error(read.error);
  return openRecording(read.value, 'An example');
}

const fetchReader = load(() => import('../../../../sim-core/formats/exchange/recording/read.ts'));
