/** Captions of Raft's elections: candidates, split votes, winners and leaders that step down. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { formatList } from '../../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Server } from '../../protocol/nodes/server.ts';
import type { Draft, Scene, Wording } from '../../../../sim-core/run/live/captions/narrator.ts';
import { describeAbsence } from '../../../../sim-core/run/live/captions/node-words.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  countReached,
  describeCluster,
  describeLeader,
  findWorkingLeader,
  formatShare,
  getQuorum,
  listCampaigners,
  listServers,
  reachesMajority,
  readServer,
} from './cluster.ts';
import { spell } from './words.ts';

/** After one action, this many captions of each sort enter the history. */
const MAX_REPEATS = 4;

export class Elections {
  /** By term and candidate: the servers that have voted for it. A vote may still be in flight. */
  private readonly votes = new Map<number, Map<NodeId, Set<NodeId>>>();
  private readonly winners = new Map<number, NodeId>();
  /** The winners that have not stepped down or crashed. */
  readonly leaders = new Set<NodeId>();
  private lastWinner: NodeId | null = null;
  /** The text about elections that cannot succeed. It must not replace each later action. */
  private hopeless = '';
  private splitTerm: number | null = null;
  private readonly repeats = new Map<string, number>();
  /** The servers that have stood since the last election, out of reach of a working leader. */
  private readonly disruptors = new Set<NodeId>();
  /** The one of them that has deposed that leader. */
  private deposer: NodeId | undefined;
  private readonly hasPreVote: boolean;

  constructor(private readonly switches: readonly string[]) {
    this.hasPreVote = switches.includes('prevote');
  }

  noteAction(changesReach: boolean): void {
    if (changesReach) this.hopeless = '';
    this.repeats.clear();
  }

  /** @param request the send of a round's first PreVote */
  tellPreCandidate(request: TraceEvent, scene: Scene, isHurried: boolean): Draft | null {
    const { node } = request;
    const server = readServer(scene, node, 'preCandidate');
    if (!server) return null;
    if (!reachesMajority(scene, server))
      return this.tellHopeless(request, scene, server, isHurried);
    const cause = this.explainTimeout(scene, node, server.currentTerm, isHurried);
    const share = formatShare(getQuorum(server), server);
    return {
      kind: 'progress',
      text: `${node} timed out and asks for pre-votes.`,
      reason: `${cause} ${node} raises its term only if ${share} would vote for it.`,
      keepsReason: true,
      topic: this.limit('asks'),
      update: () => (readServer(scene, node, 'preCandidate') ? {} : null),
      ...markTimeout(request, isHurried),
    };
  }

  tellCandidate(event: TraceEvent, scene: Scene, isHurried: boolean): Draft | null {
    const { node } = event;
    const term = readTerm(event);
    this.addVote(term, node, node);
    const server = readServer(scene, node, 'candidate');
    if (!server) return null;
    this.noteDisruptor(scene, node);
    const mark = this.hasPreVote ? {} : markTimeout(event, isHurried);
    if (!reachesMajority(scene, server)) return this.tellHopeless(event, scene, server, isHurried);
    const deed = this.hasPreVote ? 'passed the pre-vote' : 'timed out';
    const cause = this.hasPreVote
      ? 'A pre-vote is not yet a vote.'
      : this.explainTimeout(scene, node, term - 1, isHurried);
    const needs = `needs ${formatShare(getQuorum(server), server)} votes.`;
    const rivals = listCandidates(scene, term).map(({ self }) => self);
    const verb = rivals.length > 1 ? 'ask' : 'asks';
    const draft: Draft = {
      kind: 'progress',
      text: `${formatList(rivals)} ${deed} and ${verb} for votes in term ${term}.`,
      reason: rivals.length > 1 ? `The winner ${needs}` : `${cause} ${node} ${needs}`,
      keepsReason: true,
      topic: this.limit('stands'),
      update: () => (rivals.every((rival) => isCandidate(scene, rival, term)) ? {} : null),
      ...(rivals.length === 1 && mark),
    };
    return this.tellSplit(scene, term) ?? draft;
  }

