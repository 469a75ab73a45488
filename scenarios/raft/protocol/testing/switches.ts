/**
 * Optional features of a Raft server, and combinations of them. All are correct: the five safety
 * properties hold with any combination.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { RaftOptions } from '../index.ts';

type Options = Partial<RaftOptions>;

export interface Switch {
  readonly name: string;
  /** The feature's possible values, starting with off. */
  readonly values: readonly Options[];
}

/** With membership changes, S4 joins later. */
const members = ['S1', 'S2', 'S3'];

export const SWITCHES: readonly Switch[] = [
  { name: 'prevote', values: [{}, { preVote: 'logs' }, { preVote: 'full' }] },
  { name: 'votes', values: [{}, { refusesVotesWhileLed: true }] },
  { name: 'quorum', values: [{}, { stepsDownWithoutQuorum: true }] },
  {
    name: 'reads',
    values: [
      {},
      { reads: 'readIndex' },
      { reads: 'readIndex', followersRead: true },
      { reads: 'lease' },
    ],
  },
  { name: 'snapshots', values: [{}, { snapshotAfter: 3 }] },
  {
    name: 'members',
    values: [
      {},
      { changes: 'repaired', members },
      { changes: 'repaired', members, catchesUp: false },
      { changes: 'joint', members },
    ],
  },
  { name: 'transfer', values: [{}, { transfers: true }] },
  { name: 'sessions', values: [{}, { sessions: false }, { sessionTimeout: ms(400) }] },
];

/** The index of the chosen value for each switch. */
export type Setting = readonly number[];

export function getSettingOptions(setting: Setting): Options {
  return Object.assign({}, ...SWITCHES.map(({ values }, index) => values[setting[index] ?? 0]));
}

/** Returns settings that cover every pair of values of every two switches at least once. */
export function everyPair(): readonly Setting[] {
  const uncovered = new Set(getAllPairs(SWITCHES.map(({ values }) => values.length)));
  const settings: Setting[] = [];
  while (uncovered.size > 0) {
    const [first = ''] = uncovered;
    const setting = SWITCHES.reduce((chosen: readonly number[], { values }, index) => {
      const given = findValue(first, index);
      const choices = given === null ? values.map((_, value) => value) : [given];
      const countNewPairs = (value: number) =>
        chosen.filter((other, before) => uncovered.has(pair(before, other, index, value))).length;
      return [
        ...chosen,
        choices.reduce((best, value) =>
          countNewPairs(best) < countNewPairs(value) ? value : best,
        ),
      ];
    }, []);
    settings.push(setting);
    for (const one of getCoveredPairs(setting)) uncovered.delete(one);
  }
  return settings;
}

function pair(index: number, value: number, other: number, otherValue: number): string {
  return `${index}=${value} ${other}=${otherValue}`;
}

function findValue(text: string, index: number): number | null {
  const found = text.split(' ').find((one) => one.startsWith(`${index}=`));
  return found === undefined ? null : Number(found.split('=')[1]);
}

function getCoveredPairs(setting: Setting): string[] {
  return setting.flatMap((value, index) =>
    setting.slice(0, index).map((earlier, before) => pair(before, earlier, index, value)),
  );
}

function getAllPairs(counts: readonly number[]): string[] {
  const upTo = (count: number) => Array.from({ length: count }, (_, n) => n);
  return counts.flatMap((count, index) =>
    upTo(index).flatMap((before) =>
      upTo(counts[before] ?? 0).flatMap((earlier) =>
        upTo(count).map((value) => pair(before, earlier, index, value)),
      ),
    ),
  );
}
