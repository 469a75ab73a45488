/** Captions of Raft's clients: what a call needs, why it waits, and its result. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { partition } from '../../../../sim-core/network/faults.ts';
import type { Server } from '../../protocol/nodes/server.ts';
import type { CaptionText } from '../../../../sim-core/run/live/captions/caption.ts';
import type { Call, Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import { describeAbsence } from '../../../../sim-core/run/live/captions/node-words.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { stateFault } from '../../../../sim-core/trace/faults/descriptors.ts';
import {
  describeCluster,
  describeLeader,
  findWorkingLeader,
  listServers,
  reachesMajority,
  readServer,
} from './cluster.ts';
import type { Logs } from './logs.ts';
import { formatValue, nameCall } from './words.ts';

export const LINEARIZABLE = 'register-is-linearizable';

export class Clients {
  private readonly writes: Call[] = [];
  /** By the index of a successful reply's send: the state of its server. */
  private readonly answers = new Map<number, Server>();
  /** The latest successful reply to each call. */
  private readonly replies = new WeakMap<Call, TraceEvent>();
  /** The steps in which a server answered a retry from its session table. */
  private readonly recalls = new Set<number>();
  /** The calls that were committed, but not yet answered, when the user acted. */
  private readonly interrupted = new WeakSet<Call>();

  constructor(
    private readonly switches: readonly string[],
    private readonly logs: Logs,
  ) {}

  noteBegin(call: Call): void {
    if (call.name === 'write') this.writes.push(call);
  }

  noteAction({ calls }: Scene): void {
    for (const call of calls)
      if (this.logs.commits.has(call.begin.request)) this.interrupted.add(call);
  }

  noteRecall(fact: TraceEvent, scene: Scene): void {
    const step = scene.findCause(fact, 'step');
    if (step?.type === 'ClientRequest') this.recalls.add(step.index);
  }

  /** Says what must happen before the call returns. */
  describeNeed(call: Call): string {
    const { name } = call;
    if (name === 'AddServer')
      return 'The leader first copies its log to a new server, and then commits the change.';
    if (name === 'RemoveServer') return 'The leader commits a removal as an entry of its log.';
    if (this.needsNoMajority(call))
      return `With this bug, a leader answers a ${name} without asking anyone.`;
    if (name === 'write') return 'The leader answers a write once a majority has stored it.';
    return 'The leader answers a read once a majority has confirmed that it still leads.';
  }

  /** @param retry the generic caption, if the client repeats its request */
  tellSend(send: TraceEvent, call: Call, scene: Scene, retry: Draft | null): Draft | null {
    const server = readServer(scene, send.node);
    if (server && getFields(send.data)['status'] === 'OK') {
      this.answers.set(send.index, server);
      this.replies.set(call, send);
    }
    const isRedirect = scene.findCause(send, 'step')?.type === 'ClientReply';
    if (!retry || isRedirect || this.findLastingObstacle(call, scene) !== null) return null;
    return { ...retry, reason: `${call.node} got no answer in time, so it tried another server.` };
  }

  explainWait(call: Call, scene: Scene, generic: string | null): string | null {
    const isAnswered = (this.replies.get(call)?.index ?? -1) > (call.sent?.index ?? 0);
    const lasting = isAnswered ? null : this.findLastingObstacle(call, scene);
    if (scene.getStatus(call.node) === 'paused')
      return lasting ? `${call.node} is paused. ${lasting}` : generic;
    return lasting ?? (generic && `${generic} ${call.node} retries after a timeout.`);
  }

  tellEnd(end: TraceEvent, call: Call, scene: Scene, generic: Draft): Draft {
    const { value = null, error } = getFields(end.data);
    const mark = { event: end.index, label: error === 'TIMEOUT' ? 'fails' : 'answered' };
    const result = { kind: 'result', call, mark, topic: call.begin.request } as const;
    if (error === 'TIMEOUT') {
      const reason = `${String(call.args['newServer'])} did not catch up with the log in time.`;
      return { ...result, text: `The leader gave up on ${nameCall(call)}.`, reason };
    }
    const server = this.answers.get(scene.findCause(end, 'deliver')?.cause ?? -1);
    if (end.why !== 'ok' || !server) return generic;
    if (call.name !== 'read')
      return { ...result, ...this.describeAcknowledgement(call, end, scene) };
    const missed = this.findMissedWrite(call, value);
    if (!missed) {
      const reason = this.needsNoMajority(call)
        ? `${server.self} answered without checking that it still led, which is the bug.`
        : `${server.self} answered after a majority had confirmed that it still led.`;
      const found = value === null ? 'found x still empty' : `returned ${formatValue(value)}`;
      return { ...result, text: `${nameCall(call)} ${found}.`, reason };
    }
    const read = `${call.node} read ${formatValue(value)}`;
    return {
      kind: 'finding',
      tone: 'violated',
      claim: LINEARIZABLE,
      text: `${read}, although ${nameCall(missed)} had been acknowledged.`,
      reason: this.explainStaleRead(missed, server),
      mark: { ...mark, label: 'stale read' },
    };
  }

  private needsNoMajority({ name }: Call): boolean {
    return this.switches.includes(name === 'read' ? 'local-reads' : 'early-ack');
  }

  /** Returns an obstacle that trying another server does not remove. */
  private findLastingObstacle(call: Call, scene: Scene): string | null {
    const { node, args } = call;
    const working = findWorkingLeader(scene);
    const near = listServers(scene, 'leader').find(
      ({ self }) => !describeAbsence(scene, self, node),
    );
    if (!near && working)
      return `${stateFault(partition([node], [`the leader, ${working.self}`]))}.`;
    if (!near) return this.explainNoLeader(node, scene);
    const isCommitted = this.logs.commits.has(call.begin.request);
    if (near !== working && !this.needsNoMajority(call))
      return describeLeader(scene, near, this.switches, call.name === 'read' ? 'read' : 'commit');
    const { newServer } = args;
    if (typeof newServer !== 'string' || isCommitted) return null;
    if (near.configuration.voters.includes(newServer) || scene.canReach(near.self, newServer))
      return null;
    const state = describeAbsence(scene, newServer, near.self);
    return `${near.self} must first copy its log to ${newServer}, which is ${state}.`;
  }

  private explainNoLeader(client: NodeId, scene: Scene): string {
    const [leader] = listServers(scene, 'leader');
    const canElect = listServers(scene).some((server) => reachesMajority(scene, server));
    if (!leader || !canElect || !scene.isCut(client, leader.self))
      return describeCluster(scene, this.switches);
    const absence = describeAbsence(scene, leader.self, client);
    return `${leader.self} is ${absence}, and the majority has no leader yet.`;
  }

  private describeAcknowledgement(call: Call, end: TraceEvent, scene: Scene): CaptionText {
    const caption = this.logs.commits.get(call.begin.request)?.caption;
    if (!caption)
      return { text: `${nameCall(call)} changed nothing.`, reason: 'The change was already made.' };
    const reply = scene.findCause(end, 'send');
    const step = reply && scene.findCause(reply, 'step');
    if (!step || !this.recalls.has(step.index)) {
      // After an action, the reply no longer shares the caption of the commit.
      if (!this.interrupted.has(call)) return caption;
      const reason = 'The leader had committed it earlier, and its reply has now arrived.';
      return { text: `${nameCall(call)} is acknowledged.`, reason };
    }
    const reason = `${step.node} recognised the retry, and answered without writing again.`;
    return { ...caption, reason };
  }

  /** Returns a write that ended before the read began, and began after all writes of the value. */
  private findMissedWrite(read: Call, value: Json): Call | undefined {
    const precedes = ({ end }: Call, { begin }: Call) =>
      end?.why === 'ok' && end.index < begin.index;
    const sources = this.writes.filter(({ args }) => args['value'] === value);
    return this.writes.findLast((write) => {
      return precedes(write, read) && sources.every((source) => precedes(source, write));
    });
  }

  private explainStaleRead(missed: Call, server: Server): string {
    const { self, currentTerm, lastApplied } = server;
    const commit = this.logs.commits.get(missed.begin.request);
    if (!commit) return '';
    const { by, term, index } = commit;
    if (term > currentTerm)
      return `${self} answered without checking that it still led. ${by} had won term ${term}.`;
    const hasWrite = this.logs.hasEntry(server, commit);
    if (hasWrite === null) return `${self}’s state came from another server’s snapshot.`;
    if (!hasWrite) return `${self}’s log lacks that write. ${this.logs.blameCommit(commit)}`;
    if (lastApplied < index)
      return `${self} was elected with that write in its log, but answered before applying it.`;
    return 'A copy of an older write came later in the log, and overwrote it.';
  }
}
