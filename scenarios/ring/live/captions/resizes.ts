/** Captions of the live ring's Masters: the three phases of a resize, and failover. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { formatList } from '../../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { isBelief } from '../../protocol/claims/beliefs.ts';
import type { RepairedMaster } from '../../protocol/nodes/repaired-master-state.ts';
import type { Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import { describeAbsence, nameNode } from '../../../../sim-core/run/live/captions/node-words.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { MASTERS } from '../cluster/nodes.ts';
import { toSentence, toSentences, withVerb } from '../../../shared/live/captions/phrases.ts';
import type { JobNarrator } from './jobs.ts';
import { mentionAbsentMember } from './obstacles.ts';
import type { ResendNarrator } from './resends.ts';
import { readMaster, RECORD } from './state.ts';

/** What a round does to the member list. */
interface Change {
  readonly verb: keyof typeof PAST;
  readonly members: readonly NodeId[];
}

const PAST = { drop: 'dropped', add: 'added', remove: 'removed', readmit: 'readmitted' } as const;

export class ResizeNarrator {
  /** The latest round that has begun. */
  private round = { epoch: 0, deed: '', cause: '' };
  /** The new list of that round. */
  private planned: readonly NodeId[] = [];
  private releasedEpoch = 0;
  private endedEpoch = 0;
  private leader: NodeId = '';
  /** True from a takeover until the next round begins. */
  private isNewLeader = false;
  private takeoverCause = '';
  private readonly dropped = new Set<NodeId>();
  private readonly restarted = new Set<NodeId>();

  constructor(
    private readonly jobs: JobNarrator,
    private readonly resends: ResendNarrator,
    private readonly checks: number,
  ) {}

  tell(event: TraceEvent, scene: Scene): Draft | null {
    const { kind, node, part, data } = event;
    if (kind === 'restart') this.restarted.add(node);
    if (part !== 'master') return null;
    if (readFact(event, 'leads')) return this.tellTakeover(event, scene);
    if (readFact(event, 'resigns')) {
      const text = toSentence(`${nameNode(node)} stepped down, and became the standby`);
      return { kind: 'result', text, reason: 'Record rejected its request: it had been replaced.' };
    }
    const isRelease = kind === 'send' && getFields(data)['phase'] === 3;
    const master = kind === 'fact' || isRelease ? readMaster(scene, node) : null;
    // A Master that has been replaced may not know it yet.
    if (!master || node !== this.leader) return null;
    if (isRelease) return this.tellRelease(event, master);
    if (isBelief(event, 'the participant list')) return this.tellStop(event, master, scene);
    if (isBelief(event, 'sync_to')) return tellCatchUp(event, master);
    return isBelief(event, 'the ring', 'is at work') ? this.tellEnd(master) : null;
  }

  /** A new Master repeats the last phase, even if no resize is under way. */
  nameRound(): string {
    return this.isNewLeader && this.endedEpoch >= this.round.epoch ? 'takeover' : 'resize';
  }

  private tellTakeover({ node, index }: TraceEvent, scene: Scene): Draft | null {
    const old = this.leader;
    this.leader = node;
    if (old === '') return null;
    this.isNewLeader = true;
    const other = MASTERS.find((one) => one !== node) ?? '';
    const absence = describeAbsence(scene, other, RECORD);
    const cause = absence && `${nameNode(other)} was ${absence}`;
    this.takeoverCause =
      cause || (old === node ? '' : `Record had seen no new check from ${nameNode(old)}`);
    return {
      kind: 'result',
      text: toSentence(`${nameNode(node)} took over the ring${old === node ? ' again' : ''}`),
      reason: toSentences(
        this.takeoverCause,
        `${nameNode(node)}’s failover timer ran out, and Record agreed`,
      ),
      mark: { event: index, label: 'takes over' },
    };
  }

  private tellStop({ index }: TraceEvent, master: RepairedMaster, scene: Scene): Draft {
    const changes = this.listChanges(master);
    const name = nameNode(master.self);
    const aims = changes.map(({ verb, members }) => `${verb} ${formatList(members)}`);
    const deeds = changes.map(({ verb, members }) => `${PAST[verb]} ${formatList(members)}`);
    const [first] = changes;
    const cause = first ? this.explainChange(first, master, scene) : '';
    const done = formatList([...(this.isNewLeader ? ['took over'] : []), ...deeds]);
    const isAsked = first?.verb === 'add' || first?.verb === 'remove';
    const deed = done && `${name} ${done}`;
    this.round = {
      epoch: master.epoch,
      deed,
      cause: isAsked ? 'a client had asked for that change' : cause,
    };
    this.isNewLeader = false;
    const label = first ? labelChange(first) : 'new round';
    return {
      kind: 'result',
      text: toSentence(
        `${name} began a resize ${first ? `to ${formatList(aims)}` : 'with the same members'}`,
      ),
      reason: toSentences(
        cause,
        `phase 1 stops the members${cause ? '' : ', so that no job gets two owners'}`,
      ),
      mark: { event: index, label },
      update: (later) => mentionAbsentMember(later, master.self),
    };
  }

