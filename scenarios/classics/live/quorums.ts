/** Captions of the quorum register: each call's quorum, stale reads, and calls without a quorum. */
import type { NodeId } from '../../../sim-core/base/names.ts';
import { count, formatList } from '../../../sim-core/base/text/format.ts';
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import type { Commentator, Outcome } from '../../../sim-core/run/live/captions/commentator.ts';
import type { Draft, Scene } from '../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import {
  describeHold,
  describeLoss,
  isBetween,
  listOutages,
  readData,
  readPart,
  tellStep,
  tellTurn,
  tellViolation,
  toOutcome,
  toStep,
} from '../../shared/live/captions/outcomes.ts';
import { withVerb } from '../../shared/live/captions/phrases.ts';
import { nameValue, readLabel } from './words.ts';

/** A number is its own version. A word follows its version: "4:tea". */
export interface Copy {
  readonly value: number | string;
}

/** One request to all replicas. */
interface Round {
  readonly request: string;
  readonly needed: number;
  /** The replicas that have sent a reply. */
  readonly answered: Set<NodeId>;
  /** By replica: its reply, once that has arrived. */
  readonly replies: Map<NodeId, TraceEvent>;
  /** By replica: why its reply will never arrive. */
  readonly losses: Map<NodeId, string>;
  /** The replicas that the request has reached. */
  readonly asked: Set<NodeId>;
}

interface Operation {
  readonly begin: TraceEvent;
  end?: TraceEvent;
  /** The value that is written, or that a read has found. */
  value: string;
  round?: Round;
  /** What the replicas of a read's quorum reported. */
  copies?: string;
}

const REPLICAS = ['R1', 'R2', 'R3'];
export const WRITE_QUORUM = 2;
const FRESH = 'reads-see-completed-writes';

export class QuorumCommentator implements Commentator {
  private readonly writes: Operation[] = [];
  private readonly reads: Operation[] = [];
  /** The replicas that have lost a value in a crash. */
  private readonly forgetful = new Set<NodeId>();
  private readonly holders = new Set<NodeId>();
  private hasWriterRestarted = false;
  private staleRead: Outcome | null = null;
  /** True once the user has gone on to other calls. */
  private isStaleReadOld = false;

  constructor(private readonly readQuorum: number) {}

  tell(events: readonly TraceEvent[], scene: Scene): Draft[] {
    return events.flatMap((event) => this.see(event, scene) ?? []);
  }

  tellEnd({ kind }: Verdict, scene: Scene): Outcome | null {
    return kind === 'eventually' ? this.summariseStuck(scene) : this.staleRead;
  }

  summarise(scene: Scene): Outcome {
    const stuck = this.summariseStuck(scene);
    if (stuck) return stuck;
    if (this.staleRead && !this.isStaleReadOld) return this.staleRead;
    const write = this.writes.at(-1);
    const read = this.reads.findLast(({ end }) => end?.why === 'ok');
    const end = write?.end?.why;
    const state = end === 'ok' ? 'completed' : end ? 'was interrupted' : 'is under way';
    const written = write
      ? `the write of ${nameValue(write.value)} ${state}`
      : 'nothing is written';
    const result = read ? `the last read returned ${nameValue(read.value)}` : 'no read returned';
    const isEarly = read && write?.end && read.begin.index < write.end.index && end === 'ok';
    const isSpared =
      REPLICAS.filter((one) => listOutages(scene, [one], 'reader').length).length === 1;
    return toOutcome(`${written}, and ${result}`, [
      isEarly && read.value !== write.value ? 'that read began before the write completed' : '',
      this.staleRead ? 'an earlier read was stale' : '',
      ...listOutages(scene, scene.nodes),
      ...['reader', 'writer'].flatMap((one) => listOutages(scene, listRunning(scene), one)),
      ...scene.held.slice(0, 1).map((held) => describeHold(held)),
      isSpared ? 'the other two replicas are a majority' : '',
      this.hasWriterRestarted ? 'the writer lost its count of versions in a crash' : '',
      describeCopies(
        listRunning(scene).map((node) => [node, readCopy(node, scene)]),
        'has',
        'have',
      ),
    ]);
  }

