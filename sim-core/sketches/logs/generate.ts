/**
 * Generator of Raft logs. A small simulation takes legal steps, so its logs are possible. One
 * mutation of such logs gives impossible ones.
 */
import { majoritySize } from '../../base/random/integers.ts';
import { getItem } from '../../base/checked.ts';
import type { Dice, Level } from '../notation/dice.ts';
import { canWin, findSafety, holdElection } from './elections.ts';
import { countShared, isPrefix, TOPICS, type Log, type Logs } from '../notation/logs.ts';
import { judgeLogs, type Breach } from './rules.ts';

interface Size {
  readonly servers: readonly number[];
  /** The most terms, and the limits of the longest log's length. */
  readonly terms: number;
  readonly least: number;
  readonly most: number;
}

const SIZES: Readonly<Record<Level, Size>> = {
  1: { servers: [3], terms: 5, least: 3, most: 5 },
  2: { servers: [5], terms: 6, least: 4, most: 7 },
  3: { servers: [5, 7], terms: 8, least: 6, most: 10 },
};

/** The rarest kind of answer takes a few hundred attempts. */
const MAX_ATTEMPTS = 5000;

interface Kind {
  readonly ask: string;
  /** Returns a sample, or null if these logs do not lead to this kind of answer. */
  shape(logs: Logs, dice: Dice): Logs | null;
}

export function generateLogs(dice: Dice, level: Level, turn: number): string {
  const size = SIZES[level];
  const servers = dice.pick(size.servers);
  const kinds = listKinds(dice.pick(level === 1 ? SIMPLE_RULES : RULES));
  const { ask, shape } = getItem(kinds, turn % kinds.length);
  let logs = simulate(dice, servers, size);
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
    const shaped = isVaried(logs, level) ? shape(logs, dice) : null;
    if (shaped && isVaried(shaped, level)) return writeLogs(shaped, ask);
    logs = simulate(dice, servers, size);
  }
  return writeLogs(logs, ask);
}

const SIMPLE_RULES: readonly Breach['rule'][] = ['order', 'matching', 'one leader'];
const RULES: readonly Breach['rule'][] = [...SIMPLE_RULES, 'matching', 'votes', 'votes'];

/** Possible and impossible logs get the same question, and are equally frequent under it. */
function listKinds(rule: Breach['rule']): Kind[] {
  const keepIf = (test: (logs: Logs) => boolean) => (logs: Logs) => (test(logs) ? logs : null);
  return [
    { ask: 'votes safe', shape: keepIf(hasLongestLoser) },
    { ask: 'votes safe', shape: keepIf(hasUnsafeMajority) },
    { ask: 'possible', shape: keepIf((logs) => judgeLogs(logs) === 'possible') },
    { ask: 'votes safe', shape: keepIf(isPlain) },
    { ask: 'votes safe', shape: crashVoter },
    { ask: 'possible', shape: (logs, dice) => breakRule(logs, dice, rule) },
  ];
}

/** In each term, a server that can win appends entries and sends prefixes of its log. */
function simulate(dice: Dice, servers: number, { terms, most }: Size): Logs {
  const logs: Log[] = Array.from({ length: servers }, () => []);
  const last = terms - dice.below(3);
  for (let term = 1; term <= last; term += 1) {
    const leader = dice.pick([...logs.keys()].filter((one) => canWin(getItem(logs, one), logs)));
    const appended = Array.from({ length: dice.below(4) }, () => term);
    const log = [...getItem(logs, leader), ...appended].slice(0, most);
    logs[leader] = log;
    // Most leaders reach few servers before they crash, so that the logs diverge.
    const reach = term === 1 ? 4 : dice.pick([0, 0, 1, 2, 3]);
    for (const [follower, own] of logs.entries()) {
      if (dice.below(4) >= reach) continue;
      const shared = countShared(log, own);
      const sent = log.slice(0, Math.max(shared + 1, log.length - dice.below(3)));
      if (!isPrefix(sent, own)) logs[follower] = sent;
    }
  }
  return toLogs(logs);
}

function toLogs(logs: readonly Log[]): Logs {
  const servers = logs.map((log, position) => {
    return { name: `S${position + 1}`, log, commands: log.map(() => ''), isDown: false };
  });
  const settings = { firstIndex: 1, leader: null, term: null, asked: TOPICS, warnings: [] };
  return { kind: 'logs', servers, ...settings };
}

/** Higher levels have more logs that differ, and more logs that conflict. */
function isVaried({ servers }: Logs, level: Level): boolean {
  const logs = servers.map(({ log }) => log);
  const distinct = [...new Map(logs.map((log) => [log.join(), log])).values()];
  const ends = distinct.filter((log) =>
    distinct.every((one) => one === log || !isPrefix(log, one)),
  );
  const lengths = logs.map(({ length }) => length);
  const isSized = Math.min(...lengths) > 0 && Math.max(...lengths) >= SIZES[level].least;
  return isSized && distinct.length > level && ends.length >= level;
}

function hasLongestLoser(logs: Logs): boolean {
  const longest = Math.max(...logs.servers.map(({ log }) => log.length));
  return logs.servers.every(({ log }, server) => {
    return log.length < longest || !holdElection(logs, server).isWon;
  });
}

/** As in Figure 8. */
function hasUnsafeMajority(logs: Logs): boolean {
  const holders = findSafety(logs).threat?.holders ?? [];
  return holders.length >= majoritySize(logs.servers.length);
}

function isPlain(logs: Logs): boolean {
  const hasLoser = logs.servers.some((_, server) => !holdElection(logs, server).isWon);
  return hasLoser && !hasLongestLoser(logs) && !hasUnsafeMajority(logs);
}

/** Crashes a server whose vote another server needs. */
function crashVoter(logs: Logs, dice: Dice): Logs | null {
  const down = dice.below(logs.servers.length);
  const servers = logs.servers.map((server, at) => ({ ...server, isDown: at === down }));
  const crashed = { ...logs, servers };
  const isChanged = servers.some((_, at) => {
    return at !== down && holdElection(logs, at).isWon !== holdElection(crashed, at).isWon;
  });
  return isChanged ? crashed : null;
}

/** Gives one entry another term, or replaces the end of a log with entries of one term. */
function breakRule({ servers }: Logs, dice: Dice, rule: Breach['rule']): Logs | null {
  const logs = servers.map(({ log }) => log);
  const server = dice.below(logs.length);
  const log = getItem(logs, server);
  const offset = dice.below(log.length);
  const latest = Math.max(...logs.flat());
  const changed =
    rule === 'votes'
      ? [...log.slice(0, offset), ...Array.from({ length: 1 + dice.below(3) }, () => latest + 1)]
      : log.with(offset, 1 + dice.below(latest));
  const mutant = toLogs(logs.with(server, changed));
  const verdict = judgeLogs(mutant);
  return typeof verdict !== 'string' && verdict.rule === rule ? mutant : null;
}

function writeLogs({ servers }: Logs, ask: string): string {
  return [
    ...servers.map(({ name, log }) => `${name}: ${log.join(' ')}`.trimEnd()),
    ...servers.filter(({ isDown }) => isDown).map(({ name }) => `down: ${name}`),
    `ask: ${ask}`,
  ].join('\n');
}
