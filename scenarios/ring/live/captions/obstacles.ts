/** Obstacles of the live ring: what keeps it from working now, and what will end the wait. */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { RepairedMaster } from '../../protocol/nodes/repaired-master-state.ts';
import type { Scene, Wording } from '../../../../sim-core/run/live/captions/narrator.ts';
import { describeAbsence, nameNode } from '../../../../sim-core/run/live/captions/node-words.ts';
import { MASTERS } from '../cluster/nodes.ts';
import { toSentence, toSentences, withVerb } from '../../../shared/live/captions/phrases.ts';
import { nameLostStep, nameReply, type ResendNarrator } from './resends.ts';
import { readMaster, readMember, readMemberState, readRecord, RECORD } from './state.ts';

export interface Obstacle extends Wording {
  /** Stays the same while only the counts in the wording change. */
  readonly topic: string;
  /** The words beside its disc, which is on the row of a Master. */
  readonly label?: string;
  /** True if the correct ring would overcome it. */
  readonly isBug?: true;
}

export interface RingSettings {
  /** The number of missed checks after which a member is dropped, or infinity. */
  readonly checks: number;
  readonly resends: boolean;
  readonly hasLeases: boolean;
}

/** The states in which a member needs a message from the Master before it runs another job. */
const HALTED = ['stopped', 'synchronised', 'settling', 'out'];

/**
 * Returns the most fundamental obstacle, or null.
 * @param round what the Master's present phases belong to
 */
export function findObstacle(
  scene: Scene,
  settings: RingSettings,
  resends: ResendNarrator,
  round: string,
): Obstacle | null {
  const record = readRecord(scene);
  const status = scene.getStatus(RECORD);
  if (!record || status !== 'up') {
    return {
      topic: 'record',
      label: 'needs Record',
      text: `Record is ${status}, so the ring can accept no job or result.`,
      reason: 'Every job, result and step of a resize must be recorded, and Record has no standby.',
    };
  }
  const master = readMaster(scene, record.master);
  const absence = describeAbsence(scene, record.master, RECORD);
  if (absence !== '') return describeNoLeader(scene, record.master, absence);
  if (!master) return describeVacancy(record.master);
  return (
    (settings.resends ? null : findLostStep(scene, master, resends)) ??
    findPendingDrop(master, settings) ??
    findSilentMembers(scene, master, settings, round) ??
    findUnrecordedResult(scene, master)
  );
}

/** On a slow network, every member can answer its checks and still have no lease. */
export function findExpiredLeases(scene: Scene): Obstacle | null {
  const members = readRecord(scene)?.of ?? [];
  const isSuspended = (member: NodeId): boolean => readMemberState(scene, member) === 'suspended';
  if (members.length === 0 || !members.every(isSuspended)) return null;
  return {
    topic: 'leases',
    label: 'no leases',
    text: 'Every member’s lease has expired, so no job can start.',
    reason: 'Only a health check renews a lease, and the checks have been late or missing.',
  };
}

function describeNoLeader(scene: Scene, leader: NodeId, absence: string): Obstacle {
  const standby = MASTERS.find((one) => one !== leader) ?? '';
  const text = toSentence(`${nameNode(leader)} is ${absence}, so no one leads the ring`);
  const name = nameNode(standby);
  const excuse = describeAbsence(scene, standby, RECORD);
  if (excuse !== '') {
    const reason = toSentence(`${name} cannot take over, because it is ${excuse}`);
    return { topic: 'no standby', label: 'no leader', text, reason };
  }
  const reason = toSentence(
    `${name} asks Record to let it take over when its failover timer runs out`,
  );
  return { topic: 'failover', label: 'no leader', text, reason, isWait: true };
}

/** The Master on record has restarted, or has not yet heard that it may take over. */
function describeVacancy(leader: NodeId): Obstacle {
  return {
    topic: 'failover',
    label: 'no leader',
    text: `Record expects ${nameNode(leader)} to lead, but it is still a standby.`,
    reason: 'A standby leads only after it has asked Record, and has heard that Record agrees.',
    isWait: true,
  };
}

/** Lists the members whose reply the present phase still needs. */
function listAwaited({ phase, decides, taking, heard, lost }: RepairedMaster): NodeId[] {
  if (phase === 0 || decides !== null) return [];
  return taking.filter((member) => !heard.includes(member) && !lost.includes(member)).toSorted();
}

/** Rewords the caption of a phase while it needs a member that cannot answer. */
export function mentionAbsentMember(scene: Scene, leader: NodeId): Partial<Wording> {
  const master = readMaster(scene, leader);
  const describe = (member: NodeId): string => describeAbsence(scene, member, leader);
  const absent = master ? listAwaited(master).filter(describe) : [];
  if (absent.length === 0) return {};
  return {
    reason: `The resize waits for ${formatList(absent)}, which ${describeAll(absent, describe)}.`,
  };
}

