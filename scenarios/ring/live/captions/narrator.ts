/** Captions of the live ring. An obstacle stays on screen for as long as it lasts. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { formatList } from '../../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Verdict } from '../../../../sim-core/checkers/claims/claim.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { CaptionText } from '../../../../sim-core/run/live/captions/caption.ts';
import type {
  Call,
  Draft,
  Narrator,
  Scene,
  Wording,
} from '../../../../sim-core/run/live/captions/narrator.ts';
import { describeAbsence, nameNode } from '../../../../sim-core/run/live/captions/node-words.ts';
import { isLeftOpen, type TraceEvent } from '../../../../sim-core/trace/event.ts';
import { jobNumber } from '../../protocol/nodes/messages.ts';
import { MASTERS, MEMBERS } from '../cluster/nodes.ts';
import { explainCommand, tellQueued, toSentences } from '../../../shared/live/captions/phrases.ts';
import { explainAction, isSpare } from './actions.ts';
import { JobNarrator } from './jobs.ts';
import { LeaseNarrator } from './leases.ts';
import { findExpiredLeases, findObstacle } from './obstacles.ts';
import type { Obstacle, RingSettings } from './obstacles.ts';
import { ResendNarrator } from './resends.ts';
import { ResizeNarrator } from './resizes.ts';
import { readMaster, readRecord, RECORD } from './state.ts';

/** A healthy ring can also be without leases, but for fewer checks than this. */
const LEASELESS_CHECKS = 4;

export class RingNarrator implements Narrator {
  readonly eventKinds = ['send', 'lose', 'timerFired'] as const;
  /** A member's reply resets its count of missed checks. */
  readonly messageTypes = ['SYNC'];
  readonly repeatedClaims = ['handed-in-once-run-twice', 'two-member-lists-at-work'];
  readonly nameCall = nameCall;
  readonly isSpare = isSpare;
  private readonly jobs: JobNarrator;
  private readonly resizes: ResizeNarrator;
  private readonly leases: LeaseNarrator;
  private readonly resends = new ResendNarrator();
  /** The topic of the obstacle that the latest captions tell, or ''. */
  private toldObstacle = '';
  /** The topic of the obstacle that has a disc, for as long as it lasts. */
  private markedObstacle = '';
  private leaselessChecks = 0;
  /** True from a user's fault until the next result. */
  private followsFault = false;
  /** By client: the id of its present call's request, which the call itself does not carry. */
  private readonly requests = new Map<NodeId, string>();
  /** The requests that have changed the record. */
  private readonly accepted = new Set<string | undefined>();

  constructor(
    private readonly settings: RingSettings,
    private readonly size: number,
  ) {
    this.jobs = new JobNarrator(settings.hasLeases);
    this.leases = new LeaseNarrator(this.jobs, (scene) => this.isTroubled(scene));
    this.resizes = new ResizeNarrator(this.jobs, this.resends, settings.checks);
  }

  introduce(): CaptionText {
    const members = formatList(MEMBERS.slice(0, this.size));
    return {
      text: `${members} divide jobs on a ring. The Master resizes it.`,
      reason: 'Click a command of X or Y to submit jobs, or a member to crash or remove it.',
    };
  }

  tell(event: TraceEvent, scene: Scene, generic: Draft | null): Draft[] {
    this.followRequest(event);
    const draft =
      this.resends.tell(event, scene) ??
      this.jobs.tell(event, scene) ??
      this.resizes.tell(event, scene) ??
      this.tellEvent(event, scene, generic);
    if (draft?.kind === 'action' || draft?.kind === 'result') this.toldObstacle = '';
    if (draft?.kind === 'action' && event.kind !== 'command') this.followsFault = true;
    if (draft?.kind === 'result') this.followsFault = false;
    // These timers keep firing in a ring that is stuck.
    const isDue = event.kind === 'timerFired' && ['check', 'silence'].includes(event.type);
    const isUnwatched = draft?.kind === 'action' && !hasRunningMaster(scene);
    const isDropping = event.part === 'master' && event.type === 'noticed';
    const obstacle = isDue || isDropping || isUnwatched ? this.tellObstacle(event, scene) : null;
    return [draft, this.leases.tell(event, scene), obstacle].filter((one) => one !== null);
  }

