/** Captions of the outcome of a pre-vote that starts no election (thesis, section 9.6). */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Server } from '../../protocol/nodes/server.ts';
import type { Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { findWorkingLeader, formatShare, getQuorum, readServer } from './cluster.ts';

interface Round {
  /** The step that sent the requests. */
  readonly step: number;
  /** The term that the pre-candidate keeps. */
  readonly term: number;
  readonly refusers: Set<NodeId>;
}

export class PreVotes {
  /** The latest round of each server that has not stood, crashed or followed a leader since. */
  readonly rounds = new Map<NodeId, Round>();

  /** Returns true for the first request of a round. */
  noteRequest({ node, cause: step, data }: TraceEvent): boolean {
    if (this.rounds.get(node)?.step === step) return false;
    const term = Number(getFields(data)['nextTerm']) - 1;
    this.rounds.set(node, { step, term, refusers: new Set() });
    return true;
  }

  /** Tells the refusal after which too few voters are left. */
  tellRefusal(reply: TraceEvent, scene: Scene): Draft | null {
    const { node, peer, data } = reply;
    const round = this.rounds.get(peer);
    const request = scene.findEvent(scene.findCause(reply, 'deliver')?.cause ?? -1);
    if (getFields(data)['voteGranted'] || !round || request?.cause !== round.step) return null;
    round.refusers.add(node);
    const voter = readServer(scene, node);
    const server = readServer(scene, peer, 'preCandidate');
    if (!voter || !server) return null;
    const left = server.configuration.voters.filter((one) => {
      if (server.votesGranted.includes(one)) return true;
      return !round.refusers.has(one) && scene.canReach(peer, one);
    });
    if (left.length !== getQuorum(server) - 1) return null;
    const needs = `It needs ${formatShare(getQuorum(server), server)} pre-votes`;
    return {
      kind: 'progress',
      text: `${peer}’s pre-vote failed, so it starts no election.`,
      reason: `${needs}. ${node} refused, because ${explainRefusal(voter, round)}.`,
      keepsReason: true,
      topic: `pre-vote ${peer}`,
      update: () => (readServer(scene, peer, 'preCandidate') ? {} : null),
    };
  }

  /** @param reply the send of a server's reply to a leader */
  tellReturn({ node, peer, index }: TraceEvent, scene: Scene): Draft | null {
    const round = this.rounds.get(node);
    if (!round || readServer(scene, node, 'preCandidate')) return null;
    this.rounds.delete(node);
    const follows = (): boolean => {
      const leader = findWorkingLeader(scene);
      if (leader?.self !== peer || leader.currentTerm !== round.term) return false;
      const isMember = leader.configuration.voters.includes(node);
      return isMember && readServer(scene, node)?.leaderId === peer;
    };
    if (!follows()) return null;
    const { term } = round;
    return {
      kind: 'result',
      text: `PreVote prevented a disruption: ${node} follows ${peer} again.`,
      reason: `${node} had timed out, but without a majority of pre-votes it kept term ${term}.`,
      mark: { event: index, label: 'follows again' },
      topic: `return ${node}`,
      update: () => (follows() ? {} : null),
    };
  }
}

function explainRefusal({ self, leaderId, led, currentTerm }: Server, { term }: Round): string {
  if (leaderId === self) return 'it was the leader';
  if (led) return 'it had recently heard from a leader';
  if (currentTerm > term) return `it was already in term ${currentTerm}`;
  return 'its own log was more up to date';
}
