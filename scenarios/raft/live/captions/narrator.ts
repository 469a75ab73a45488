/** The narrator of the live Raft cluster. */
import { capitalise } from '../../../../sim-core/base/text/format.ts';
import { majoritySize } from '../../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Verdict } from '../../../../sim-core/checkers/claims/claim.ts';
import type { CaptionText } from '../../../../sim-core/run/live/captions/caption.ts';
import type { Call, Draft, Narrator } from '../../../../sim-core/run/live/captions/narrator.ts';
import type { Scene, Wording } from '../../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { readFault, stateFault } from '../../../../sim-core/trace/faults/descriptors.ts';
import { isFaultEvent } from '../../../../sim-core/trace/faults/event-kinds.ts';
import { CLIENTS } from './members.ts';
import { chooseRule } from '../../../shared/live/captions/phrases.ts';
import { Clients } from './clients.ts';
import {
  awaitsTimeout,
  describeCluster,
  describeLeader,
  findWorkingLeader,
  hasMajority,
  isSpare,
  listServers,
  readServer,
} from './cluster.ts';
import { Elections } from './elections.ts';
import type { GivenLogs } from './given-logs.ts';
import { Logs } from './logs.ts';
import { Partitions } from './partitions.ts';
import { PreVotes } from './pre-votes.ts';
import { Snapshots } from './snapshots.ts';
import { nameCall, spell } from './words.ts';

type Told = Draft | readonly Draft[] | null;

const ELECTION_MESSAGES = ['RequestVoteReply', 'PreVote', 'PreVoteReply'];
const WITH_ACKS = [...ELECTION_MESSAGES, 'AppendEntriesReply', 'InstallSnapshotReply'];

export class RaftNarrator implements Narrator {
  /** A server persists each change of its term, and each snapshot. */
  readonly eventKinds = ['persist'] as const;
  readonly repeatedClaims = ['leader-completeness', 'log-matching'];
  readonly nameCall = nameCall;
  private readonly elections: Elections;
  private readonly logs: Logs;
  private readonly clients: Clients;
  private readonly snapshots: Snapshots;
  private readonly partitions: Partitions;
  private readonly preVotes = new PreVotes();
  private hurriedAt: Micros | null = null;

  /** @param switches the ids of the bugs and features that are on */
  constructor(
    private readonly switches: readonly string[],
    private readonly size: number,
    private readonly given: GivenLogs | null = null,
  ) {
    this.elections = new Elections(switches);
    this.logs = new Logs(switches);
    this.clients = new Clients(switches, this.logs);
    this.snapshots = new Snapshots(this.logs);
    this.partitions = new Partitions(this.logs);
  }

  /** Acks are frequent, and matter only as the sign that a pre-candidate follows a leader again. */
  get messageTypes(): readonly string[] {
    return this.preVotes.rounds.size > 0 ? WITH_ACKS : ELECTION_MESSAGES;
  }

  introduce(scene: Scene): CaptionText {
    if (this.given) return this.given.introduce();
    const [leader] = listServers(scene, 'leader');
    const size = leader?.configuration.voters.length ?? this.size;
    const role = leader ? `${leader.self} is their leader.` : 'They have no leader now.';
    const holders = this.switches.includes('early-ack')
      ? 'the leader has'
      : `${spell(majoritySize(size))} of them have`;
    const hint = 'Click a server to crash it, or a message to drop it.';
    return {
      text: `${capitalise(spell(size))} servers keep one value, x. ${role}`,
      reason: `A write counts once ${holders} it. ${hint}`,
    };
  }

  tell(event: TraceEvent, scene: Scene, generic: Draft | null): Told {
    const told = [this.tellEvent(event, scene, generic) ?? []].flat();
    const outcome = this.partitions.tell(event, scene, told);
    return outcome ? [...told, outcome] : told;
  }

  isSpare(node: NodeId, scene: Scene): boolean {
    return isSpare(scene, node);
  }

  findStall(scene: Scene): string | null {
    return hasMajority(scene) ? null : 'No majority can commit';
  }

  private tellEvent(event: TraceEvent, scene: Scene, generic: Draft | null): Told {
    const { kind, type } = event;
    if (this.given?.isSetUp(event)) return null;
    if (generic?.kind === 'action') {
      this.clients.noteAction(scene);
      return this.tellAction(event, scene, generic);
    }
    if (kind === 'fact') return this.tellFact(event, scene);
    if (kind === 'persist') return this.snapshots.tellCompaction(event, scene);
    if (kind === 'send' && WITH_ACKS.includes(type)) return this.tellServerSend(event, scene);
    const call = scene.findCall(event);
    if (!call) return generic;
    if (kind === 'send') return this.clients.tellSend(event, call, scene, generic);
    if (kind === 'end' && generic) return this.clients.tellEnd(event, call, scene, generic);
    if (kind === 'begin') this.clients.noteBegin(call);
    return generic && { ...generic, reason: this.clients.describeNeed(call) };
  }

  tellFinding({ claim }: Verdict, scene: Scene, generic: Draft): Draft {
    const lost = claim === 'leader-completeness' && this.logs.describeLostCommit(scene);
    return lost ? { ...generic, ...lost } : generic;
  }

