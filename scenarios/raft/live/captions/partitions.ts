/** The outcome of a partition: the value that x has afterwards, and what became of each write. */
import { count } from '../../../../sim-core/base/text/format.ts';
import type { Call, Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import { MAX_REASON_LENGTH } from '../../../../sim-core/run/live/captions/caption.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { lastIndex } from '../../protocol/nodes/log.ts';
import type { Server } from '../../protocol/nodes/server.ts';
import { findWorkingLeader, readServer } from './cluster.ts';
import type { Logs } from './logs.ts';
import { formatValue, nameCall } from './words.ts';

export class Partitions {
  private isPartitioned = false;
  /** The writes that were undecided at some time from a partition's start until its outcome. */
  private readonly writes = new Set<Call>();
  /** The writes that no server has committed or deleted, even if their clients have crashed. */
  private undecided: Call[] = [];
  private isTold = false;

  constructor(private readonly logs: Logs) {}

  /**
   * Returns the outcome once the cluster has settled after a heal. It is told again after any other
   * caption of the same action, such as a late election, so that it stays the last.
   */
  tell(event: TraceEvent, scene: Scene, others: readonly Draft[]): Draft | null {
    if (this.isTold && others.some(({ kind }) => kind === 'action')) {
      this.isTold = false;
      this.undecided = this.undecided.filter((call) => !this.writes.has(call));
      this.writes.clear();
    }
    const begun = event.kind === 'begin' && scene.findCall(event);
    if (begun && begun.name === 'write') this.undecided = [...this.listUndecided(), begun];
    if (event.kind === 'partition') {
      this.isPartitioned = true;
      for (const call of this.listUndecided()) this.writes.add(call);
    }
    if (this.isPartitioned || this.writes.size > 0)
      for (const call of scene.calls) if (call.name === 'write') this.writes.add(call);
    if (event.kind === 'heal') this.isPartitioned = false;
    if (this.isPartitioned || this.writes.size === 0) return null;
    const leader = this.isTold && others.length === 0 ? null : findSettledLeader(scene);
    if (!leader || others.some(({ kind }) => kind === 'action')) return null;
    this.isTold = true;
    const { state } = leader;
    const value = state === null ? 'still empty' : `now ${formatValue(state)}`;
    return {
      kind: 'result',
      topic: 'outcome of the partition',
      isTally: true,
      text: `The partition is over, and x is ${value}.`,
      reason: this.describeWrites(leader),
      update: (later) => (findWorkingLeader(later)?.state === state ? {} : null),
    };
  }

  private listUndecided(): Call[] {
    return this.undecided.filter(({ begin: { request } }) => {
      return !this.logs.commits.has(request) && !this.logs.wasDeleted(request);
    });
  }

  private describeWrites(leader: Server): string {
    const writes = [...this.writes];
    const getIndex = ({ begin }: Call): number => {
      const commit = this.logs.commits.get(begin.request);
      return commit && this.logs.hasEntry(leader, commit) !== false ? commit.index : 0;
    };
    const kept = writes.filter(getIndex).toSorted((a, b) => getIndex(a) - getIndex(b));
    const lost = writes.filter((call) => !kept.includes(call));
    const fates = [
      ...lost.map((call) => `${nameCall(call)} ${this.describeLoss(call)}.`),
      ...kept.map((call, position) => {
        const how = this.logs.wasDeleted(call.begin.request) ? 'deleted, retried and ' : '';
        const when = position === kept.length - 1 ? ' last' : position === 0 ? ' first' : ' next';
        return `${nameCall(call)} was ${how}committed${kept.length > 1 ? when : ''}.`;
      }),
    ].join(' ');
    if (fates.length <= MAX_REASON_LENGTH) return fates;
    const last = kept.at(-1);
    const share = `${kept.length} of ${count(writes.length, 'write')} took effect.`;
    return last ? `${share} ${nameCall(last)} was committed last.` : share;
  }

  private describeLoss({ begin, end }: Call): string {
    if (end?.why === 'ok') return 'was acknowledged, but lost';
    return this.logs.wasDeleted(begin.request)
      ? 'was deleted, and not committed'
      : 'was not committed';
  }
}

/** Returns the leader if no call is left, and each server that it reaches has applied its log. */
function findSettledLeader(scene: Scene): Server | null {
  const leader = scene.calls.length + scene.queued.length === 0 && findWorkingLeader(scene);
  if (!leader) return null;
  const isSettled = leader.configuration.voters.every((voter) => {
    const server = scene.canReach(leader.self, voter) && readServer(scene, voter);
    if (!server) return true;
    return server.currentTerm === leader.currentTerm && server.lastApplied === lastIndex(leader);
  });
  return isSettled ? leader : null;
}
