/** Tests of the repaired ring's assumptions on a run. */
import { getFields } from '../../sim-core/base/text/fields.ts';
import { formatList } from '../../sim-core/base/text/format.ts';
import type { NodeId } from '../../sim-core/base/names.ts';
import { formatRoundedTime } from '../../sim-core/base/time.ts';
import type { TraceEvent } from '../../sim-core/kernel/events/event.ts';
import { citeEvent, selectEvents } from '../../sim-core/lesson/evidence/events.ts';
import type { FaultyRun, ObservedRun } from '../../sim-core/lesson/evidence/faulty-run.ts';
import { isUndisturbed } from '../../sim-core/lesson/evidence/quorum.ts';

const MASTERS = ['Master', 'Deputy'];

export function findNoMemberLeft(run: ObservedRun): string | null {
  const wanted = listWanted(run);
  if (wanted.some((node) => run.end.isRunning(node))) return null;
  return `The ring wants only ${formatList(wanted)}.`;
}

export function findNoListedMember(run: ObservedRun): string | null {
  const latest = selectEvents(run, { kind: 'fact', data: { about: 'the participant list' } }).at(
    -1,
  );
  const listed = [getFields(latest?.data ?? null)['value'] ?? listWanted(run)].flat().map(String);
  return listed.some((node) => run.end.isRunning(node)) ? null : 'No listed member is running.';
}

/**
 * True if Record, a Master and a wanted member are together, and no other Master disturbs them.
 * A Master drops a member that it cannot reach, but keeps one that only lacks Record.
 */
export function hasWorkingCore(run: ObservedRun): boolean {
  const { nodes, end } = run;
  const servers = nodes.filter((node) => ['Record', ...MASTERS].includes(node));
  const core = servers.filter((node) => end.isRunning(node) && end.isConnected(node, 'Record'));
  const masters = core.filter((node) => node !== 'Record');
  const kept = listMembers(run).filter((member) => {
    return end.isRunning(member) && masters.some((master) => end.isConnected(member, master));
  });
  const canWork = (member: NodeId): boolean =>
    kept.includes(member) && masters.every((master) => end.isConnected(member, master));
  const rivals = servers.filter((node) => end.isRunning(node) && !core.includes(node));
  const isLeftAlone = (member: NodeId) => rivals.every((rival) => end.isBlocked(rival, member));
  return (
    core.includes('Record') &&
    kept.every((member) => end.isConnected(member, 'Record')) &&
    listWanted(run).some((member) => canWork(member) && isLeftAlone(member)) &&
    isUndisturbed(run, core, servers)
  );
}

function listMembers(run: ObservedRun): NodeId[] {
  return [...new Set(selectEvents(run, { kind: 'step', part: 'member' }).map(({ node }) => node))];
}

/** Until a client or the Master records a list, the Master wants the members that it checks. */
function listWanted(run: ObservedRun): NodeId[] {
  const change = selectEvents(run, { kind: 'fact', data: { store: 'ring' } }).at(-1);
  const recorded = selectEvents(run, { kind: 'send', type: 'ClientRequest' })
    .map(({ data }) => getFields(getFields(data)['command'] ?? null)['wanted'])
    .findLast(Array.isArray);
  const wanted = getFields(change?.data ?? null)['value'] ?? recorded;
  if (Array.isArray(wanted)) return wanted.map(String);
  const checks = selectEvents(run, { kind: 'send', part: 'master', type: 'SYNC' });
  return [...new Set(checks.map(({ peer }) => peer))];
}

/** A reply starts a lease, and the Master renews it by confirming a later reply. */
export function findSlowRenewal(run: FaultyRun): string | null {
  const syncs = selectEvents(run, { kind: 'deliver', part: 'member', type: 'SYNC' });
  const getHeard = ({ data }: TraceEvent) =>
    Number(getFields(getFields(data)['data'] ?? null)['heard']);
  const expiries = selectEvents(run, { kind: 'timerFired', type: 'lease' }).slice(-RECENT_LEASES);
  for (const { node, peerPart, cause, at } of expiries) {
    const starts = run.events[cause]?.at ?? at;
    const renewal = syncs.find(
      (one) => one.node === node && one.at > starts && getHeard(one) > Number(peerPart),
    );
    if (!renewal || renewal.at <= at) continue;
    const lease = at - starts;
    const took = renewal.at - starts;
    const lasted = `${node}’s lease lasted ${formatRoundedTime(lease, took)}`;
    return `${lasted}, and its renewal took ${formatRoundedTime(took, lease)}.`;
  }
  return null;
}