/** "is down", "are not answering" */
function describeAll(members: readonly NodeId[], describe: (member: NodeId) => string): string {
  const [absence, other] = new Set(members.map(describe));
  return `${members.length === 1 ? 'is' : 'are'} ${other ? 'not answering' : absence}`;
}

/** A member that cannot answer is an obstacle with or without this bug. */
function findLostStep(
  scene: Scene,
  master: RepairedMaster,
  resends: ResendNarrator,
): Obstacle | null {
  const { self, epoch, phase, missed } = master;
  const present = listAwaited(master).filter((one) => {
    return describeAbsence(scene, one, self) === '' && (missed[one] ?? 0) < 2;
  });
  const members = present.filter((one) => resends.findLoss(one, epoch, phase));
  const loss = resends.findLoss(members[0] ?? '', epoch, phase);
  if (!loss) return null;
  const name = nameNode(self);
  const lost = members.length > 1 ? 'Messages of this phase were' : `${nameLostStep(loss)} was`;
  const halted = phase !== 3 && isHalted(scene) ? ' No job can run.' : '';
  return {
    topic: 'lost step',
    label: 'stuck',
    isBug: true,
    text: `The resize is stuck: ${name} waits for ${nameReply(phase)} from ${formatList(members)}.`,
    reason: `${lost} lost, and with this bug ${name} never resends.${halted}`,
  };
}

function isHalted(scene: Scene): boolean {
  return scene.nodes.every((one) => HALTED.includes(readMemberState(scene, one) ?? 'out'));
}

function findPendingDrop(master: RepairedMaster, { checks }: RingSettings): Obstacle | null {
  const { self, decides, members, missed } = master;
  const silent = members.filter((member) => (missed[member] ?? 0) >= checks).toSorted();
  if (decides !== 'begin' || silent.length === 0) return null;
  return {
    topic: 'drop',
    text: `${withVerb(silent, 'has', 'have')} missed the last ${checks} checks.`,
    reason: `${nameNode(self)} can drop a member only after Record has stored that decision.`,
    isWait: true,
  };
}

function findSilentMembers(
  scene: Scene,
  master: RepairedMaster,
  settings: RingSettings,
  round: string,
): Obstacle | null {
  const { self, phase, decides, members, missed } = master;
  const isResizing = phase !== 0 || decides !== null;
  const describe = (member: NodeId): string => {
    // One check is usually on its way.
    return describeAbsence(scene, member, self) || ((missed[member] ?? 0) > 2 ? 'silent' : '');
  };
  const silent = (isResizing ? listAwaited(master) : members).filter(describe).toSorted();
  if (silent.length === 0) return null;
  const absences = describeAll(silent, describe);
  const brief = absences.replace(` from ${nameNode(self)}`, '');
  const text = isResizing
    ? toSentences(
        `the ${round} waits for ${formatList(silent)}, which ${brief}`,
        isHalted(scene) && phase !== 3 ? 'no job can run' : '',
      )
    : `${formatList(silent)} ${absences}, but still in the ring.`;
  const outlook = explainDetector(master, silent, settings);
  const label = silent.length === 1 ? `waits for ${silent[0]}` : 'waits';
  return { topic: `silent ${master.epoch} ${phase} ${outlook.isWait}`, label, text, ...outlook };
}

function explainDetector(
  { self, missed, wanted }: RepairedMaster,
  silent: readonly NodeId[],
  { checks }: RingSettings,
): Omit<Obstacle, 'text' | 'topic' | 'label'> {
  const name = nameNode(self);
  if (checks === Infinity)
    return {
      reason: `With this bug, ${name} never drops a silent member.`,
      isBug: true,
    };
  const countMissed = (member: NodeId): number => missed[member] ?? 0;
  if (wanted.every((member) => countMissed(member) >= checks))
    return { reason: `No member answers, so ${name} cannot form a new ring.` };
  const most = Math.max(...silent.map(countMissed));
  const worst = silent.filter((member) => countMissed(member) === most);
  const reason = toSentences(
    `${name} drops a member after ${checks} missed checks`,
    most < 2 ? '' : `${withVerb(worst, 'has', 'have')} missed ${most}`,
  );
  return { reason, isWait: true };
}

function findUnrecordedResult(scene: Scene, master: RepairedMaster): Obstacle | null {
  const stuck = master.taking.filter((member) => {
    return (readMember(scene, member)?.unconfirmed ?? 0) > 0 && scene.isCut(RECORD, member);
  });
  if (stuck.length === 0) return null;
  const subject = withVerb(stuck, 'has run a job, but is', 'have run jobs, but are');
  const isAwaited = master.phase === 2 && listAwaited(master).some((one) => stuck.includes(one));
  return {
    topic: 'unrecorded',
    label: 'result missing',
    text: toSentences(`${subject} cut off from Record`, isAwaited ? 'the resize waits' : ''),
    reason: 'A member goes on only when Record has confirmed its result.',
  };
}
