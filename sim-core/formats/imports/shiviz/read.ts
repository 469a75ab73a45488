/** Reader of ShiViz and GoVector logs. Each entry becomes a note with its messages around it. */
import { count } from '../../../base/text/format.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { MAX_DURATION } from '../../exchange/recording/recording.ts';
import { STEP } from '../../../trace/annotations.ts';
import type { DraftEvent } from '../draft.ts';
import type { Conversion, ReportProgress, Source, TextFile } from '../source.ts';
import { parseLog, type Log } from './entries.ts';
import { buildGraph, type Vertex } from './graph.ts';

const NANOSECONDS = /^\d{1,20}$/;

/** The files are parsed by the first conversion, because its options may give the expression. */
export function readShiviz(files: readonly TextFile[], _report: ReportProgress): Result<Source> {
  let parsed: { expression: string | undefined; log: Result<Log> } | undefined;
  return ok({
    format: 'shiviz',
    convert({ expression, part }, report) {
      if (!parsed || parsed.expression !== expression) {
        report('Reading the log');
        parsed = { expression, log: parseLog(files, expression) };
      }
      report('Comparing vector clocks');
      return parsed.log.ok ? convertExecution(parsed.log.value, part, files.length) : parsed.log;
    },
  });
}

function convertExecution(log: Log, part: string | undefined, files: number): Result<Conversion> {
  const rows = log.executions.map(({ name, entries }, index) => ({
    id: String(index + 1),
    title: name,
    size: entries.length,
  }));
  const row =
    rows.find(({ id }) => id === (part ?? '1')) ?? rows.find(({ title }) => title === part);
  if (!row) return err(`This log has no execution "${part}". Choose one from 1 to ${rows.length}.`);
  const graph = buildGraph(log.executions[rows.indexOf(row)]!.entries);
  if (!graph.ok) return graph;
  const { hosts, vertices } = graph.value;
  const notices = [...log.notices, ...graph.value.notices];
  const times = readTimes(vertices, notices);
  const events = listEvents(vertices, (vertex) => times?.get(vertex) ?? vertex.step * STEP, files);
  const messages = (events.length - vertices.length) / 2;
  const summary = [
    `ShiViz log: ${count(vertices.length, 'entry')}`,
    `on ${count(hosts.length, 'host')}, with ${count(messages, 'message')} derived from the`,
    `vector clocks${rows.length > 1 ? ` (execution ${row.id} of ${rows.length})` : ''}.`,
    log.hasExpression ? 'A regular expression found the entries.' : 'The layout was inferred.',
    times ? 'Timestamps are read as nanoseconds.' : 'Time is logical.',
  ].join(' ');
  const nodes = hosts.map((name) => ({ name, group: 'hosts' }));
  return ok({
    draft: { content: 'log', isLogical: !times, summary, notices, nodes, events, verdicts: [] },
    choices: rows.length > 1 ? { parts: { noun: 'execution', chosen: row.id, rows } } : {},
  });
}

/**
 * Returns the entries' times in microseconds after the first entry, or null if they have no
 * timestamps that can be drawn as they are.
 */
function readTimes(vertices: readonly Vertex[], notices: string[]): Map<Vertex, number> | null {
  const stamps = vertices.map(({ entry }) => entry.fields['timestamp'] ?? '');
  if (stamps.every((stamp) => stamp === '')) return null;
  const refuse = (reason: string): null => {
    notices.push(`Time is logical, because ${reason}. Each entry's details have its timestamp.`);
    return null;
  };
  if (!stamps.every((stamp) => NANOSECONDS.test(stamp))) {
    return refuse('some timestamps are not whole numbers');
  }
  const origin = stamps.map(BigInt).reduce((least, stamp) => (stamp < least ? stamp : least));
  const times = new Map<Vertex, number>();
  for (const [index, vertex] of vertices.entries()) {
    const at = Number((BigInt(stamps[index]!) - origin) / 1000n);
    if (at > MAX_DURATION) return refuse('the timestamps cover more than 71 minutes');
    for (const predecessor of vertex.predecessors) {
      const elapsed = at - times.get(predecessor)!;
      if (elapsed < 0) return refuse('the timestamps contradict the vector clocks');
      if (elapsed === 0 && predecessor.entry.host === vertex.entry.host) {
        return refuse('some entries of a host fall into the same microsecond');
      }
    }
    times.set(vertex, at);
  }
  return times;
}

function listEvents(
  vertices: readonly Vertex[],
  getTime: (vertex: Vertex) => number,
  files: number,
): DraftEvent[] {
  const events: DraftEvent[] = [];
  const inboxes = new Map<Vertex, Pick<DraftEvent, 'peer' | 'cause' | 'guessed'>[]>();
  for (const vertex of vertices.toSorted((a, b) => getTime(a) - getTime(b))) {
    const { host: node, clock, text, file, line, fields } = vertex.entry;
    const at = getTime(vertex);
    const inbox = inboxes.get(vertex) ?? [];
    for (const message of inbox) {
      events.push({ at, kind: 'deliver', node, type: 'message', line, ...message });
    }
    const note = events.length;
    const details = { ...fields, clock: Object.fromEntries(clock), ...(files > 1 && { file }) };
    const cause = inbox.length > 0 && { cause: note - 1 };
    events.push({ at, kind: 'note', node, data: text, line, details, ...cause });
    for (const receiver of vertex.successors) {
      const { host: peer, clock: known } = receiver.entry;
      if (peer === node) continue;
      const guess = known.get(node) !== vertex.counter && { guessed: true };
      const messages = inboxes.get(receiver) ?? [];
      inboxes.set(receiver, messages);
      messages.push({ peer: node, cause: events.length, ...guess });
      events.push({ at, kind: 'send', node, peer, type: 'message', cause: note, line });
    }
  }
  return events;
}