  /** @param reply the send of a RequestVoteReply */
  tellVote(reply: TraceEvent, scene: Scene): Draft | null {
    const { node, peer, data } = reply;
    const term = readTerm(reply);
    if (getFields(data)['voteGranted']) {
      this.addVote(term, peer, node);
      return this.tellSplit(scene, term);
    }
    if (!isRefusedForLog(reply, scene)) return null;
    return {
      kind: 'progress',
      text: `${peer} was refused a vote, because its log is behind.`,
      reason: 'A server votes only for a candidate whose log is at least as up to date as its own.',
      keepsReason: true,
      topic: `refused ${peer}`,
      update: () => (isCandidate(scene, peer, term) ? {} : null),
    };
  }

  tellWinner(event: TraceEvent, scene: Scene): Draft | null {
    const { node, index } = event;
    const term = readTerm(event);
    const rival = this.winners.get(term);
    const former = this.lastWinner;
    this.winners.set(term, node);
    if (term === this.splitTerm) this.splitTerm = null;
    this.leaders.add(node);
    this.lastWinner = node;
    const { deposer } = this;
    this.deposer = undefined;
    this.disruptors.clear();
    const mark = { event: index, label: 'wins' };
    if (rival !== undefined && rival !== node)
      return { ...this.tellTwoLeaders(term, rival, node), mark };
    const server = readServer(scene, node);
    if (!server) return null;
    const split = this.splitTerm === term - 1 ? `Term ${term - 1} was a split vote. ` : '';
    const describe = (): Wording => ({
      text: `${node} won term ${term} with ${formatShare(getQuorum(server), server)} votes.`,
      reason: deposer
        ? `The disruptive server ${deposer} forced this election, although ${former} was working.`
        : `${split}${this.describeSuccession(scene, node, former)}`,
    });
    const leads = () => readServer(scene, node, 'leader')?.currentTerm === term;
    const update = () => (leads() && !hasNewerTerm(scene, term) ? describe() : null);
    return { kind: 'result', ...describe(), mark, topic: this.limit('leads'), update };
  }

  tellResignation(event: TraceEvent, scene: Scene): Draft {
    const { node, index } = event;
    const term = readTerm(event);
    this.leaders.delete(node);
    this.hopeless = '';
    const message = scene.findEvent(scene.findCause(event, 'deliver')?.cause ?? -1);
    const isDeposed = message !== undefined && readTerm(message) > term;
    const draft: Draft = {
      kind: 'progress',
      text: `${node} stepped down as the leader of term ${term}.`,
      reason: isDeposed
        ? `A message from ${message.node} carried the newer term ${readTerm(message)}.`
        : 'It has committed its own removal from the cluster.',
      mark: { event: index, label: 'steps down' },
      keepsReason: true,
      topic: this.limit('resigns'),
    };
    const disruptor = isDeposed && this.findDisruptor(scene, node, readTerm(message));
    if (!disruptor) return draft;
    this.deposer = disruptor;
    const raised = `had missed the heartbeats and raised its term to ${readTerm(message)}`;
    return {
      ...draft,
      kind: 'result',
      text: `A disruptive server: ${disruptor} made the leader ${node} step down.`,
      reason: `${disruptor} ${raised}. A newer term deposes even a working leader.`,
    };
  }

  /** Describes the running candidates that reach no majority, if there are any. */
  describeStranded(scene: Scene): Wording | null {
    const candidate = listCampaigners(scene).find((one) => {
      return scene.getStatus(one.self) === 'up' && !reachesMajority(scene, one);
    });
    return candidate ? this.describeHopeless(scene, candidate) : null;
  }

  /** Returns a topic that is new only the first few times. */
  private limit(sort: string): string {
    const repeats = Math.min(MAX_REPEATS, (this.repeats.get(sort) ?? 0) + 1);
    this.repeats.set(sort, repeats);
    return `${sort} ${repeats}`;
  }

