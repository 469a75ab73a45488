/** The key against brute force. `scenarios/raft/live/from-logs.slow.test.ts` checks the votes. */
import { expect, test } from 'vitest';
import { byDepth, chooseShare } from '../../testing/depth.ts';
import { LEVELS } from '../notation/dice.ts';
import { generateSketch } from '../generate.ts';
import { findSafety } from './elections.ts';
import type { Logs } from '../notation/logs.ts';
import { judgeLogs } from './rules.ts';
import { tellRun } from './tell-run.ts';
import { countSafe, listHistories, toCluster, toKey } from './testing/brute-force.ts';
import { getAnswers, toLogs } from './testing/examples.ts';
import { replayAccount } from './testing/replay.ts';

const timeout = byDepth(60_000, 1_800_000);
const BLANK = toLogs('S1: 1');

function fromCluster(cluster: readonly string[], settings: Partial<Logs> = {}): Logs {
  const servers = cluster.map((digits, position) => {
    const log = [...digits].map(Number);
    return { name: `S${position + 1}`, log, commands: log.map(() => ''), isDown: false };
  });
  return { ...BLANK, servers, ...settings };
}

/** Lists the sorted sequences of this length. */
function listMultisets(items: readonly string[], size: number): string[][] {
  if (size === 0) return [[]];
  return items.flatMap((item, index) => {
    return listMultisets(items.slice(index), size - 1).map((rest) => [item, ...rest]);
  });
}

function listClusters(servers: number, terms: number, entries: number): string[][] {
  const digits = ['', ...Array.from({ length: terms }, (_, term) => String(term + 1))];
  return listMultisets(
    listMultisets(digits, entries).map((log) => log.join('')),
    servers,
  );
}

test.each(LEVELS)('generated keys of level %i agree with brute force', { timeout }, (level) => {
  const seeds = chooseShare('logs', [...Array(byDepth(48, 1000)).keys()]);
  for (const seed of seeds) {
    const text = generateSketch({ kind: 'logs', level, seed });
    const rows = text.split('\n').filter((row) => row.startsWith('S'));
    const cluster = toCluster(rows.map((row) => row.split(' ').slice(1).map(Number)));
    const { safe, possible } = getAnswers(text);
    if (possible === 'yes') replayAccount(toLogs(text), tellRun(toLogs(text)));
    if (safe !== undefined) {
      const bounds = { appends: level === 1 ? 2 : 1, lengthens: level === 1 };
      expect(safe, text).toBe(String(countSafe(cluster, bounds)));
    } else if (level < 3) {
      const isKept = (log: string) => cluster.some((one) => one.startsWith(log));
      const isAllowed = (log: string) => isKept(level === 1 ? log.slice(0, -1) : log);
      const terms = Math.max(...[...cluster.join('')].map(Number)) + 2;
      const last = listHistories(cluster.length, terms, isAllowed).at(-1);
      expect(possible, text).toBe(last?.clusters.has(toKey(cluster)) ? 'yes' : 'no');
    }
  }
});

const SIZES = byDepth(
  [
    [3, 4, 2],
    [5, 3, 2],
  ],
  [
    [2, 5, 3],
    [3, 6, 3],
    [4, 5, 2],
    [5, 6, 2],
    [7, 4, 2],
  ],
);

test.each(SIZES)(
  'the verdict on all logs of %i servers, %i terms and %i entries agrees with their histories',
  { timeout },
  (servers, term, entries) => {
    const histories = listHistories(servers, term, (log) => log.length <= entries).at(-1);
    const wrong: string[] = [];
    let judged = 0;
    let unknown = 0;
    const check = (logs: Logs, occurs: boolean | undefined, name: string): void => {
      const verdict = judgeLogs(logs);
      judged += 1;
      if (verdict === 'unknown') unknown += 1;
      else if ((verdict === 'possible') !== occurs) wrong.push(name);
      if (verdict === 'possible') replayAccount(logs, tellRun(logs));
    };
    for (const cluster of listClusters(servers, term, entries)) {
      const key = toKey(cluster);
      check(fromCluster(cluster, { term }), histories?.clusters.has(key), key);
      for (const [leader, log] of cluster.entries()) {
        const led = `${log} ${key}`;
        check(fromCluster(cluster, { term, leader }), histories?.led.has(led), led);
      }
    }
    expect(wrong.slice(0, 10)).toEqual([]);
    expect(unknown / judged).toBeLessThan(0.001);
  },
);

test.each(
  byDepth(
    [[3, 4, 2]],
    [
      [3, 5, 3],
      [4, 5, 2],
      [5, 4, 3],
    ],
  ),
)(
  'the safe entries of all possible logs of %i servers, %i terms and %i entries are exact',
  { timeout },
  (servers, terms, entries) => {
    const histories = listHistories(servers, terms, (log) => log.length <= entries).at(-1);
    const bounds = { appends: servers === 5 ? 1 : 2, lengthens: servers < 5 };
    const wrong = [...(histories?.clusters ?? [])].filter((key) => {
      const cluster = key.split(',');
      return findSafety(fromCluster(cluster)).safe.length !== countSafe(cluster, bounds);
    });
    expect(wrong.slice(0, 10)).toEqual([]);
  },
);

test.each(['125 14 14 3 1', '114 13 13 2 1', '1126 115 115 14 13'])(
  'a server that can win only after an overwrite decides what is safe in %s',
  (text) => {
    const cluster = text.split(' ');
    const { safe, threat } = findSafety(fromCluster(cluster));
    expect(threat?.rival.after).toBeTruthy();
    expect(safe.length).toBe(countSafe(cluster, { appends: 1, lengthens: false }));
  },
);
