/** Captions of a Raft cluster that starts from given logs, where the votes are the point. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { capitalise, count, formatList } from '../../../../sim-core/base/text/format.ts';
import { majoritySize } from '../../../../sim-core/base/random/integers.ts';
import { compareNames, type NodeId } from '../../../../sim-core/base/names.ts';
import { lastIndex, termAt } from '../../protocol/nodes/log.ts';
import {
  MAX_TEXT_LENGTH,
  type CaptionText,
} from '../../../../sim-core/run/live/captions/caption.ts';
import type { Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import { LIVE_START, type LiveStart } from '../../../../sim-core/sketches/logs/live-link.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { findWorkingLeader, getQuorum, listServers, readServer } from './cluster.ts';
import { isRefusedForLog } from './elections.ts';
import { spell } from './words.ts';

/** The other servers that have voted for a candidate, and those whose logs are more up to date. */
interface Ballot {
  readonly voters: Set<NodeId>;
  readonly refusers: Set<NodeId>;
}

export class GivenLogs {
  /** By term and candidate. */
  private readonly ballots = new Map<string, Ballot>();

  private readonly size: number;

  constructor(private readonly start: LiveStart) {
    this.size = start.servers.length;
  }

  introduce(): CaptionText {
    const { filled } = this.start;
    const entries = filled.length === 1 ? 'Entry 1 was' : `Entries 1 to ${filled.length} were`;
    const filling = filled.length > 0 ? `${entries} filled in with term ${filled[0]}. ` : '';
    const votes = spell(majoritySize(this.size));
    return {
      text: `${capitalise(spell(this.size))} servers start from the given logs, without a leader.`,
      reason: `${filling}Click a server and choose “Time out”. It needs ${votes} votes.`,
    };
  }

  /** True for the crash of a server that is down from the start. */
  isSetUp({ kind, at }: TraceEvent): boolean {
    return kind === 'crash' && at <= LIVE_START;
  }

  /** @param reply the send of a RequestVoteReply */
  tellVote(reply: TraceEvent, scene: Scene): Draft | null {
    const { node, peer } = reply;
    const { term, voteGranted } = getFields(reply.data);
    if (!voteGranted && !isRefusedForLog(reply, scene)) return null;
    const key = `${Number(term)} ${peer}`;
    const ballot = this.ballots.get(key) ?? { voters: new Set(), refusers: new Set() };
    this.ballots.set(key, ballot);
    (voteGranted ? ballot.voters : ballot.refusers).add(node);
    const update = (): CaptionText | null => {
      const candidate = readServer(scene, peer, 'candidate');
      if (!candidate || candidate.currentTerm !== term) return null;
      const votes = count(ballot.voters.size + 1, 'vote');
      const text = `${peer} got ${votes} in term ${term}, and needs ${getQuorum(candidate)}.`;
      return { text, reason: describeBallot(peer, ballot) };
    };
    const wording = update();
    const topic = `ballot ${key}`;
    return (
      wording && { kind: 'progress', ...wording, keepsReason: true, topic, isTally: true, update }
    );
  }

  /** Gives the caption of a win all the voters, and not only the majority that replied first. */
  nameVoters({ node, data }: TraceEvent, win: Draft | null): Draft | null {
    const term = Number(getFields(data)['term']);
    const ballot = this.ballots.get(`${term} ${node}`);
    if (!ballot || win?.kind !== 'result') return win;
    const text = `${node} won term ${term} with ${ballot.voters.size + 1} of ${this.size} votes.`;
    const reason = describeBallot(node, ballot);
    const update = (scene: Scene) => {
      const wording = win.update ? win.update(scene) : {};
      return wording && { ...wording, text, reason };
    };
    return { ...win, text, reason, update };
  }

  /** Suggests a write if the leader has repaired all that it can without an entry of its term. */
  suggestWrite({ text, reason }: CaptionText, scene: Scene): CaptionText | null {
    const leader = findWorkingLeader(scene);
    if (!leader || scene.calls.length > 0) return null;
    const last = lastIndex(leader);
    const term = termAt(leader, last);
    const reached = listServers(scene).filter(({ self }) => scene.canReach(leader.self, self));
    const isDone = reached.every((server) => termAt(server, last) === term);
    if (!isDone || term === leader.currentTerm) return null;
    const longer = reached.filter((server) => lastIndex(server) > last).map(({ self }) => self);
    const hint = longer.length > 0 ? 'Write to finish the repair.' : 'Write to commit the log.';
    if (text.length + hint.length < MAX_TEXT_LENGTH) return { text: `${text} ${hint}`, reason };
    const effect =
      longer.length > 0 ? `replaces the extra entries of ${formatList(longer)}` : 'commits its log';
    return { text, reason: `Now write: only an entry of ${leader.self}’s own term ${effect}.` };
  }
}

function describeBallot(candidate: NodeId, { voters, refusers }: Ballot): string {
  const list = (names: Iterable<NodeId>) => formatList([...names].sort(compareNames));
  const granted = `${list([candidate, ...voters])} voted for ${candidate}.`;
  if (refusers.size === 0) return granted;
  const logs = refusers.size === 1 ? 'its log is' : 'their logs are';
  return `${granted} ${list(refusers)} refused: ${logs} more up to date.`;
}
