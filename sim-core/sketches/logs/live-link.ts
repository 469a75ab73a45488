/**
 * Logs as the parameter `logs` of the live Raft cluster. The parameter has a sketch's rows on one
 * line, with semicolons between them, and `1*3` is short for `1 1 1`.
 */
import { err, ok, type Result } from '../../base/result.ts';
import { writeLink } from '../../spec/link.ts';
import { MAX_TEXT_LENGTH } from '../../spec/typed-text.ts';
import { splitRows } from '../notation/rows.ts';
import { holdElection } from './elections.ts';
import { getLatestTerm, type Log, type Logs } from '../notation/logs.ts';
import { readLogs } from './read.ts';
import { judgeLogs } from './rules.ts';

/** In microseconds. The servers that are down have crashed by then, and no timer has fired. */
export const LIVE_START = 1;

const MIN_LIVE_SERVERS = 2;
const MAX_LIVE_INDEX = 100;

export interface LiveStart {
  readonly servers: readonly LiveServer[];
  /** Every server starts in this term, so that the next election has a new one. */
  readonly term: number;
  /** The entries before the sketch's first index, with which every log starts. */
  readonly filled: Log;
}

export interface LiveServer {
  readonly name: string;
  /** From index 1. */
  readonly log: Log;
  readonly isDown: boolean;
  readonly canWin: boolean;
}

/** Returns the URL fragment of a paused live cluster whose servers have these logs. */
export function writeLiveLink(logs: Logs): Result<string> {
  const start = toLiveStart(logs);
  if (!start.ok) return start;
  const text = [writeTerms, writeRuns]
    .map((writeLog) => writeParameter(start.value, writeLog, logs.firstIndex))
    .find(({ length }) => length <= MAX_TEXT_LENGTH);
  if (text === undefined) {
    return err('These logs are too long for a live link. Leave out the entries that all share.');
  }
  const run = { scenario: 'live/raft', parameters: { logs: text }, interventions: [] };
  return ok(writeLink({ spec: { ...run, ends: LIVE_START, open: true }, view: {} }));
}

export function readLiveStart(parameter: string): Result<LiveStart> {
  const text = parameter.replace(/(\d+)\*(\d\d?)\b/g, (_, term: string, times: string) => {
    return `${term} `.repeat(Number(times));
  });
  const split = splitRows(text.replaceAll(';', '\n'));
  const logs = split.ok ? readLogs(split.value.rows) : split;
  if (logs.ok) return toLiveStart(logs.value);
  return err(`The logs should look like “S1: 1 1; S2: 1 2; S3: 1”. ${logs.error}`);
}

function toLiveStart(logs: Logs): Result<LiveStart> {
  const { servers, firstIndex } = logs;
  const verdict = judgeLogs(logs);
  // Many exercises have logs that no series of elections gives. Raft can still repair them.
  if (typeof verdict !== 'string' && verdict.rule !== 'votes') {
    return err(`Raft cannot start from logs that it could not have written. ${verdict.reason}`);
  }
  if (servers.length < MIN_LIVE_SERVERS) {
    return err(`A live cluster needs ${MIN_LIVE_SERVERS} servers or more. Add another log.`);
  }
  if (firstIndex > MAX_LIVE_INDEX) {
    return err(`A live log must start by index ${MAX_LIVE_INDEX}. Use smaller indices.`);
  }
  // The earliest leader that the rows mention may have written the entries that they omit.
  const firstTerms = servers.flatMap(({ log }) => log.slice(0, 1));
  const earliest = firstTerms.length > 0 ? Math.min(...firstTerms) : 1;
  const omitted = Array.from({ length: firstIndex - 1 }, () => earliest);
  const names = servers.map(({ name }) => toLiveName(name));
  const areDistinct = new Set(names.map((name) => name?.toLowerCase())).size === names.length;
  const keepsNames = areDistinct && !names.includes(null);
  return ok({
    servers: servers.map(({ log, isDown }, position) => {
      const name = (keepsNames && names[position]) || `S${position + 1}`;
      return {
        name,
        log: [...omitted, ...log],
        isDown,
        canWin: holdElection(logs, position).isWon,
      };
    }),
    term: Math.max(getLatestTerm(logs), ...omitted),
    filled: omitted,
  });
}

/** A and B are the clients, and the console ignores letter case, so the row `a` becomes `Sa`. */
function toLiveName(name: string): string | null {
  if (/^(?:[a-z]\d{1,2}|S[a-z])$/i.test(name)) return name;
  if (/^leader\b/i.test(name)) return 'SL';
  const short = /^(?:(?:server|node|peer|follower) ?)?([a-z]|\d{1,2})$/i.exec(name)?.[1];
  return short === undefined ? null : `S${short}`;
}

function writeParameter(
  { servers, term }: LiveStart,
  writeLog: (log: Log) => string,
  firstIndex: number,
): string {
  const down = servers.filter(({ isDown }) => isDown).map(({ name }) => name);
  // A row `term` also says that no later term has had a leader, so the text may not invent one.
  const isImplied = term === Math.max(0, ...servers.flatMap(({ log }) => log));
  return [
    ...(firstIndex > 1 ? [`index:${firstIndex}`] : []),
    ...servers.map(({ name, log }) => `${name}:${writeLog(log.slice(firstIndex - 1))}`),
    ...(down.length > 0 ? [`down:${down.join(' ')}`] : []),
    ...(isImplied ? [] : [`term:${term}`]),
  ].join(';');
}

function writeTerms(log: Log): string {
  return log.join(' ');
}

function writeRuns(log: Log): string {
  const runs = [...new Set(log)].map((term) => {
    const times = log.filter((one) => one === term).length;
    return times === 1 ? term : `${term}*${times}`;
  });
  return runs.join(' ');
}
