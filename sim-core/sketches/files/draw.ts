/** The diagram of a sketched history, for `convert`. It is drawn as a file of our own format is. */
import type { Fields } from '../../base/text/fields.ts';
import { ok, type Result } from '../../base/result.ts';
import { writeHistoryJson } from '../history/convert.ts';
import type { Draft } from '../../formats/imports/draft.ts';
import { readLightconeHistory } from '../../formats/imports/history/lightcone.ts';
import { NO_MODEL, type Source } from '../../formats/imports/source.ts';
import {
  excuseUnseenWrites,
  importHistory,
  listTimeGaps,
  type SketchedHistory,
} from './history.ts';

const NO_VERDICT =
  'The sketch has a “?”, so it has no verdict. “lightcone judge” lists the values.';

export function toSource(sketch: SketchedHistory): Result<Source> {
  const document: { events: Fields[] } = JSON.parse(writeHistoryJson(sketch));
  // A column is not a time with a unit, so only the order of the events remains.
  const events = document.events.map((event) => ({ ...event, time: null }));
  const text = JSON.stringify({ ...document, events });
  const hasBlanks = sketch.blanks.length > 0;
  return ok({
    format: 'sketch',
    convert(options, report) {
      const file = importHistory(sketch, options);
      if (!file.ok) return file;
      const gaps = hasBlanks ? [] : listTimeGaps(sketch, options);
      const source = readLightconeHistory({ name: 'sketch', text }, gaps);
      if (!source.ok) return source;
      const settings = hasBlanks ? { model: NO_MODEL } : excuseUnseenWrites(file.value, options);
      const converted = source.value.convert(settings, report);
      if (!converted.ok) return converted;
      const { summary, lineOf } = file.value.origin;
      const draft = placeInRows(converted.value.draft, lineOf);
      const notices = [...draft.notices, ...(hasBlanks ? [...sketch.warnings, NO_VERDICT] : [])];
      return ok({ ...converted.value, draft: { ...draft, summary, notices } });
    },
  });
}

/** Gives each event its row, and orders the lanes as the rows are. */
function placeInRows(draft: Draft, lineOf: (event: number) => number): Draft {
  const events = draft.events.map((event, index) => ({ ...event, line: lineOf(index) }));
  const rows = new Map(events.map(({ node, line }) => [node, line]));
  const nodes = draft.nodes.toSorted((a, b) => (rows.get(a.name) ?? 0) - (rows.get(b.name) ?? 0));
  return { ...draft, events, nodes };
}