  private listChanges({ members, next, taking, fresh, missed }: RepairedMaster): Change[] {
    const staying = next ?? [];
    const leaving = members.filter((one) => !staying.includes(one));
    const returning = staying.filter((one) => {
      return members.includes(one) ? fresh.includes(one) : this.dropped.has(one);
    });
    const joining = staying.filter((one) => !members.includes(one) && !returning.includes(one));
    // A member can also fall silent while it joins.
    const abandoned = this.planned.filter((one) => (missed[one] ?? 0) >= this.checks);
    const silent = [...new Set([...leaving, ...abandoned])].filter((one) => !taking.includes(one));
    this.planned = staying;
    for (const member of silent) this.dropped.add(member);
    const changes: Change[] = [
      { verb: 'drop', members: silent },
      { verb: 'readmit', members: returning },
      { verb: 'add', members: joining },
      { verb: 'remove', members: leaving.filter((one) => taking.includes(one)) },
    ];
    return changes.filter((change) => change.members.length > 0);
  }

  private explainChange({ verb, members }: Change, master: RepairedMaster, scene: Scene): string {
    const names = formatList(members);
    if (verb === 'readmit') {
      if (members.every((one) => this.restarted.has(one))) return `${names} had restarted`;
      const isHeard = members.every((one) => this.dropped.has(one) && one in master.said);
      return isHeard ? `${names} had answered a check again` : '';
    }
    if (verb !== 'drop') return '';
    const [absence, ...others] = new Set(
      members.map((one) => describeAbsence(scene, one, master.self)),
    );
    const missed = `had missed at least ${this.checks} checks`;
    if (!absence || others.length > 0) return `${names} ${missed}`;
    return `${withVerb(members, 'was', 'were')} ${absence}, and ${missed}`;
  }

  private tellRelease(
    { index }: TraceEvent,
    { self, epoch, members }: RepairedMaster,
  ): Draft | null {
    if (epoch <= this.releasedEpoch) return null;
    this.releasedEpoch = epoch;
    for (const member of members) {
      this.dropped.delete(member);
      this.restarted.delete(member);
    }
    if (members.length === 0) return null;
    return {
      kind: 'result',
      text: `Phase 3: ${nameNode(self)} told ${formatList(members)} to resume.`,
      reason: 'All had caught up, so the new arcs apply from here on.',
      mark: { event: index, label: 'resumes' },
      update: (later) => mentionAbsentMember(later, self),
    };
  }

  /** The members may not be at work yet, because each also needs a lease. */
  private tellEnd({ self, epoch, members }: RepairedMaster): Draft {
    const ring =
      members.length > 0
        ? `the ${this.nameRound()} ended with ${formatList(members)}`
        : 'no member was left';
    this.endedEpoch = epoch;
    const { deed, cause } = this.round;
    const resend = deed && this.resends.describeRound(epoch);
    const summary = this.round.epoch === epoch ? toSentences(deed, resend || cause) : '';
    const takeover = toSentences(
      this.takeoverCause,
      `${nameNode(self)} took over, and read the member list from Record`,
    );
    return {
      kind: 'result',
      text: toSentence(ring),
      reason: this.isNewLeader ? takeover : summary || 'The members are the same as before.',
      update: () => ({ text: toSentences(ring, this.jobs.describeProgress()) }),
    };
  }
}

function labelChange({ verb, members }: Change): string {
  return `${verb}s ${members.length > 2 ? `${members.length} members` : members.join(' ')}`;
}

function tellCatchUp(
  { index }: TraceEvent,
  { self, taking, syncTo }: RepairedMaster,
): Draft | null {
  if (taking.length === 0) return null;
  const needed = taking.length > 2 ? `all ${taking.length}` : formatList(taking);
  const work =
    syncTo > 0 ? `finish its old jobs up to job ${syncTo}` : 'confirm the new member list';
  return {
    kind: 'result',
    text: `Phase 2: ${nameNode(self)} told ${formatList(taking.toSorted())} to catch up.`,
    reason: `All had stopped. Each must ${work} before any resumes.`,
    mark: { event: index, label: `needs ${needed}` },
    update: (later) => mentionAbsentMember(later, self),
  };
}
