/** Who counts in which majority, in sentences. */
import type { Json } from '../../../sim-core/base/json.ts';
import { allOf } from '../../../sim-core/base/numbers-in-words.ts';
import type { Wall } from '../../../sim-core/run/spec.ts';
import { describeFault } from '../../../sim-core/run/words.ts';
import { sharedBy, type Contender, type Majorities, type VoterSet } from './majorities-at.ts';

/** The picture's title: what it shows at this moment. */
export function findingOf({ contenders }: Majorities): string {
  const strong = contenders.filter(({ hasMajority }) => hasMajority);
  if (hasApart({ contenders })) return 'Two majorities share no server';
  const [one, other] = strong;
  if (one && other) {
    const shared = sharedBy(one, other);
    return `${allOf(shared)} ${shared.length === 1 ? 'is' : 'are'} in both majorities`;
  }
  const contender = one ?? contenders[0];
  if (!contender) return 'No server leads';
  const { name, does } = contender;
  return does === 'leads'
    ? `${name} leads, and its last entry is on ${sharesWords(contender)}`
    : `${name} stands, and has the votes of ${sharesWords(contender)}`;
}

/** Whether two majorities have no server in common: what a change of members must never allow. */
export function hasApart({ contenders }: Pick<Majorities, 'contenders'>): boolean {
  const strong = contenders.filter(({ hasMajority }) => hasMajority);
  return strong.some((one, place) => {
    return strong.slice(place + 1).some((other) => sharedBy(one, other).length === 0);
  });
}

/** "2 of 3"; of two sets at once "2 of 3 new, 1 of 3 old". */
export function sharesWords({ sets }: Contender): string {
  const [now = '', old] = sets.map(({ agree, voters }) => `${agree.length} of ${voters.length}`);
  return old === undefined ? now : `${now} new, ${old} old`;
}

/** "S1 leads term 3" */
export function contenderWords({ name, does, term }: Contender): string {
  return does === 'leads' ? `${name} leads term ${term}` : `${name} stands in term ${term}`;
}

/** All that the picture shows of a server that leads or stands. */
export function sentencesOf(contender: Contender): readonly string[] {
  const { name, does, sets, learners, isPending, side, gone, reading } = contender;
  const { newcomers } = contender;
  const [now, before] = sets;
  if (!now) return [`It knows of no members.`];
  const still = before ? `, and until the change is over ${listed(before.voters)}` : '';
  const votes = sets.some(({ voters }) => voters.includes(name));
  const shares = `${sharesWords(contender)}, ${majorityWords(sets)}`;
  return [
    `Its members: ${listed(now.voters)}${still}.`,
    ...(isPending ? ['These members are pending: their entry is not committed yet.'] : []),
    ...(votes ? [] : [`${name} itself is none of them: it ${does}, and does not count.`]),
    `On its side: ${listed(side) || 'none of them'}: ${shares}.`,
    ...(gone.length === 0 ? [] : [`${allOf(gone)} ${has(gone)} gone on to a newer term.`]),
    ...(reading === null ? [] : [`Its ${reading}.`]),
    ...(learners.length === 0 ? [] : [`${allOf(learners)} only ${learn(learners)}.`]),
    ...(newcomers.length === 0 ? [] : [`It brings ${allOf(newcomers)} up to date, to vote later.`]),
  ];
}

/** What else the picture shows: walls, and who is down. */
export function aroundWords({ servers }: Majorities, walls: readonly Json[]): readonly string[] {
  const down = servers.filter(({ isDown }) => isDown).map(({ name }) => name);
  const names = servers.map(({ name }) => name);
  const standing = walls.map((wall) => {
    const words = describeFault({ type: 'partition', wall: amongThese(wall, names) });
    return `There ${words.startsWith('a ') ? 'is' : 'are'} ${words}.`;
  });
  return [...standing, ...(down.length === 0 ? [] : [`Down: ${listed(down)}.`])];
}

/** Without the clients on its sides. The network raised it: it is a wall. */
function amongThese(raised: Json, names: readonly string[]): Wall {
  const wall = raised as unknown as Wall;
  if (wall.type !== 'groups') return wall;
  const groups = wall.groups.map((group) => group.filter((name) => names.includes(name)));
  return { ...wall, groups: groups.filter((group) => group.length > 0) };
}

function majorityWords(sets: readonly VoterSet[]): string {
  const isAll = sets.every(({ isMajority }) => isMajority);
  if (sets.length === 1) return isAll ? 'a majority' : 'no majority yet';
  return isAll ? 'a majority of both' : 'not yet a majority of both';
}

function listed(names: readonly string[]): string {
  return names.join(', ');
}

function has(names: readonly string[]): string {
  return names.length === 1 ? 'has' : 'have';
}

function learn(names: readonly string[]): string {
  return names.length === 1 ? 'learns' : 'learn';
}
