/**
 * Reader of a run's folder. It joins the history with the results and, for Maelstrom, with the
 * network journal.
 */
import { formatNumber } from '../../../base/text/format.ts';
import { compareNames } from '../../../base/names.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { TOOLS, type Tool } from '../checkable.ts';
import type { Draft, DraftNode } from '../draft.ts';
import { toCheckable } from '../history/check.ts';
import { convertHistory, type HistoryConversion } from '../history/convert.ts';
import type { History } from '../history/history.ts';
import { readJepsenHistory, type JepsenSyntax } from '../history/read.ts';
import { applyAssumptions } from '../history/reading.ts';
import { describeHistory } from '../history/summary.ts';
import { NO_MODEL } from '../source.ts';
import type { BinaryFile, ImportOptions, ReportProgress, Source, TextFile } from '../source.ts';
import { joinJournal } from './join.ts';
import { isClient, readJournal, type Journal } from './journal.ts';
import { addLostMessages } from './losses.ts';
import { listTraffic } from './messages.ts';
import { readResults, readRunSettings } from './results.ts';

export interface RunFiles {
  readonly tool: Tool;
  readonly history: (TextFile & { readonly syntax: JepsenSyntax }) | null;
  readonly results: TextFile | null;
  readonly journals: readonly BinaryFile[];
  /** The start of `jepsen.log`, or ''. */
  readonly log: string;
}

const TITLE = 'Maelstrom run';
const ALONE = ' Repair it, or name only the history.';
const NO_HISTORY =
  'This Maelstrom run has no history. Open the whole folder of the run, with its history.edn.';
const WITHOUT_HISTORY: HistoryConversion = {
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
  findings: [],
};

export function readRun(files: RunFiles, report: ReportProgress): Result<Source> {
  const { tool, history: file } = files;
  report('Reading the history');
  const read = file?.text.trim() ? readJepsenHistory(file, file.syntax) : ok(null);
  if (!read.ok) return read;
  const journal = readJournal(files.journals, report);
  if (!journal.ok) return journal;
  if (!read.value && journal.value.events.length === 0) {
    return err(
      'This Maelstrom run has no operations and no messages. ' +
        'Open the whole folder of the run, with its history.edn and net-journal.',
    );
  }
  const results = files.results ? readResults(files.results, tool) : ok([]);
  const [verdicts, unread] = results.ok ? [results.value, []] : [[], [results.error]];
  const gaps = unread.map((error) => ({ sentence: error + ALONE, undermines: 'holds' as const }));
  const history = read.value && {
    ...read.value,
    ...(tool === 'maelstrom' && { title: TITLE }),
    gaps: [...read.value.gaps, ...gaps],
    source: { ...read.value.source, gaps: [...read.value.source.gaps, ...gaps] },
  };
  const run = readRunSettings(files.log, tool);
  const complete = (options: ImportOptions) => ({ ...options, run });
  const operations = history?.operations.length ?? 0;
  const warnings = history?.gaps.map(({ sentence }) => sentence) ?? [];
  return ok({
    format: tool,
    ...(verdicts.length > 0 && { published: { tool, verdicts, operations, warnings } }),
    toHistory: (options) => (history ? toCheckable(history, complete(options)) : err(NO_HISTORY)),
    convert(options, reportStage) {
      const assumed = history ? applyAssumptions(history, options.assume) : ok(null);
      if (!assumed.ok) return assumed;
      const base = assumed.value
        ? convertHistory(assumed.value, complete(options), reportStage)
        : ok({ ...WITHOUT_HISTORY, draft: { ...WITHOUT_HISTORY.draft, notices: unread } });
      if (!base.ok) return base;
      const { choices, findings } = base.value;
      let { draft } = base.value;
      // Where the run has a verdict, the summary need not explain why Lightcone has none.
      if (history && verdicts.length > 0 && choices.model?.chosen === NO_MODEL) {
        draft = {
          ...draft,
          summary: `${describeHistory(history)}. The verdict is ${TOOLS[tool]}’s.`,
        };
      }
      if (tool === 'maelstrom') {
        reportStage('Joining the journal with the history');
        draft = addLostMessages(addMessages(draft, journal.value, assumed.value), findings);
      }
      draft = { ...draft, verdicts: [...draft.verdicts, ...verdicts] };
      return ok({ draft, choices, ...(history && file && { original: file }) });
    },
  });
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