  private addVote(term: number, candidate: NodeId, voter: NodeId): void {
    const ballot = this.votes.get(term) ?? new Map<NodeId, Set<NodeId>>();
    ballot.set(candidate, new Set([...this.listVotes(term, candidate), voter]));
    this.votes.set(term, ballot);
  }

  private listVotes(term: number, candidate: NodeId): NodeId[] {
    return [...(this.votes.get(term)?.get(candidate) ?? [])];
  }

  private noteDisruptor(scene: Scene, candidate: NodeId): void {
    const leader = findWorkingLeader(scene);
    if (!leader) return;
    const isMember = leader.configuration.voters.includes(candidate);
    if (!isMember || scene.isCut(leader.self, candidate)) this.disruptors.add(candidate);
  }

  /** Returns a candidate of the term that deposed a working leader, if all are disruptors. */
  private findDisruptor(scene: Scene, leader: NodeId, term: number): NodeId | undefined {
    const server = readServer(scene, leader);
    if (leader !== this.lastWinner || !server || !reachesMajority(scene, server)) return undefined;
    const candidates = [...(this.votes.get(term)?.keys() ?? [])];
    return candidates.every((one) => this.disruptors.has(one)) ? candidates[0] : undefined;
  }

  private tellHopeless(
    event: TraceEvent,
    scene: Scene,
    server: Server,
    isHurried: boolean,
  ): Draft | null {
    const wording = this.describeHopeless(scene, server);
    if (wording.text === this.hopeless && !isHurried) return null;
    this.hopeless = wording.text;
    const update = (): Wording | null => {
      const present = readServer(scene, event.node);
      return present && !reachesMajority(scene, present)
        ? this.describeHopeless(scene, present)
        : null;
    };
    const mark = markTimeout(event, isHurried);
    return { kind: 'progress', ...wording, ...mark, topic: 'hopeless', update };
  }

  /** @param term the term in which the server timed out */
  private explainTimeout(scene: Scene, self: NodeId, term: number, isHurried: boolean): string {
    if (isHurried) return 'You fired its timer early.';
    if (findWorkingLeader(scene)?.configuration.voters.includes(self) === false)
      return 'It is not in the leader’s cluster, so it gets no heartbeats.';
    const leader = this.winners.get(term);
    if (this.splitTerm === term) return `Term ${term} was a split vote.`;
    // Nobody has stood in the term in which given logs start.
    const isGiven = term > 0 && !this.votes.has(term);
    if (leader === undefined && !isGiven) return `Term ${term} elected no leader in time.`;
    if (leader === undefined || leader === self) return 'No leader contacted it in time.';
    if (scene.getStatus(leader) !== 'up')
      return `${leader} is ${describeAbsence(scene, leader, self)}, so its heartbeats stopped.`;
    if (scene.isCut(leader, self)) return `The partition blocks ${leader}’s heartbeats.`;
    return `It handled no heartbeat from ${leader} in time.`;
  }

  /** The wording has no term and no single candidate, so that it lasts while elections fail. */
  private describeHopeless(scene: Scene, server: Server): Wording {
    const { self, configuration } = server;
    if (!listServers(scene).some((one) => reachesMajority(scene, one)))
      return {
        text: 'No candidate can win an election.',
        reason: describeCluster(scene, this.switches),
      };
    const stranded = configuration.voters.filter((voter) => {
      const one = scene.getStatus(voter) === 'up' && readServer(scene, voter);
      return one && !reachesMajority(scene, one) && !readServer(scene, voter, 'leader');
    });
    const terms = this.hasPreVote
      ? 'With PreVote, a try raises no term.'
      : 'Each try raises the term.';
    const needs = `needs ${formatShare(getQuorum(server), server)} votes`;
    if (stranded.length > 1) {
      const text = `${formatList(stranded)} cannot win an election.`;
      return { text, reason: `They reach too few servers, and a candidate ${needs}. ${terms}` };
    }
    const reached = countReached(scene, server);
    const reach = reached === 1 ? 'no other voter' : `only ${reached} voters`;
    const text = `${self} timed out, but cannot win an election.`;
    return { text, reason: `It ${needs}, but reaches ${reach}. ${terms}` };
  }

