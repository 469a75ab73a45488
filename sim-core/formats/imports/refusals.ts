/** Files that Lightcone recognises and does not draw. Each message says what to do instead. */
import { EMPTY_FILE_ERROR } from '../../base/text/file-text.ts';
import { EMPTY_LIST } from '../exchange/history-file.ts';

const RECORDING_FORMAT = 'reference/recording-format';
const WRITE_RECORDING = `write a recording, as docs/${RECORDING_FORMAT}.md describes`;

export const REFUSALS = {
  itf:
    'This is an ITF trace of Quint or Apalache. It lists states, not processes and messages, so ' +
    `arrows would be guesses. Open it in an ITF viewer, or ${WRITE_RECORDING}.`,
  tlc:
    'This is a TLC trace. It lists states, not processes and messages, so arrows would be ' +
    'guesses. If the specification keeps vector clocks, put its ShiViz expression on the first ' +
    `line and an empty line below it. Otherwise ${WRITE_RECORDING}.`,
  'etcd-raft':
    'This is a trace of etcd-raft, which Lightcone does not read directly. ' +
    `docs/${RECORDING_FORMAT}.md has a short script that converts it to a recording.`,
  protobuf: 'This is OTLP as protobuf. Export it as JSON, with the collector’s file exporter.',
  'console-spans':
    'These spans come from a console exporter that Lightcone does not read. It reads those of ' +
    'JavaScript, Python and Go. Export the spans as OTLP JSON, with the collector’s file exporter.',
  'jepsen-results':
    'These are the results of a Jepsen test, without its history. Open the history.edn beside ' +
    'them, or the whole folder.',
  'jepsen-store': 'This is Jepsen’s binary store. Open the history.edn beside it, or its folder.',
  'no-header':
    'This table has no header that names its columns. Add a first row with process, type, f and ' +
    'value, in the order of the columns.',
  archive:
    'This is an archive. Unpack it, and open its files or its folder. Plain gzip also works. ' +
    'Save a spreadsheet as CSV.',
  lightcone:
    'This is a run file, a course pack or an answers file of Lightcone. Drop it onto the page ' +
    'uncompressed and without other files.',
  empty: EMPTY_FILE_ERROR,
  'empty-list': EMPTY_LIST,
  unknown:
    'Lightcone does not recognise this file. It opens Jepsen histories, Maelstrom runs, spans as ' +
    'OTLP, Jaeger or Zipkin JSON, ShiViz logs, its own runs, histories and recordings, and one ' +
    `sketch at a time. For another log, ${WRITE_RECORDING}.`,
} as const;

export type Refusal = keyof typeof REFUSALS;

/** The pages of the manual that the messages name. */
export const REFUSAL_PAGES: { readonly [Reason in Refusal]?: string } = {
  itf: RECORDING_FORMAT,
  tlc: RECORDING_FORMAT,
  'etcd-raft': RECORDING_FORMAT,
  unknown: RECORDING_FORMAT,
};
