/** Reader of what a sketch says about its logs: the leader, the term, crashes and questions. */
import { formatAlternatives } from '../../base/text/format.ts';
import { quoted } from '../../base/text/quoted.ts';
import { accept, isSetting, listWords, reject } from '../notation/rows.ts';
import type { Row, SketchResult, Word } from '../notation/rows.ts';
import { MAX_NUMBER, TOPICS, type Topic } from '../notation/logs.ts';
import { DOWN, TERM, type LogRows, type ServerRow } from './read-rows.ts';

export interface Settings {
  leader: number | null;
  term: number | null;
  readonly down: number[];
  readonly asked: Topic[];
}

const SYNONYMS: Readonly<Record<Topic, RegExp>> = {
  votes: /^(?:votes?|elections?|win|winners?|leaders?)$/i,
  safe: /^(?:safe|safety|committed)$/i,
  possible: /^(?:im)?possible$/i,
  each: /^(?:each|followers?)$/i,
};

export function readSettings({ servers, settings: rows }: LogRows): SketchResult<Settings> {
  const settings: Settings = { leader: null, term: null, down: [], asked: [] };
  for (const [position, row] of servers.entries()) {
    const problem = readRemark(settings, row, position);
    if (problem) return problem;
  }
  for (const row of rows) {
    const problem = readSetting(settings, row, servers);
    if (problem) return problem;
  }
  if (settings.leader === null && servers[0]?.name === 'L') settings.leader = 0;
  return accept(settings);
}

type Mistake = SketchResult<never> | null;

/** Reads names such as `Leader for term 8`, and remarks such as `(leader, down)`. */
function readRemark(settings: Settings, row: ServerRow, position: number): Mistake {
  const { text = '', index = 0 } = row.remark ?? {};
  const unknown = text.replace(/leader(?:\W+(?:\w+ )?term \d+)?|follower|down|crashed|\W/gi, '');
  if (unknown !== '') {
    const advice = 'Type “(leader)” or “(down)”. A row such as “term: 3” gives the latest term.';
    return reject(row, index, `${quoted(text)} is not a remark about a server. ${advice}`);
  }
  if (/down|crashed/i.test(text)) settings.down.push(position);
  const title = /^leader\b/i.test(row.name) ? `${row.name} ${text}` : text;
  if (!/leader/i.test(title)) return null;
  const term = /term (\d+)/i.exec(title)?.[1];
  const problem = term === undefined ? null : setTerm(settings, row, { text: term, index });
  return problem ?? setLeader(settings, row, index, position);
}

function readSetting(settings: Settings, row: Row, servers: readonly Row[]): Mistake {
  for (const word of listValues(row, servers)) {
    const problem = readValue(settings, row, word, servers);
    if (problem) return problem;
  }
  return null;
}

function readValue(settings: Settings, row: Row, word: Word, servers: readonly Row[]): Mistake {
  if (isSetting(row, ...TERM)) return setTerm(settings, row, word);
  if (isSetting(row, 'ask')) {
    const topic = TOPICS.find((one) => SYNONYMS[one].test(word.text));
    if (topic) settings.asked.push(topic);
    const advice = `Type ${formatAlternatives(TOPICS.map((one) => quoted(one)))}.`;
    const message = `${quoted(word.text)} is not a question about logs. ${advice}`;
    return topic ? null : reject(row, word.index, message);
  }
  const position = findServer(word.text, servers);
  if (position < 0) {
    const advice = `Type ${formatAlternatives(servers.map(({ name }) => name))}.`;
    return reject(row, word.index, `No server is named ${quoted(word.text)}. ${advice}`);
  }
  if (!isSetting(row, ...DOWN)) return setLeader(settings, row, word.index, position);
  settings.down.push(position);
  return null;
}

/** Splits at commas alone if a server's name has a space. */
function listValues(row: Row, servers: readonly Row[]): Word[] {
  const pieces = [...row.text.slice(row.start).matchAll(/[^\s,;](?:[^,;]*[^\s,;])?/g)];
  return pieces.flatMap(({ 0: text, index: offset }) => {
    const start = row.start + offset;
    if (findServer(text, servers) >= 0) return [{ text, index: start }];
    const words = listWords({ ...row, text: row.text.slice(0, start + text.length), start });
    return words.filter((word) => word.text !== 'and');
  });
}

/** Prefers the exact spelling. */
function findServer(typed: string, servers: readonly Row[]): number {
  const wanted = typed.replace(/^\((.*)\)$/, '$1');
  const exact = servers.findIndex(({ name }) => name === wanted);
  if (exact >= 0) return exact;
  return servers.findIndex(({ name }) => name.toLowerCase() === wanted.toLowerCase());
}

function setLeader(settings: Settings, row: Row, index: number, position: number): Mistake {
  if (settings.leader !== null && settings.leader !== position) {
    return reject(row, index, 'This is a second leader. Name only the leader of the latest term.');
  }
  settings.leader = position;
  return null;
}

function setTerm(settings: Settings, row: Row, { text, index }: Word): Mistake {
  const term = /^\d+$/.test(text) ? Number(text) : 0;
  if (term < 1 || term > MAX_NUMBER || (settings.term ?? term) !== term) {
    const advice = `Type one number from 1 to ${MAX_NUMBER}`;
    return reject(row, index, `${advice}: the latest term that any server has reached.`);
  }
  settings.term = term;
  return null;
}
