/** Reader of Maelstrom runs. It joins the history, the network journal and the results. */
import { isObject, type Fields } from '../../../base/fields.ts';
import { formatNumber } from '../../../base/format.ts';
import { compareNames } from '../../../base/names.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import type { Draft, DraftNode } from '../draft.ts';
import { readEdn } from '../edn/read.ts';
import { convertHistory, toHistoryFile } from '../history/convert.ts';
import type { History } from '../history/history.ts';
import { readJepsenHistory } from '../history/read.ts';
import { describeHistory } from '../history/summary.ts';
import type { BinaryFile, Conversion, ReportProgress, Source, TextFile } from '../source.ts';
import { joinJournal } from './join.ts';
import { isClient, readJournal, type Journal } from './journal.ts';
import { listTraffic } from './messages.ts';
import { listVerdicts } from './verdicts.ts';

export interface MaelstromFiles {
  readonly history: TextFile | null;
  readonly results: TextFile | null;
  readonly journals: readonly BinaryFile[];
}

const TITLE = 'Maelstrom run';
const NO_HISTORY =
  'This Maelstrom run has no history. Open the whole folder of the run, with its history.edn.';
const WITHOUT_HISTORY: Conversion = {
  draft: {
    content: 'messages',
    isLogical: false,
    summary: `${TITLE} without a history, so operations and partitions are unknown.`,
    notices: [],
    nodes: [],
    events: [],
    verdicts: [],
  },
  choices: {},
};

export function readMaelstrom(files: MaelstromFiles, report: ReportProgress): Result<Source> {
  report('Reading the history');
  const read = files.history?.text.trim() ? readJepsenHistory(files.history, 'edn') : ok(null);
  if (!read.ok) return read;
  const history = read.value && { ...read.value, title: TITLE };
  const journal = readJournal(files.journals, report);
  if (!journal.ok) return journal;
  if (!history && journal.value.events.length === 0) {
    return err(
      'This Maelstrom run has no operations and no messages. ' +
        'Open the whole folder of the run, with its history.edn and net-journal.',
    );
  }
  const results = files.results ? readResults(files.results) : ok(null);
  return ok({
    format: 'maelstrom',
    toHistory: (options) => (history ? toHistoryFile(history, options) : err(NO_HISTORY)),
    convert(options, reportStage) {
      const base = history ? convertHistory(history, options, reportStage) : ok(WITHOUT_HISTORY);
      if (!base.ok) return base;
      reportStage('Joining the journal with the history');
      // Where Maelstrom has a verdict, the summary need not explain why Lightcone has none.
      const isQuoted = history && results.ok && results.value && !base.value.draft.verdicts[0];
      const summary = isQuoted
        ? `${describeHistory(history)}. The verdict is Maelstrom’s.`
        : base.value.draft.summary;
      const draft = addMessages({ ...base.value.draft, summary }, journal.value, history);
      const run = { events: draft.events, operations: history?.operations ?? [] };
      const published = results.ok && results.value ? listVerdicts(results.value, run) : [];
      const verdicts = [...draft.verdicts, ...published];
      const notices = results.ok ? draft.notices : [...draft.notices, results.error];
      return ok({ draft: { ...draft, verdicts, notices }, choices: base.value.choices });
    },
  });
}

/** The error is only a notice, because the run can be shown without its results. */
function readResults({ name, text }: TextFile): Result<Fields> {
  const read = readEdn(text);
  const results = read.ok ? read.value.values[0] : null;
  if (isObject(results) && 'valid?' in results) return ok(results);
  const reason = read.ok ? 'It is cut off, or has no :valid? field.' : read.error;
  return err(`Maelstrom’s verdict is not shown, because ${name} cannot be read. ${reason}`);
}

function addMessages(draft: Draft, journal: Journal, history: History | null): Draft {
  const notices = [...draft.notices, ...journal.notices];
  if (journal.events.length === 0) {
    return { ...draft, notices, summary: `${draft.summary} There is no journal of messages.` };
  }
  if (draft.isLogical) {
    return {
      ...draft,
      notices: [...notices, 'The history has no times, so messages are not shown.'],
    };
  }
  const join = joinJournal(journal, history);
  const { events, clients, hasHiddenSetUp, inFlight } = listTraffic(journal, join, draft.events);
  const sent = journal.events.reduce((sum, { isSend }) => sum + Number(isSend), 0);
  const lost = events.reduce((sum, { kind }) => sum + Number(kind === 'lose'), 0);
  const counts = [
    `${formatNumber(sent)} sent`,
    `${formatNumber(journal.events.length - sent)} received`,
    ...(lost > 0 ? [`${formatNumber(lost)} lost`] : []),
    ...(inFlight > 0 ? [`${formatNumber(inFlight)} in flight`] : []),
  ];
  const setUp = hasHiddenSetUp ? ' The counts include the set-up messages, which are hidden.' : '';
  return {
    ...draft,
    content: 'messages',
    summary: `${draft.summary} Messages: ${counts.join(', ')}.${setUp}`,
    notices: [...notices, ...join.notices],
    nodes: listNodes(journal, draft.nodes, clients),
    events,
  };
}

/** Lists servers, services such as `seq-kv`, the history's lanes and then any other clients. */
function listNodes(
  { events }: Journal,
  known: readonly DraftNode[],
  clients: readonly string[],
): DraftNode[] {
  const names = new Set(known.filter(({ group }) => group === 'servers').map(({ name }) => name));
  for (const { message } of events) names.add(message.src).add(message.dest);
  const servers = [...names].filter((name) => !isClient(name)).sort(compareNodes);
  return [
    ...servers.map((name) => ({ name, group: 'servers' })),
    ...known.filter(({ name }) => !names.has(name)),
    ...clients.toSorted(compareNodes).map((name) => ({ name, group: 'clients' })),
  ];
}

/** Puts `n2` before `n10`, and both before names without a number. */
function compareNodes(a: string, b: string): number {
  const getNumber = (name: string): number => Number(/^[cn](\d+)$/.exec(name)?.[1] ?? Infinity);
  return getNumber(a) - getNumber(b) || compareNames(a, b);
}
