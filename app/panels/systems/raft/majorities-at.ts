/**
 * Majorities at one moment. A leader or candidate uses the configuration in its own log, so two
 * servers may use different configurations:
 *
 *     S1 leads term 3   members S1 S3 S4   supporters S1 S4   2 of 3
 *     S2 leads term 2   members S2 S3 S4   supporters S2 S3   2 of 3: no server is in both
 */
import { majoritySize } from '../../../../sim-core/base/random/integers.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import {
  getFirstIndex,
  findLogPart,
  readServer,
} from '../../../model/trace-index/logs/log-parts.ts';
import { findConfigurationSlots } from '../../../model/trace-index/logs/members.ts';
import { describePendingReads } from '../../../model/trace-index/logs/pending-reads.ts';
import { findTerm } from '../../../model/trace-index/terms.ts';
import { read } from '../../../model/shapes/shape.ts';
import { ENTRY, type ServerState } from '../../../model/shapes/raft.ts';
import { getTermAt } from '../../../model/trace-index/logs/snapshots.ts';

export interface Majorities {
  readonly servers: readonly ServerStatus[];
  /** Newest term first. */
  readonly contenders: readonly Contender[];
}

export interface ServerStatus {
  readonly name: string;
  readonly isDown: boolean;
  /** Role in the configuration of any contender, or of any server if there is no contender. */
  readonly role: 'votes' | 'learns' | 'is no member';
}

/** A leader or candidate, with its supporters. */
export interface Contender {
  readonly name: string;
  readonly term: number;
  readonly does: 'leads' | 'stands';
  /** Two sets during joint consensus. Each needs its own majority. */
  readonly sets: readonly VoterSet[];
  readonly learners: readonly string[];
  /** Servers that are catching up before they may vote. */
  readonly newcomers: readonly string[];
  /** True if the configuration entry is not committed, as far as this server knows. */
  readonly isPending: boolean;
  /**
   * Voters that have the contender's last entry. Until the contender appends an entry in its own
   * term, these are the voters that voted for it.
   */
  readonly supporters: readonly string[];
  /** Supporters that have moved to a newer term. */
  readonly gone: readonly string[];
  /** Description of what pending reads wait for, or null if there are none. */
  readonly reading: string | null;
  /** True if the contender has a majority in every voter set. */
  readonly hasMajority: boolean;
}

export interface VoterSet {
  readonly voters: readonly string[];
  /** The voters that support the contender. */
  readonly agree: readonly string[];
  readonly isMajority: boolean;
}

/** @param until the last event to include */
export function computeMajorities(trace: Trace, until: number): Majorities {
  const lanes = findConfigurationSlots(trace).map((slot) => trace.data.states.node[slot] ?? 0);
  const servers = [...new Set(lanes)].map((lane): Server => {
    const name = trace.nodes[lane]?.name ?? '';
    const part = findLogPart(trace.stateAt(lane, until));
    const stateName = typeof part?.value === 'string' ? part.value : null;
    const term = findTerm(part ? [part] : []) ?? 0;
    return { name, state: stateName, term, fields: readServer(part) };
  });
  const contenders = servers.flatMap((server) => toContender(server, servers) ?? []);
  contenders.sort((a, b) => b.term - a.term);
  return { contenders, servers: servers.map((server) => getStatus(server, servers, contenders)) };
}

/** Returns the servers that support both contenders. */
export function findShared(a: Contender, b: Contender): readonly string[] {
  const counted = (contender: Contender) => contender.sets.flatMap(({ agree }) => agree);
  return [...new Set(counted(a))].filter((name) => counted(b).includes(name));
}

interface Server {
  readonly name: string;
  /** The state machine's state, or null if the server is down. */
  readonly state: string | null;
  readonly term: number;
  readonly fields: ServerState;
}

const CONTENDER_STATES: ReadonlyMap<string | null, Contender['does']> = new Map([
  ['leader', 'leads'],
  ['candidate', 'stands'],
]);

function toContender(server: Server, servers: readonly Server[]): Contender | null {
  const { name, state, term, fields } = server;
  const members = fields.configuration;
  const does = CONTENDER_STATES.get(state);
  if (!does) return null;
  // A change that affects only learners has the same voters before and after.
  const isSame = String(members.voters) === String(members.outgoing);
  const sets = [members.voters, isSame ? [] : members.outgoing].filter(({ length }) => length > 0);
  const side = findSupporters(server, servers).filter((other) =>
    sets.some((set) => set.includes(other)),
  );
  const counted = sets.map((voters): VoterSet => {
    const agree = voters.filter((voter) => side.includes(voter));
    return { voters, agree, isMajority: agree.length >= majoritySize(voters.length) };
  });
  const isGone = (other: Server) => side.includes(other.name) && term < other.term;
  return {
    name,
    term,
    does,
    supporters: side,
    sets: counted,
    learners: members.learners,
    newcomers: fields.changing.catchUp.servers,
    isPending: isPending(server),
    reading: describePendingReads(fields),
    gone: servers.filter(isGone).map((other) => other.name),
    hasMajority: counted.length > 0 && counted.every(({ isMajority }) => isMajority),
  };
}

function findSupporters(server: Server, servers: readonly Server[]): readonly string[] {
  const { name, state, term, fields } = server;
  const last = getFirstIndex(fields) + fields.log.length - 1;
  const isCurrentTerm = getTermAt(fields, last) === term;
  const agrees = (other: Server): boolean => {
    if (other.name === name) return true;
    if (state === 'candidate') return fields.votesGranted.includes(other.name);
    if (isCurrentTerm) return getTermAt(other.fields, last) === term;
    return other.term === term && other.fields.votedFor === name;
  };
  return servers.filter(agrees).map((other) => other.name);
}

/**
 * True if the latest configuration in the log is not committed. It takes effect immediately, but
 * can be rolled back until it commits.
 */
function isPending({ fields }: Server): boolean {
  const place = fields.log.findLastIndex(
    (entry) => read(ENTRY, entry).configuration.voters.length > 0,
  );
  return place >= 0 && getFirstIndex(fields) + place > (fields.commitIndex ?? 0);
}

function getStatus(
  { name, state }: Server,
  servers: readonly Server[],
  contenders: readonly Contender[],
): ServerStatus {
  const contending = servers.filter((server) =>
    contenders.some((contender) => contender.name === server.name),
  );
  const known = (contending.length > 0 ? contending : servers).map(
    ({ fields }) => fields.configuration,
  );
  const isIn = (list: keyof ServerState['configuration']) =>
    known.some((members) => members[list].includes(name));
  const role =
    isIn('voters') || isIn('outgoing') ? 'votes' : isIn('learners') ? 'learns' : 'is no member';
  return { name, isDown: state === null, role };
}
