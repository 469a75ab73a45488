/** Text for the majorities panel. */
import type { Json } from '../../../../sim-core/base/json.ts';
import { formatList } from '../../../../sim-core/base/text/format.ts';
import { asPartition, type Partition } from '../../../../sim-core/spec/spec.ts';
import { describeFault } from '../../../../sim-core/lesson/words/describe-fault.ts';
import { findShared, type Contender, type Majorities, type VoterSet } from './majorities-at.ts';

/** Returns the diagram's title, which summarizes the current moment. */
export function summarizeMajorities({ contenders }: Majorities): string {
  const withMajority = contenders.filter(({ hasMajority }) => hasMajority);
  if (hasDisjointMajorities({ contenders })) return 'Two majorities share no server';
  const [one, other] = withMajority;
  if (one && other) {
    const shared = findShared(one, other);
    return `${formatList(shared)} ${shared.length === 1 ? 'is' : 'are'} in both majorities`;
  }
  const contender = one ?? contenders[0];
  if (!contender) return 'There is no leader';
  const { name, does } = contender;
  return does === 'leads'
    ? `${name} is leader, and its last entry is on ${formatSupport(contender)}`
    : `${name} is a candidate with votes from ${formatSupport(contender)}`;
}

/** True if two majorities are disjoint, which a membership change must never allow. */
export function hasDisjointMajorities({ contenders }: Pick<Majorities, 'contenders'>): boolean {
  const withMajority = contenders.filter(({ hasMajority }) => hasMajority);
  return withMajority.some((one, place) => {
    return withMajority.slice(place + 1).some((other) => findShared(one, other).length === 0);
  });
}

/** Returns "2 of 3", or "2 of 3 new, 1 of 3 old" during joint consensus. */
export function formatSupport({ sets }: Contender): string {
  const [now = '', old] = sets.map(({ agree, voters }) => `${agree.length} of ${voters.length}`);
  return old === undefined ? now : `${now} new, ${old} old`;
}

/** "S1 leads term 3" */
export function formatContender({ name, does, term }: Contender): string {
  return does === 'leads' ? `${name} leads term ${term}` : `${name} runs for term ${term}`;
}

/** Describes everything that the diagram shows about a leader or candidate. */
export function describeContender(contender: Contender): readonly string[] {
  const { name, sets, learners, isPending, supporters, gone, reading } = contender;
  const { newcomers } = contender;
  const [now, before] = sets;
  if (!now) return ['It has no configuration.'];
  const joint = before ? ` (new) and ${listed(before.voters)} (old)` : '';
  const votes = sets.some(({ voters }) => voters.includes(name));
  const support = `${formatSupport(contender)}, ${formatMajority(sets)}`;
  return [
    `Members: ${listed(now.voters)}${joint}.`,
    ...(isPending ? ['This configuration is not committed yet.'] : []),
    ...(votes ? [] : [`${name} is not a member, so it does not count itself.`]),
    `Supported by ${listed(supporters) || 'no member'}: ${support}.`,
    ...(gone.length === 0 ? [] : [`${formatList(gone)} ${has(gone)} moved to a newer term.`]),
    ...(reading === null ? [] : [`Its ${reading}.`]),
    ...(learners.length === 0 ? [] : [`${formatList(learners)} ${formatLearners(learners)}.`]),
    ...(newcomers.length === 0 ? [] : [`${formatList(newcomers)} must catch up before voting.`]),
  ];
}

/** Describes the partitions and the crashed servers. */
export function describeFaults(
  { servers }: Majorities,
  partitions: readonly Json[],
): readonly string[] {
  const down = servers.filter(({ isDown }) => isDown).map(({ name }) => name);
  const names = servers.map(({ name }) => name);
  const sentences = partitions.map((partition) => {
    const words = describeFault({ type: 'partition', wall: restrictToServers(partition, names) });
    return `There is ${words}.`;
  });
  return [...sentences, ...(down.length === 0 ? [] : [`Down: ${listed(down)}.`])];
}

/** Removes clients from a partition's groups. */
function restrictToServers(recorded: Json, names: readonly string[]): Partition {
  const partition = asPartition(recorded);
  if (partition.type !== 'groups') return partition;
  const groups = partition.groups.map((group) => group.filter((name) => names.includes(name)));
  return { ...partition, groups: groups.filter((group) => group.length > 0) };
}

function formatMajority(sets: readonly VoterSet[]): string {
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

function formatLearners(names: readonly string[]): string {
  return names.length === 1 ? 'is a learner' : 'are learners';
}