  explainWait(call: Call, scene: Scene, generic: string | null): string | null {
    return this.clients.explainWait(call, scene, generic);
  }

  /** A result must not hide that the cluster, or a part of it, has stopped working since. */
  reword(current: Draft, scene: Scene): Wording {
    if (current.kind === 'finding') return current;
    const hinted = current.kind !== 'action' && this.given?.suggestWrite(current, scene);
    if (hinted) return hinted;
    const isIdle = current.call?.end && scene.calls.length === 0;
    const isOvertaken = isIdle && !findWorkingLeader(scene);
    const stranded = isIdle && !isOvertaken && this.describeStranded(scene);
    if (stranded) return { text: `${current.text} ${stranded.text}`, reason: stranded.reason };
    const hasReason = current.reason !== '' && !isOvertaken;
    const reason = hasReason ? current.reason : describeCluster(scene, this.switches);
    return { ...current, reason, ...(awaitsTimeout(scene) && { isWait: true }) };
  }

  private describeStranded(scene: Scene): Wording | null {
    const stopped = scene.nodes.filter((node) => scene.getStatus(node) !== 'up');
    return this.elections.describeStranded(scene) ?? this.snapshots.describeLag(scene, stopped);
  }

  private tellServerSend(send: TraceEvent, scene: Scene): Told {
    const { elections, preVotes } = this;
    switch (send.type) {
      case 'RequestVoteReply': {
        const usual = elections.tellVote(send, scene);
        const tally = this.given?.tellVote(send, scene);
        return tally && usual?.kind !== 'result' ? tally : usual;
      }
      case 'PreVote':
        if (!preVotes.noteRequest(send)) return null;
        return elections.tellPreCandidate(send, scene, send.at === this.hurriedAt);
      case 'PreVoteReply':
        return preVotes.tellRefusal(send, scene);
      default:
        return preVotes.tellReturn(send, scene);
    }
  }

  private tellFact(event: TraceEvent, scene: Scene): Told {
    const { elections, logs } = this;
    switch (event.type) {
      case 'stands':
        this.preVotes.rounds.delete(event.node);
        return elections.tellCandidate(event, scene, event.at === this.hurriedAt);
      case 'leads': {
        const win = elections.tellWinner(event, scene);
        return this.given ? this.given.nameVoters(event, win) : win;
      }
      case 'resigns':
        return elections.tellResignation(event, scene);
      case 'appended':
        return logs.tellAppended(event, scene);
      case 'truncated':
        return logs.tellTruncated(event, scene);
      case 'applied':
        return logs.tellApplied(event, scene);
      case 'installed':
        return this.snapshots.tellInstalled(event, scene);
      case 'recalled':
        this.clients.noteRecall(event, scene);
        return null;
      default:
        return null;
    }
  }

  private tellAction(event: TraceEvent, scene: Scene, generic: Draft): Draft {
    const { kind, node, type } = event;
    this.elections.noteAction(isFaultEvent(kind) && !CLIENTS.includes(node));
    if (kind === 'timerFired') this.hurriedAt = event.at;
    if (kind === 'crash') this.preVotes.rounds.delete(node);
    if (kind === 'heal') this.logs.noteBehind(scene.nodes);
    if (kind === 'restart' || kind === 'resume') this.logs.noteBehind([node]);
    if (generic.call)
      return { ...generic, reason: chooseRule(generic, this.clients.describeNeed(generic.call)) };
    if (kind === 'lose' && type.startsWith('AppendEntries') && findWorkingLeader(scene))
      return { ...generic, reason: 'Raft tolerates this: a leader keeps sending to every member.' };
    if (CLIENTS.includes(node) || kind === 'weather' || kind === 'delay') return generic;
    if (kind === 'timerFired' && isSpare(scene, node)) {
      const reason = `${node} was not a member, so it started no election.`;
      return { kind: 'action', text: generic.text, reason };
    }
    const update = () => {
      // The node may lead an older term than the cluster's.
      const leader = readServer(scene, node, 'leader');
      if (leader) return { reason: describeLeader(scene, leader, this.switches) };
      const lag = this.snapshots.describeLag(scene, [node]);
      if (lag) return { reason: lag.reason };
      const voters = findWorkingLeader(scene)?.configuration.voters;
      const spare =
        node !== '' && voters?.includes(node) === false ? `${node} is not a member. ` : '';
      return { reason: `${spare}${describeCluster(scene, this.switches)}` };
    };
    return {
      ...generic,
      text: this.describeFault(event, scene) ?? generic.text,
      ...update(),
      update,
    };
  }

  private describeFault(event: TraceEvent, scene: Scene): string | null {
    const { kind, node } = event;
    const { leaders } = this.elections;
    const fault = readFault(event);
    const text = fault && stateFault(fault, { isPast: true, isBrief: true });
    if (kind === 'crash' ? leaders.delete(node) : kind === 'pause' && leaders.has(node))
      return `The leader ${text}.`;
    const saved = readServer(scene, node)?.snapshot ? 'the snapshot and the log' : 'the log';
    return kind === 'restart' ? `${text} with ${saved} on its disk.` : null;
  }
}