  findStall(scene: Scene): string | null {
    const obstacle = this.findLastingObstacle(scene);
    if (!obstacle || obstacle.isWait) return null;
    return `The ${(readRecord(scene)?.phase ?? 0) === 0 ? 'ring' : 'resize'} is stuck`;
  }

  tellFinding(
    { claim, kind, sentence, witness }: Verdict,
    scene: Scene,
    generic: Draft,
  ): Draft | null {
    if (claim === 'handed-in-once-run-twice') {
      const reason =
        'Its client retried. With this bug, Record takes a retry for a new submission.';
      const jobs = witness.map((index) => {
        const run = scene.findEvent(index);
        return jobNumber(run && readFact(run, 'executed')?.request);
      });
      const text = `One job was run under two numbers, ${jobs.join(' and ')}.`;
      return { ...generic, text, reason };
    }
    if (claim === 'two-member-lists-at-work' && !this.settings.hasLeases) {
      const reason =
        'With this bug, no lease stops a dropped member from working with its old list.';
      return { ...generic, text: sentence, reason, topic: sentence };
    }
    const obstacle = kind === 'eventually' && this.findObstacle(scene);
    if (!obstacle || !obstacle.isBug) return generic;
    return { ...generic, text: obstacle.text, reason: obstacle.reason };
  }

  private tellEvent(event: TraceEvent, scene: Scene, generic: Draft | null): Draft | null {
    const { kind, node } = event;
    if (kind === 'fact' || kind === 'note') return null;
    if (kind === 'command') return tellCommand(event, scene, generic);
    if (generic?.kind === 'action')
      return explainAction(event, scene, generic, this.settings.resends);
    if (kind === 'send' && node === RECORD)
      return tellFencing(event) ?? tellRefusedTakeover(event, scene) ?? generic;
    const call = kind === 'end' && scene.findCall(event);
    if (!call || isLeftOpen(event)) return generic;
    return event.why === 'info'
      ? tellNoReply(call, scene, this.accepted.has(this.requests.get(node)))
      : tellReply(event, call, scene);
  }

  private followRequest({ kind, type, node, peer, request }: TraceEvent): void {
    if (kind === 'send' && peer === RECORD && request !== '') this.requests.set(node, request);
    if (kind === 'fact' && type === 'committed') this.accepted.add(request);
  }

  private findObstacle(scene: Scene): Obstacle | null {
    return findObstacle(scene, this.settings, this.resends, this.resizes.nameRound());
  }

  private findLastingObstacle(scene: Scene): Obstacle | null {
    const obstacle = this.findObstacle(scene);
    return obstacle ?? (this.leaselessChecks < LEASELESS_CHECKS ? null : findExpiredLeases(scene));
  }

  private tellObstacle({ kind, index }: TraceEvent, scene: Scene): Draft | null {
    const known = this.findObstacle(scene);
    this.leaselessChecks = !known && findExpiredLeases(scene) ? this.leaselessChecks + 1 : 0;
    const obstacle = known ?? this.findLastingObstacle(scene);
    const isNew = obstacle?.topic !== this.toldObstacle;
    const hasMark = kind === 'timerFired' && obstacle?.topic !== this.markedObstacle;
    this.toldObstacle = obstacle?.topic ?? '';
    if (!obstacle || (isNew && hasMark)) this.markedObstacle = this.toldObstacle;
    if (!obstacle || !isNew) return null;
    return {
      kind: 'result',
      keepsReason: true,
      ...toWording(obstacle),
      ...(hasMark && obstacle.label && { mark: { event: index, label: obstacle.label } }),
      update: (later) => {
        const present = this.findLastingObstacle(later);
        return present?.topic === obstacle.topic ? toWording(present) : null;
      },
    };
  }