/** Only the end of the run shows whether renewals are still too slow. */
const RECENT_LEASES = 20;

export function findPauseInJob(run: FaultyRun): string | null {
  const pauses = selectEvents(run, { kind: 'pause' }).filter(({ node, index }) => {
    const own = run.events.slice(0, index).filter((event) => event.node === node);
    const timer = own.findLast(({ type }) => type === 'work');
    const list = own.findLast(({ type }) => type === 'holds' || type === 'releases');
    // After a `take`, the member is busy with the job until its step.
    return timer?.kind === 'timerSet' || timer?.kind === 'take' || list?.type === 'holds';
  });
  const [pause] = sortByRelevance(run, pauses.map(toIncident));
  return citeEvent(pause?.event, ({ node }) => `${node} was paused in a job`);
}

/** Something that happened to a member, such as a pause or being dropped. */
interface Incident {
  readonly member: NodeId;
  readonly event: TraceEvent;
}

function toIncident(event: TraceEvent): Incident {
  return { member: event.node, event };
}

function listWitness({ events, violation }: ObservedRun): TraceEvent[] {
  return violation?.witness.flatMap((index) => events[index] ?? []) ?? [];
}

/** Prefers the incidents before the violation, then those of its members, then the latest. */
function sortByRelevance(run: ObservedRun, incidents: readonly Incident[]): Incident[] {
  const witness = listWitness(run);
  const rank = ({ member, event }: Incident): number =>
    2 * Number(witness.some(({ index }) => event.index <= index)) +
    Number(witness.some((one) => one.node === member || one === event));
  return incidents.toReversed().toSorted((a, b) => rank(b) - rank(a));
}

function listDrops(run: ObservedRun): Incident[] {
  return selectEvents(run, { kind: 'fact', data: { about: 'silence' } }).map((event) => {
    return { member: String(getFields(event.data)['value']), event };
  });
}

function listLiveDrops(run: ObservedRun): Incident[] {
  return sortByRelevance(run, listDrops(run)).filter(({ member, event }) => {
    const last = run.events.findLast(({ node, kind, index }) => {
      return node === member && index < event.index && (kind === 'crash' || kind === 'restart');
    });
    return last?.kind !== 'crash';
  });
}

export function findLiveDrop(run: FaultyRun): string | null {
  const [drop] = listLiveDrops(run);
  return citeEvent(drop?.event, ({ node }) => `${node} dropped ${drop?.member}, which was alive`);
}

export function findUnansweredChecks(run: FaultyRun): string | null {
  for (const { member, event } of listLiveDrops(run)) {
    const exchange = run.events
      .slice(0, event.index)
      .filter(({ node, peer }) => node === event.node && peer === member);
    const answer = exchange.findLastIndex(({ kind }) => kind === 'deliver');
    const check = exchange.slice(answer + 1).find(({ kind }) => kind === 'send');
    if (!check) continue;
    const time = formatRoundedTime(event.at - (exchange[answer] ?? check).at);
    return `${event.node} had no answer from ${member} for ${time}.`;
  }
  return null;
}

/** Finds a job whose result was not on record when its member was dropped or restarted. */
export function findUnrecordedJob(run: FaultyRun): string | null {
  const results = selectEvents(run, { kind: 'fact', data: { store: 'results' } });
  const restarts = selectEvents(run, { kind: 'restart' }).map(toIncident);
  const drops = [...listDrops(run), ...restarts];
  for (const { node, index, data } of listSuspectJobs(run)) {
    const job = String(getFields(data)['request']);
    const recorded = results.find((one) => getFields(one.data)['key'] === job)?.index ?? Infinity;
    const drop = drops.find(
      ({ member, event }) => member === node && index < event.index && event.index < recorded,
    );
    if (drop)
      return citeEvent(drop.event, ({ kind }) => {
        const change = kind === 'restart' ? 'restarted' : 'was dropped';
        return `${node} ${change} before ${job} was recorded`;
      });
  }
  return null;
}

/** Only the crash of the member that ran a job first can make that job run again. */
export function findCrashedRunner(run: FaultyRun): string | null {
  const runners = listSuspectJobs(run).map(({ node }) => node);
  return run.faults.some(({ node }) => node === undefined || runners.includes(node)) ? '' : null;
}

/** Returns the first execution in the witness, or all executions if the witness has none. */
function listSuspectJobs(run: ObservedRun): TraceEvent[] {
  const all = selectEvents(run, { kind: 'fact', type: 'executed', part: 'member' });
  const first = listWitness(run).find((event) => all.includes(event));
  return first ? [first] : all;
}
