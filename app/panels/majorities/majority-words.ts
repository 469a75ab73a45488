/** Text for the majorities panel. */
import type { Json } from '../../../sim-core/base/json.ts';
import { allOf } from '../../../sim-core/base/numbers-in-words.ts';
import type { Wall } from '../../../sim-core/run/spec.ts';
import { describeFault } from '../../../sim-core/run/words.ts';
import { sharedBy, type Contender, type Majorities, type VoterSet } from './majorities-at.ts';

/** Returns the diagram's title, which summarizes the current moment. */
export function findingOf({ contenders }: Majorities): string {
  const strong = contenders.filter(({ hasMajority }) => hasMajority);
  if (hasApart({ contenders })) return 'Two majorities share no server';
  const [one, other] = strong;
  if (one && other) {
    const shared = sharedBy(one, other);
    return `${allOf(shared)} ${shared.length === 1 ? 'is' : 'are'} in both majorities`;
  }
  const contender = one ?? contenders[0];
  if (!contender) return 'There is no leader';
  const { name, does } = contender;
  return does === 'leads'
    ? `${name} is leader, and its last entry is on ${sharesWords(contender)}`
    : `${name} is a candidate with votes from ${sharesWords(contender)}`;
}

/** True if two majorities are disjoint, which a membership change must never allow. */
export function hasApart({ contenders }: Pick<Majorities, 'contenders'>): boolean {
  const strong = contenders.filter(({ hasMajority }) => hasMajority);
  return strong.some((one, place) => {
    return strong.slice(place + 1).some((other) => sharedBy(one, other).length === 0);
  });
}

/** Returns "2 of 3", or "2 of 3 new, 1 of 3 old" during joint consensus. */
export function sharesWords({ sets }: Contender): string {
  const [now = '', old] = sets.map(({ agree, voters }) => `${agree.length} of ${voters.length}`);
  return old === undefined ? now : `${now} new, ${old} old`;
}

/** "S1 leads term 3" */
export function contenderWords({ name, does, term }: Contender): string {
  return does === 'leads' ? `${name} leads term ${term}` : `${name} runs for term ${term}`;
}

/** Describes everything that the diagram shows about a leader or candidate. */
export function sentencesOf(contender: Contender): readonly string[] {
  const { name, sets, learners, isPending, supporters, gone, reading } = contender;
  const { newcomers } = contender;
  const [now, before] = sets;
  if (!now) return ['It has no configuration.'];
  const still = before ? ` (new) and ${listed(before.voters)} (old)` : '';
  const votes = sets.some(({ voters }) => voters.includes(name));
  const shares = `${sharesWords(contender)}, ${majorityWords(sets)}`;
  return [
    `Members: ${listed(now.voters)}${still}.`,
    ...(isPending ? ['This configuration is not committed yet.'] : []),
    ...(votes ? [] : [`${name} is not a member, so it does not count itself.`]),
    `Supported by ${listed(supporters) || 'no member'}: ${shares}.`,
    ...(gone.length === 0 ? [] : [`${allOf(gone)} ${has(gone)} moved to a newer term.`]),
    ...(reading === null ? [] : [`Its ${reading}.`]),
    ...(learners.length === 0 ? [] : [`${allOf(learners)} ${learn(learners)}.`]),
    ...(newcomers.length === 0 ? [] : [`${allOf(newcomers)} must catch up before voting.`]),
  ];
}

/** Describes the partitions and the crashed servers. */
export function aroundWords({ servers }: Majorities, walls: readonly Json[]): readonly string[] {
  const down = servers.filter(({ isDown }) => isDown).map(({ name }) => name);
  const names = servers.map(({ name }) => name);
  const standing = walls.map((wall) => {
    const words = describeFault({ type: 'partition', wall: amongThese(wall, names) });
    return `There ${words.startsWith('a ') ? 'is' : 'are'} ${words}.`;
  });
  return [...standing, ...(down.length === 0 ? [] : [`Down: ${listed(down)}.`])];
}

/**
 * Removes clients from a partition's groups. The cast is safe because the network recorded the
 * partition.
 */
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
  return names.length === 1 ? 'is a learner' : 'are learners';
}
