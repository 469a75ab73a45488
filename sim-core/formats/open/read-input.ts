/** Dispatch of an input's files to the reader of their format. */
import { assert } from '../../base/assert.ts';
import { ok, type Result } from '../../base/result.ts';
import { readRecording } from '../exchange/recording/read.ts';
import type { Recording } from '../exchange/recording/recording.ts';
import { packAnnotations } from '../../trace/annotation-columns.ts';
import { EVENT_KINDS } from '../../trace/event.ts';
import type { Input } from './inputs.ts';
import { loadInput, readHistoryInput, toText } from './load-input.ts';
import { readShiviz } from '../imports/shiviz/read.ts';
import type { ReportProgress, Source, TextFile } from '../imports/source.ts';
import { readSpans } from '../imports/spans/read.ts';

export function readInput(input: Input, report: ReportProgress): Result<Source | Recording> {
  const loaded = loadInput(input, report);
  if (!loaded.ok) return loaded;
  const history = readHistoryInput(loaded.value, report);
  if (history) return history;
  const { files } = loaded.value;
  const [first] = files;
  assert(first !== undefined, 'an input has a file');
  if (first.detected.is === 'recording') return readOwnRecording(toText(first));
  if (first.detected.is === 'shiviz') return readShiviz(files.map(toText), report);
  const spans = files.flatMap((file) =>
    file.detected.is === 'spans' ? { ...toText(file), format: file.detected.format } : [],
  );
  return readSpans(spans, report);
}

/** The page draws notes and compact lanes only for a trace that has annotations. */
function readOwnRecording({ text }: TextFile): Result<Recording> {
  const read = readRecording(text);
  if (!read.ok || read.value.trace.annotations) return read;
  const { trace } = read.value;
  if (trace.nodes.length <= FEW_LANES && !trace.kind.includes(EVENT_KINDS.indexOf('note')))
    return read;
  const events = Array.from({ length: trace.length }, () => ({}));
  const annotations = packAnnotations({ content: 'messages', isLogical: false }, events, () => -1);
  return ok({ ...read.value, trace: { ...trace, annotations } });
}

const FEW_LANES = 10;