  /** In a healthy ring, a long job or a resize can also cost a lease for a moment. */
  private isTroubled(scene: Scene): boolean {
    const isHalted = this.followsFault && findExpiredLeases(scene) !== null;
    return isHalted || this.findObstacle(scene) !== null;
  }
}

/** A client that polls for results has no open call, but cannot send a command either. */
function tellCommand(event: TraceEvent, scene: Scene, generic: Draft | null): Draft | null {
  const draft = explainCommand(
    generic,
    'Clients send to Record, where the Master finds their requests.',
  );
  if (!draft || draft === generic || scene.findCall(event)) return draft;
  const reason = `${event.node} was asking Record for results, and sends one request at a time.`;
  return tellQueued(event, reason);
}

function toWording({ text, reason, isWait }: Wording): Wording {
  return { text, reason, ...(isWait && { isWait }) };
}

function hasRunningMaster(scene: Scene): boolean {
  return MASTERS.some((node) => scene.getStatus(node) === 'up');
}

function nameCall({ node, name, key, args }: Call): string {
  if (name === 'batch') return `${node}’s batch of ${String(args['count'])}`;
  return name === 'submit' ? `${node}’s submission` : `${node}’s request to ${name} ${key}`;
}

function tellFencing({ peer, data, request }: TraceEvent): Draft | null {
  if (getFields(getFields(data)['response'] ?? null)['outcome'] !== 'refused') return null;
  return {
    kind: 'progress',
    topic: `fenced ${request}`,
    text: `Record rejected a late result from ${peer}.`,
    reason: `A resize had gone on without it, so the job no longer counted as ${peer}’s.`,
  };
}

/** If the acting Master is absent, the standby soon asks again, and an obstacle tells the wait. */
function tellRefusedTakeover(event: TraceEvent, scene: Scene): Draft | null {
  if (getFields(getFields(event.data)['response'] ?? null)['accepted'] !== false) return null;
  const { command = null } = getFields(scene.findCause(event, 'deliver')?.data ?? null);
  const leader = readRecord(scene)?.master ?? event.peer;
  const isLed =
    leader !== event.peer && scene.canReach(leader, RECORD) && readMaster(scene, leader);
  if (getFields(command)['op'] !== 'take over' || !isLed) return null;
  return {
    kind: 'progress',
    topic: 'refused takeover',
    text: `Record did not let ${nameNode(event.peer)} take over.`,
    reason: 'Its failover timer ran out, but Record had seen a check that it had not heard of.',
  };
}

/** This is no result, so that it does not hide what becomes of the client's jobs. */
function tellNoReply(call: Call, scene: Scene, isAccepted: boolean): Draft {
  const { node } = call;
  const absence = describeAbsence(scene, RECORD, node);
  const truth = isAccepted
    ? `${node} could not know that Record had accepted it`
    : `${node} does not know whether Record accepted it`;
  return {
    kind: 'progress',
    text:
      scene.getStatus(node) === 'down'
        ? `${nameCall(call)} had no reply when ${node} crashed.`
        : `${nameCall(call)} got no reply in time, so ${node} gave up.`,
    reason: toSentences(absence && `Record was ${absence}`, truth),
  };
}

function tellReply(event: TraceEvent, call: Call, scene: Scene): Draft | null {
  const { name, key } = call;
  const { error } = getFields(event.data);
  if (event.why === 'fail')
    return { kind: 'result', text: `Record rejected ${nameCall(call)}.`, reason: String(error) };
  // The jobs of a submission have their own captions.
  if (name !== 'add' && name !== 'remove') return null;
  const absence = name === 'add' && describeAbsence(scene, key, readRecord(scene)?.master ?? key);
  return {
    kind: 'progress',
    text: `${call.node} learnt that Record had accepted its request to ${name} ${key}.`,
    reason: absence
      ? `${key} was ${absence}, and can join only when it answers.`
      : 'The acting Master reads the wanted members from Record before each health check.',
  };
}
