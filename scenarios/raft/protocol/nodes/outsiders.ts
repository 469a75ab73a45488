/**
 * Dismissal of servers outside the configuration. A removed server gets no heartbeats, so it
 * campaigns for ever and deposes each leader (thesis, section 4.2.3). With this option, a leader
 * sends such a server its log once. The server then knows that it is no voter, and stays quiet.
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Outgoing } from '../../../../sim-core/kernel/parts/effects.ts';
import { getMembers } from './configuration.ts';
import { configurationAt, configurationIndex } from './log.ts';
import type { PreVote, RequestVote } from './messages.ts';
import { appendEntriesTo, getFollowers } from './replication.ts';
import type { Server } from './server.ts';

/** Records the servers that the change just appended removes. */
export function noteRemoved(server: Server): Partial<Server> {
  return addOutsiders(server, getMembers(configurationAt(server, configurationIndex(server) - 1)));
}

/** A dismissal can be lost, and a restarted server forgets it. The server then campaigns again. */
export function noteCandidate(
  server: Server,
  { candidateId }: RequestVote | PreVote,
): Partial<Server> {
  return addOutsiders(server, [candidateId]);
}

function addOutsiders(server: Server, servers: readonly NodeId[]): Partial<Server> {
  const { outsiders = [], configuration, self } = server;
  const known = [self, ...outsiders, ...getMembers(configuration)];
  const added = servers.filter((one) => !known.includes(one));
  return added.length === 0 ? {} : { outsiders: [...outsiders, ...added] };
}

/** A removed server may campaign until it knows that its removal is committed. */
function canDismiss(server: Server): boolean {
  return Boolean(server.outsiders?.length) && configurationIndex(server) <= server.commitIndex;
}

export function dismissals(server: Server): readonly Outgoing[] {
  if (!canDismiss(server)) return [];
  const { outsiders = [], maxEntries: _, ...unlimited } = server;
  const others = outsiders.filter((one) => !getFollowers(server).includes(one));
  return others.flatMap((one) => {
    const first = appendEntriesTo(unlimited, one);
    if (first.type !== 'InstallSnapshot') return [first];
    // The removal may be among the entries after the snapshot.
    const nextIndex = { [one]: server.firstIndex };
    return [first, appendEntriesTo({ ...unlimited, nextIndex }, one)];
  });
}

export function forgetDismissed(server: Server): Partial<Server> {
  return canDismiss(server) ? { outsiders: [] } : {};
}
