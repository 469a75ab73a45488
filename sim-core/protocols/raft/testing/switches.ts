/**
 * Optional features of a Raft server, and combinations of them. All are correct: the five safety
 * properties hold with any combination.
 */
import { ms } from '../../../base/time.ts';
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

export function optionsOf(setting: Setting): Options {
  return Object.assign({}, ...SWITCHES.map(({ values }, place) => values[setting[place] ?? 0]));
}

/** Returns settings that cover every pair of values of every two switches at least once. */
export function everyPair(): readonly Setting[] {
  const open = new Set(pairsOf(SWITCHES.map(({ values }) => values.length)));
  const settings: Setting[] = [];
  while (open.size > 0) {
    const [first = ''] = open;
    const setting = SWITCHES.reduce((so: readonly number[], { values }, place) => {
      const given = wayIn(first, place);
      const choices = given === null ? values.map((_, way) => way) : [given];
      const news = (way: number) =>
        so.filter((other, before) => open.has(pair(before, other, place, way))).length;
      return [...so, choices.reduce((best, way) => (news(best) < news(way) ? way : best))];
    }, []);
    settings.push(setting);
    for (const one of pairsIn(setting)) open.delete(one);
  }
  return settings;
}

function pair(place: number, way: number, other: number, otherWay: number): string {
  return `${place}=${way} ${other}=${otherWay}`;
}

function wayIn(text: string, place: number): number | null {
  const found = text.split(' ').find((one) => one.startsWith(`${place}=`));
  return found === undefined ? null : Number(found.split('=')[1]);
}

function pairsIn(setting: Setting): string[] {
  return setting.flatMap((way, place) =>
    setting.slice(0, place).map((earlier, before) => pair(before, earlier, place, way)),
  );
}

function pairsOf(counts: readonly number[]): string[] {
  const upTo = (count: number) => Array.from({ length: count }, (_, n) => n);
  return counts.flatMap((count, place) =>
    upTo(place).flatMap((before) =>
      upTo(counts[before] ?? 0).flatMap((earlier) =>
        upTo(count).map((way) => pair(before, earlier, place, way)),
      ),
    ),
  );
}
