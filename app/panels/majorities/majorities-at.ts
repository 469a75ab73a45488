/**
 * Who counts in which majority at one moment. A server that leads, or would like to, goes by the
 * members in its own log, and two servers may go by different ones:
 *
 *     S1 leads term 3   members S1 S3 S4   on its side S1 S4   2 of 3
 *     S2 leads term 2   members S2 S3 S4   on its side S2 S3   2 of 3: no server is in both
 */
import { majorityOf } from '../../../sim-core/base/integers.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { entriesIn, fieldsIn, firstIndexIn, keeperIn } from '../../survey/logs/keepers.ts';
import { slotsOf } from '../../survey/logs/members.ts';
import { readingWords } from '../../survey/logs/reading.ts';
import { termOf } from '../../survey/terms.ts';
import { fieldsOf, type DataFields } from '../../words/words.ts';

export interface Majorities {
  readonly servers: readonly Standing[];
  /** Those of the newest term first. */
  readonly contenders: readonly Contender[];
}

export interface Standing {
  readonly name: string;
  readonly isDown: boolean;
  /** For any of those that lead or stand; where there is none, for any server. */
  readonly role: 'votes' | 'learns' | 'is no member';
}

/** A server that leads, or stands for it, with those that it counts on. */
export interface Contender {
  readonly name: string;
  readonly term: number;
  readonly does: 'leads' | 'stands';
  /** Two while one is replaced by the other: then each needs a majority of its own. */
  readonly sets: readonly VoterSet[];
  readonly learners: readonly string[];
  /** Those that it brings up to date before they may vote. */
  readonly newcomers: readonly string[];
  /** The entry with these members is not committed, as far as this server knows. */
  readonly isPending: boolean;
  /** Voters that have its last entry; before it has one of its own, those that voted for it. */
  readonly side: readonly string[];
  /** Those of them that have gone on to a newer term. */
  readonly gone: readonly string[];
  /** What reads wait for; null where none waits. */
  readonly reading: string | null;
  /** Of all its sets. */
  readonly hasMajority: boolean;
}

export interface VoterSet {
  readonly voters: readonly string[];
  /** Those of them that are on its side. */
  readonly agree: readonly string[];
  readonly isMajority: boolean;
}

/** @param until the last event that has happened */
export function majoritiesAt(trace: Trace, until: number): Majorities {
  const lanes = slotsOf(trace).map((slot) => trace.data.states.node[slot] ?? 0);
  const servers = [...new Set(lanes)].map((lane): Server => {
    const name = trace.nodes[lane]?.name ?? '';
    const part = keeperIn(trace.stateAt(lane, until));
    const fields = part ? fieldsIn(part) : {};
    const doing = typeof part?.value === 'string' ? part.value : null;
    const term = termOf(part ? [part] : []) ?? 0;
    return { name, doing, term, fields, members: membersIn(fields) };
  });
  const contenders = servers.flatMap((server) => contenderOf(server, servers) ?? []);
  contenders.sort((a, b) => b.term - a.term);
  return { contenders, servers: servers.map((server) => standingOf(server, servers, contenders)) };
}

/** Servers that two contenders count on. */
export function sharedBy(a: Contender, b: Contender): readonly string[] {
  const counted = (contender: Contender) => contender.sets.flatMap(({ agree }) => agree);
  return [...new Set(counted(a))].filter((name) => counted(b).includes(name));
}

interface Server {
  readonly name: string;
  /** The state of its chart; null: it is down. */
  readonly doing: string | null;
  readonly term: number;
  readonly fields: DataFields;
  readonly members: Members;
}

interface Members {
  readonly voters: readonly string[];
  /** Those before the change that is underway. */
  readonly outgoing: readonly string[];
  readonly learners: readonly string[];
}

function membersIn({ configuration }: DataFields): Members {
  const { voters, outgoing, learners } = fieldsOf(configuration ?? null);
  return { voters: namesIn(voters), outgoing: namesIn(outgoing), learners: namesIn(learners) };
}

function namesIn(names: Json | undefined): readonly string[] {
  return Array.isArray(names) ? names.map(String) : [];
}

const CONTENDS: ReadonlyMap<string | null, Contender['does']> = new Map([
  ['leader', 'leads'],
  ['candidate', 'stands'],
]);

function contenderOf(server: Server, servers: readonly Server[]): Contender | null {
  const { name, doing, term, members } = server;
  const does = CONTENDS.get(doing);
  if (!does) return null;
  // A change of learners alone has the same voters before and after it.
  const isSame = String(members.voters) === String(members.outgoing);
  const sets = [members.voters, isSame ? [] : members.outgoing].filter(({ length }) => length > 0);
  const side = sideOf(server, servers).filter((other) => sets.some((set) => set.includes(other)));
  const counted = sets.map((voters): VoterSet => {
    const agree = voters.filter((voter) => side.includes(voter));
    return { voters, agree, isMajority: agree.length >= majorityOf(voters.length) };
  });
  const isGone = (other: Server) => side.includes(other.name) && term < other.term;
  return {
    name,
    term,
    does,
    side,
    sets: counted,
    learners: members.learners,
    newcomers: newcomersOf(server),
    isPending: isPending(server),
    reading: readingWords(server.fields),
    gone: servers.filter(isGone).map((other) => other.name),
    hasMajority: counted.length > 0 && counted.every(({ isMajority }) => isMajority),
  };
}

function newcomersOf({ fields }: Server): readonly string[] {
  const { catchUp = null } = fieldsOf(fields['changing'] ?? null);
  return namesIn(fieldsOf(catchUp)['servers']);
}

function sideOf(server: Server, servers: readonly Server[]): readonly string[] {
  const { name, doing, term, fields } = server;
  const last = firstIndexIn(fields) + entriesIn(fields).length - 1;
  const isOwn = termAt(fields, last) === term;
  const agrees = (other: Server): boolean => {
    if (other.name === name) return true;
    if (doing === 'candidate') return namesIn(fields['votesGranted']).includes(other.name);
    if (isOwn) return termAt(other.fields, last) === term;
    return other.term === term && other.fields['votedFor'] === name;
  };
  return servers.filter(agrees).map((other) => other.name);
}

/** Of the entry at an index; null where the log has none, nor a snapshot that ends there. */
function termAt(fields: DataFields, index: number): number | null {
  const { lastIndex, lastTerm } = fieldsOf(fields['snapshot'] ?? null);
  const term = entriesIn(fields)[index - firstIndexIn(fields)]?.['term'];
  if (typeof term === 'number') return term;
  return lastIndex === index && typeof lastTerm === 'number' ? lastTerm : null;
}

/** The latest members in a log count at once, and may yet fall back to those before. */
function isPending({ fields }: Server): boolean {
  const place = entriesIn(fields).findLastIndex(
    (entry) => (entry['configuration'] ?? null) !== null,
  );
  return place >= 0 && firstIndexIn(fields) + place > Number(fields['commitIndex'] ?? 0);
}

function standingOf(
  { name, doing }: Server,
  servers: readonly Server[],
  contenders: readonly Contender[],
): Standing {
  const contending = servers.filter((server) =>
    contenders.some((contender) => contender.name === server.name),
  );
  const known = (contending.length > 0 ? contending : servers).map(({ members }) => members);
  const isIn = (list: (members: Members) => readonly string[]) => {
    return known.some((members) => list(members).includes(name));
  };
  const votes = isIn(({ voters, outgoing }) => [...voters, ...outgoing]);
  const role = votes ? 'votes' : isIn(({ learners }) => learners) ? 'learns' : 'is no member';
  return { name, isDown: doing === null, role };
}