  private tellSplit(scene: Scene, term: number): Draft | null {
    const update = () => this.describeSplit(scene, term);
    const wording = term === this.splitTerm ? null : update();
    if (!wording) return null;
    this.splitTerm = term;
    return { kind: 'result', ...wording, keepsReason: true, topic: this.limit('split'), update };
  }

  /** A vote is split if no candidate can win, even with the votes that it may still get. */
  private describeSplit(scene: Scene, term: number): Wording | null {
    const candidates = listCandidates(scene, term);
    const [able, rival] = candidates.filter((one) => reachesMajority(scene, one));
    if (!able || !rival || this.winners.has(term) || hasNewerTerm(scene, term)) return null;
    const servers = listServers(scene);
    const free = servers.filter((one) => one.currentTerm < term || one.votedFor === null);
    const canWin = (one: Server): boolean => {
      const open = free.filter(({ self }) => {
        return one.configuration.voters.includes(self) && scene.canReach(one.self, self);
      });
      return this.listVotes(term, one.self).length + open.length >= getQuorum(one);
    };
    if (candidates.some(canWin)) return null;
    const names = formatList(candidates.map(({ self }) => self));
    const counts = candidates.map(({ self }) => this.listVotes(term, self).length);
    const [first = 0] = counts;
    const tally = counts.every((votes) => votes === first)
      ? `${spell(first)} vote${first === 1 ? '' : 's'} each`
      : `${formatList(counts.map(String))} votes`;
    const needs = `A leader needs ${formatShare(getQuorum(able), able)}.`;
    const act = this.hasPreVote ? 'pass a pre-vote' : 'time out';
    return {
      text: `A split vote: ${names} have ${tally}.`,
      reason: `${needs} The next member to ${act} starts term ${term + 1}.`,
      isWait: true,
    };
  }

  private describeSuccession(scene: Scene, winner: NodeId, former: NodeId | null): string {
    const other = listServers(scene, 'leader').find(({ self }) => self !== winner);
    if (other) return describeLeader(scene, other, this.switches);
    if (former === null || former === winner) return describeCluster(scene, this.switches);
    const isDown = scene.getStatus(former) === 'down';
    const fate = isDown ? 'is down' : 'no longer leads';
    return `${winner} is the new leader. The old one, ${former}, ${fate}.`;
  }

  private tellTwoLeaders(term: number, first: NodeId, second: NodeId): Draft {
    const voters = this.listVotes(term, first);
    const twice = formatList(this.listVotes(term, second).filter((one) => voters.includes(one)));
    return {
      kind: 'finding',
      tone: 'violated',
      claim: 'election-safety',
      text: `${first} and ${second} both won term ${term}.`,
      reason:
        twice && `${twice} voted for both. Votes are not saved, so a restart erased the first.`,
    };
  }
}

/** @param reply the send of a RequestVoteReply that denies the vote */
export function isRefusedForLog(reply: TraceEvent, scene: Scene): boolean {
  const term = readTerm(reply);
  const request = scene.findEvent(scene.findCause(reply, 'deliver')?.cause ?? -1);
  const voter = readServer(scene, reply.node);
  const isFree = voter?.votedFor === null && voter.currentTerm === term;
  return request !== undefined && readTerm(request) === term && isFree;
}

/** A timer that the user fires has its own mark. */
function markTimeout({ index }: TraceEvent, isHurried: boolean): Pick<Draft, 'mark'> {
  return isHurried ? {} : { mark: { event: index, label: 'times out' } };
}

function readTerm({ data }: TraceEvent): number {
  return Number(getFields(data)['term']);
}

function hasNewerTerm(scene: Scene, term: number): boolean {
  return listServers(scene).some((one) => one.currentTerm > term && reachesMajority(scene, one));
}

function isCandidate(scene: Scene, node: NodeId, term: number): boolean {
  return readServer(scene, node, 'candidate')?.currentTerm === term;
}

function listCandidates(scene: Scene, term: number): Server[] {
  return listServers(scene, 'candidate').filter(({ currentTerm }) => currentTerm === term);
}