  private see(event: TraceEvent, scene: Scene): Draft | null {
    const { kind, node, type } = event;
    if (kind === 'command') this.isStaleReadOld = true;
    if (kind === 'restart' && node === 'writer') this.hasWriterRestarted = true;
    if (kind === 'send' && type === 'stored') this.holders.add(node);
    if (kind === 'crash' && this.holders.has(node)) this.forgetful.add(node);
    for (const { round } of this.listOpen()) if (round) followRound(round, event);
    if (kind === 'begin') return this.tellBegin(event);
    const operation = this.listOpen().find(({ begin }) => begin.node === node);
    if (kind === 'send' && node === 'reader' && type === 'store' && event.request === '')
      return tellRepair(event);
    if (!operation) return null;
    if (kind === 'send') return this.seeRequest(event, operation);
    if (readLabel(event).startsWith('read ')) seeReadQuorum(event, operation);
    if (kind !== 'end') return null;
    operation.end = event;
    if (event.why !== 'ok') return null;
    const draft = type === 'read' ? this.tellRead(event, operation) : tellWrite(event, operation);
    const call = scene.findCall(event);
    if (!call?.command) return draft;
    const { topic: _, ...own } = draft.mark ? draft : tellTurn(event, '', draft);
    return { ...own, call };
  }

  private tellBegin(begin: TraceEvent): Draft | null {
    const { value = '' } = readData<{ args: Partial<Copy> }>(begin).args;
    const isRead = begin.type === 'read';
    (isRead ? this.reads : this.writes).push({ begin, value: String(value) });
    if (isRead) return null;
    const text = `the writer sent ${nameValue(value)} to all three replicas`;
    return tellStep(text, 'a write completes when two of them have acknowledged it');
  }

  private seeRequest({ request, type }: TraceEvent, operation: Operation): Draft | null {
    if (operation.round?.request === request) return null;
    const needed = type === 'query' ? this.readQuorum : WRITE_QUORUM;
    const empty = { answered: new Set<NodeId>(), asked: new Set<NodeId>() };
    operation.round = { request, needed, replies: new Map(), losses: new Map(), ...empty };
    if (!operation.copies) return null;
    const text = `the reader began to write ${nameValue(operation.value)} back`;
    return tellStep(
      text,
      operation.copies,
      'a read may return a value only when two replicas have it',
    );
  }

  private tellRead(end: TraceEvent, read: Operation): Draft {
    const name = nameValue(read.value);
    const newer = this.findNewer(read);
    if (!newer) {
      const rule = this.readQuorum > 1 ? 'the newest version wins' : 'the first reply wins';
      const step = tellStep(`a read returned ${name}`, read.copies ?? '', rule);
      return { ...step, topic: `read ${read.value}`, isTally: true };
    }
    const isWrite = newer.begin.type === 'write';
    const other = nameValue(newer.value);
    const text = isWrite
      ? `a read returned ${name} after the write of ${other} had completed`
      : `a read returned ${name} after an earlier read had returned ${other}`;
    const events = [newer.end?.index ?? end.index, end.index];
    const clauses = [read.copies ?? '', this.explainStaleness(newer), 'that is not linearizable'];
    this.staleRead = { ...toOutcome(text, clauses), events };
    this.isStaleReadOld = false;
    const claim = isWrite && !this.hasWriterRestarted ? FRESH : 'linearizable';
    return tellViolation(end, claim, toStep(this.staleRead));
  }

  private explainStaleness({ begin, value }: Operation): string {
    const forgetful = [...this.forgetful].sort();
    if (forgetful.length > 0) return `${formatList(forgetful)} had lost a value in a crash`;
    if (this.hasWriterRestarted) return 'the writer had lost its count of versions in a crash';
    if (begin.type === 'write') return 'one replica need not overlap a write’s quorum';
    return `the write of ${nameValue(value)} had not reached this quorum`;
  }

  /** Finds an operation that ended before a read began, and that has a later write's value. */
  private findNewer(read: Operation): Operation | undefined {
    const { writes } = this;
    const sources = writes.filter(({ value }) => value === read.value);
    // An interrupted write may take effect at any later time.
    if (sources.some(({ end }) => end && end.why !== 'ok')) return undefined;
    const latest = writes.findLastIndex(({ value }) => value === read.value);
    const isEarlier = ({ end }: Operation) => end?.why === 'ok' && end.index < read.begin.index;
    const findSource = (one: Operation) => writes.findIndex(({ value }) => value === one.value);
    return (
      writes.findLast((write, index) => index > latest && isEarlier(write)) ??
      this.reads.findLast((one) => isEarlier(one) && one.value !== '0' && findSource(one) > latest)
    );
  }

  private summariseStuck(scene: Scene): Outcome | null {
    const stuck = this.listOpen().filter((one) => listObstacles(one, scene).length > 0);
    const [first, second] = stuck;
    if (!first?.round) return null;
    const { begin, round, value } = first;
    const clauses = [
      ...stuck.flatMap((one) => listObstacles(one, scene)),

      this.staleRead ? 'an earlier read was stale' : '',
    ];
    if (second)
      return toOutcome('the write and the read are both stuck', clauses, '2 calls are stuck');
    const name = begin.type === 'read' ? 'a read' : `the write of ${nameValue(value)}`;
    const isShort = round.replies.size < round.needed;
    const got = round.replies.size > 0 ? count(round.replies.size, 'reply') : 'no reply';
    const replies = `: it has ${got}, and needs ${round.needed}`;
    const stall = `the ${begin.type} is stuck`;
    return toOutcome(`${name} is stuck${isShort ? replies : ''}`, clauses, stall);
  }

  private listOpen(): Operation[] {
    return [...this.writes.slice(-1), ...this.reads.slice(-1)].filter(({ end }) => !end);
  }
}

export function splitCopy(value: Copy['value']): { version: number; content: string } {
  const text = String(value);
  return { version: parseInt(text), content: text.replace(/^\d+:/, '') };
}

function followRound(round: Round, event: TraceEvent): void {
  const { kind, node, peer } = event;
  if (kind === 'crash' && round.asked.has(node) && !round.answered.has(node))
    round.losses.set(node, `${node} crashed before it replied`);
  if (event.request !== round.request) return;
  const isAtReplica = REPLICAS.includes(node);
  if (kind === 'send' && isAtReplica) round.answered.add(node);
  if (kind === 'lose') round.losses.set(isAtReplica ? node : peer, describeLoss(event));
  if (kind === 'deliver' && isAtReplica) round.asked.add(node);
  if (kind === 'deliver' && !isAtReplica) round.replies.set(peer, event);
}

/** Returns no obstacle if the operation can still get its quorum. */
function listObstacles({ begin: { node: client }, round }: Operation, scene: Scene): string[] {
  if (!round) return [];
  const missing = REPLICAS.filter((node) => !round.replies.has(node));
  // A reply that is on its way needs nothing more from its sender.
  const absent = missing.filter((node) => {
    const isStopped = scene.getStatus(node) !== 'up' || scene.isCut(client, node);
    const canMatter = !round.answered.has(node) || round.losses.has(node);
    return scene.isCut(node, client) || (canMatter && isStopped);
  });
  const others = missing.flatMap((node) => {
    if (absent.includes(node)) return [];
    // The links are FIFO, so a held message also stops the later ones.
    const held = scene.held.find((one) => {
      return isBetween(one, node, client) && (one.node === node || !round.asked.has(node));
    });
    return round.losses.get(node) ?? (held ? describeHold(held) : []);
  });
  const isShort = REPLICAS.length - absent.length - others.length < round.needed;
  return [
    ...listOutages(scene, [client]),
    ...(isShort ? [...listOutages(scene, absent, client), ...others] : []),
    isShort && round.losses.size > 0 ? 'nothing is sent again' : '',
  ].filter(Boolean);
}

function seeReadQuorum(event: TraceEvent, read: Operation): void {
  const copies = readData<{ nodes: NodeId[] }>(event).nodes.flatMap((node) => {
    const reply = read.round?.replies.get(node);
    return reply ? [[node, readData<Copy>(reply).value] as const] : [];
  });
  read.value = splitCopy(readLabel(event).slice('read '.length)).content;
  read.copies = describeCopies(copies, 'replied', 'replied');
}

function tellWrite(end: TraceEvent, { value, round }: Operation): Draft {
  const quorum = [...(round?.replies.keys() ?? [])].slice(0, WRITE_QUORUM).sort();
  const text = `the write of ${nameValue(value)} completed`;
  return tellTurn(end, '', tellStep(text, `${formatList(quorum)}, a quorum, had acknowledged it`));
}

function tellRepair(event: TraceEvent): Draft {
  const { content } = splitCopy(readData<Copy>(event).value);
  const text = `the reader sent ${nameValue(content)} to ${event.peer}, to repair its copy`;
  return { ...tellStep(text, 'the read had returned without waiting for this'), topic: text };
}

/** "R1 and R3 have 0, and R2 has 1" */
function describeCopies(
  copies: readonly (readonly [NodeId, Copy['value']])[],
  singular: string,
  plural: string,
): string {
  const groups = Map.groupBy(copies.toSorted(), ([, value]) => splitCopy(value).content);
  const clauses = [...groups].map(([content, own]) => {
    const nodes = own.map(([node]) => node);
    return `${withVerb(nodes, singular, plural)} ${nameValue(content)}`;
  });
  return clauses.length === 2 ? clauses.join(', and ') : formatList(clauses);
}

function readCopy(node: NodeId, scene: Scene): Copy['value'] {
  return readPart<Copy>(scene.listParts(node), 'replica').value ?? 0;
}

function listRunning(scene: Scene): NodeId[] {
  return REPLICAS.filter((node) => scene.getStatus(node) === 'up');
}
