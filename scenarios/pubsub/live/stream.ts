/** Captions of a publisher's stream: what each subscriber has, and why it missed the rest. */
import { parseAddress, type NodeId } from '../../../sim-core/base/names.ts';
import { count, formatList, formatTimes } from '../../../sim-core/base/text/format.ts';
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import { readFact } from '../../../sim-core/checkers/claims/stated.ts';
import type { Commentator, Outcome } from '../../../sim-core/run/live/captions/commentator.ts';
import type { Draft, Scene } from '../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import {
  listObstacles,
  listOutages,
  readData,
  readPart,
  tellStanding,
  tellStep,
  tellTurn,
  tellViolation,
  toOutcome,
} from '../../shared/live/captions/outcomes.ts';
import { withVerb } from '../../shared/live/captions/phrases.ts';
import { isFull } from '../../shared/zeromq/pipe.ts';
import { getMarks, type Socket } from '../../shared/zeromq/socket.ts';
import { formatRange } from '../protocol/nodes/delivery-record.ts';

interface StreamOptions {
  readonly subscribers: readonly NodeId[];
  /** The number of messages that P publishes. */
  readonly news: number;
  /** Why a run without losses has none. */
  readonly moral: string;
  /** True if P keeps every message until a subscriber asks for it. */
  readonly isOnCredit?: boolean;
  /** True if P does not pause between its messages. */
  readonly isBurst?: boolean;
  /** True if a gap is a violation at once. Other lessons judge gaps when the run ends. */
  readonly forbidsGaps?: boolean;
}

type Miss = 'full' | 'unsubscribed' | 'lost';

interface Subscriber {
  readonly name: NodeId;
  readonly received: Set<number>;
  /** The numbers that have left P's queue. */
  readonly sent: Set<number>;
  /** The numbers that will not arrive. */
  readonly missed: Map<number, Miss>;
  /** The fault during which its queue overflowed, or ''. */
  overflow: string;
  /** The fault during which P published without its subscription, or ''. */
  absence: string;
  /** The node whose crash lost queued messages. */
  crashed: NodeId;
  hasReported: boolean;
}

const HANDSHAKE: readonly unknown[] = ['awaiting', 'greeting', 'counting'];

export class StreamCommentator implements Commentator {
  private readonly subscribers: readonly Subscriber[];
  /** The highest number so far. A restarted publisher starts again from 1. */
  private published = 0;
  private publishing: TraceEvent | null = null;
  private lastCrash = '';
  /** The subscribers whose full queues last blocked P, and for how many calls. */
  private blockers: readonly NodeId[] = [];
  private waits = 0;

  constructor(private readonly options: StreamOptions) {
    this.subscribers = options.subscribers.map((name) => {
      const causes = { overflow: '', absence: '', crashed: '' };
      const numbers = { received: new Set<number>(), sent: new Set<number>(), missed: new Map() };
      return { name, hasReported: false, ...numbers, ...causes };
    });
  }

  tell(events: readonly TraceEvent[], scene: Scene): Draft[] {
    const drafts = events.flatMap((event) => this.see(event, events, scene) ?? []);
    const isBlocked = this.publishing !== null && events.includes(this.publishing);
    if (isBlocked) this.blockers = listFull(scene);
    const isNews = isBlocked || events.some((event) => isNumber(event) || event.type === 'dropped');
    if (!isNews || drafts.length > 0) return drafts;
    return [{ ...tellStanding((later) => this.summarise(later), scene), kind: 'progress' }];
  }

  tellEnd({ claim }: Verdict, scene: Scene): Outcome {
    const outcome = this.summarise(scene);
    if (claim !== 'all-wait-for-the-slowest' || this.waits === 0 || outcome.stall) return outcome;

    return toOutcome(`P had to wait ${formatTimes(this.waits)} for a full queue`, [
      describeFull(this.blockers),
      this.describeReceipts(),
    ]);
  }

  summarise(scene: Scene): Outcome {
    const { published, subscribers, options } = this;
    const isDone = published === options.news;
    const state = scene.listParts('P').find(({ name }) => name === 'program')?.value;
    const isWaiting = HANDSHAKE.includes(state) && scene.getStatus('P') === 'up';
    if (isWaiting && published === 0) return this.summariseHandshake(scene);
    const full = this.publishing ? listFull(scene) : [];
    if (this.publishing && full.length > 0) {
      const obstacles = full.flatMap((node) => listObstacles(scene, node, 'P'));
      const number = readNumber(this.publishing);
      // The subscriber's own queue may be empty, if P has not learnt of that.
      const queues = full.length > 1 ? 'both its queues are' : `its queue for ${full[0]} is`;
      const text = `P is blocked at message ${number}, because ${queues} full`;
      const rule = 'P drops nothing, so all subscribers wait for the slowest';
      return toOutcome(text, [...obstacles, rule], obstacles.length > 0 ? 'P is blocked' : '');
    }
    const lagging = subscribers.filter(({ received }) => received.size < published || !isDone);
    const stopped = isDone ? [] : listOutages(scene, ['P']);
    const stuck = lagging.filter((one) => this.listObstacles(one, scene).length > 0);
    const obstacles = [...stopped, ...stuck.flatMap((one) => this.listObstacles(one, scene))];
    const names = stuck.map(({ name }) => name);
    const starved = names.length > 0 ? `${withVerb(names, 'is', 'are')} stuck` : '';
    const stall = stopped.length > 0 ? 'P has stopped' : starved;
    if (published === 0) return toOutcome(this.describeReceipts(), obstacles, stall);
    const causes = subscribers.flatMap((one) => {
      return [...new Set(one.missed.values())].flatMap((miss) =>
        this.explainMiss(one, miss, stuck.includes(one)),
      );
    });
    const drops = this.describeDrops();
    const progress = isDone ? '' : `P has published ${published} of its ${options.news} messages`;
    const moral = lagging.length === 0 ? this.explainSuccess() : '';
    const outages = listOutages(scene, scene.nodes);
    const clauses = [...obstacles, drops, ...causes, progress, moral, ...outages];
    return toOutcome(this.describeReceipts(), clauses, stall);
  }

  private see(event: TraceEvent, instant: readonly TraceEvent[], scene: Scene): Draft | null {
    const { kind, type, node, peer } = event;
    if (kind === 'crash') return this.seeCrash(node);
    if (type === 'publish' && kind === 'begin') return this.seePublish(event);
    if (type === 'publish' && kind === 'end') return this.tellPublished(event, instant, scene);
    const drop = readFact(event, 'dropped');
    const name = drop ? parseAddress(drop.to).node : node === 'P' ? peer : node;
    const subscriber = this.subscribers.find((one) => one.name === name);
    if (!subscriber) return null;
    if (drop?.why === 'full') return this.tellDrop(event, subscriber, scene);
    if (isNumber(event)) return this.tellReceipt(event, subscriber);
    if (type === 'news') this.seeNumber(event, subscriber);
    if (kind !== 'deliver' || node !== 'P') return null;
    if (type === 'ready') subscriber.hasReported = true;
    if (type === 'ready')
      return tellStep(`${name}’s request reached P`, 'it says that it is ready');
    if (type !== 'zmtp.subscribe') return null;
    const rule = 'P sends a message only to the subscribers that it knows at that moment';
    return tellStep(`${name}’s subscription reached P`, rule);
  }

  private seeNumber(event: TraceEvent, { sent, received, missed }: Subscriber): void {
    const { body } = readData<{ body: number }>(event);
    if (event.kind === 'send') sent.add(body);
    if (event.kind === 'lose' && !received.has(body) && !this.options.isOnCredit)
      missed.set(body, 'lost');
  }

  private seeCrash(node: NodeId): null {
    this.lastCrash = node;
    if (node === 'P') this.publishing = null;
    for (const one of this.subscribers) {
      if (node === 'P') one.hasReported = false;
      if (this.options.isOnCredit || (node !== 'P' && node !== one.name)) continue;
      one.crashed = node;
      const lost = this.listAwaited(one).filter((number) => node !== 'P' || !one.sent.has(number));
      for (const number of lost) one.missed.set(number, 'lost');
    }
    return null;
  }

  private seePublish(begin: TraceEvent): null {
    const number = readNumber(begin);
    if (Number.isNaN(number)) return null;
    this.publishing = begin;
    for (const { missed, sent } of this.subscribers) {
      missed.delete(number);
      sent.delete(number);
    }
    return null;
  }

  private tellPublished(
    end: TraceEvent,
    instant: readonly TraceEvent[],
    scene: Scene,
  ): Draft | null {
    const begin = this.publishing;
    this.publishing = null;
    if (!begin || end.why !== 'ok') return null;
    const number = readNumber(begin);
    this.published = Math.max(this.published, number);
    const absent = this.subscribers.filter(({ name, ...fates }) => {
      const isKnown = [fates.sent, fates.received, fates.missed].some((one) => one.has(number));
      const isQueued = findPipe(name, scene)?.out?.some(({ body }) => body === number);
      return (
        !this.options.isOnCredit && !isKnown && !isQueued && !isSentLater(number, name, instant)
      );
    });
    const late = absent.filter(({ missed }) => ![...missed.values()].includes('unsubscribed'));
    for (const one of absent) {
      one.missed.set(number, 'unsubscribed');
      one.absence ||= listObstacles(scene, one.name, 'P', 'past')[0] ?? '';
    }
    if (begin.at < end.at) return this.tellWait(end, number);
    if (late.length === 0) return null;
    const names = formatList(late.map(({ name }) => name));
    const text = `P published ${number} without a subscription from ${names}`;
    return tellTurn(
      end,
      '',
      tellStep(text, 'P keeps nothing for a subscriber that it does not know'),
    );
  }

  private tellWait(end: TraceEvent, number: number): Draft {
    const text = `P had to wait before it could publish ${number}`;
    const step = tellStep(
      text,
      describeFull(this.blockers),
      `P had now waited ${formatTimes(++this.waits)}`,
    );
    return {
      ...tellViolation(end, 'all-wait-for-the-slowest', step),
      topic: 'wait',
      isTally: true,
    };
  }

  private tellDrop(event: TraceEvent, subscriber: Subscriber, scene: Scene): Draft | null {
    const { name, missed, received } = subscriber;
    const number = this.publishing ? readNumber(this.publishing) : NaN;
    const isFirst = ![...missed.values()].includes('full');
    if (Number.isNaN(number) || received.has(number)) return null;
    missed.set(number, 'full');
    subscriber.overflow ||= listObstacles(scene, name, 'P', 'past')[0] ?? '';
    if (!isFirst) return null;
    const text = `P dropped message ${number} for ${name}, because ${name}’s queue was full`;
    return tellTurn(
      event,
      '',
      tellStep(text, subscriber.overflow, 'neither of them gets an error'),
    );
  }

  private tellReceipt(event: TraceEvent, subscriber: Subscriber): Draft | null {
    const { name, received, missed } = subscriber;
    const { value } = readData<{ value: number }>(event);
    const highest = Math.max(0, ...received);
    received.add(value);
    missed.delete(value);
    if (value <= highest + 1) return null;
    const gap = `${name} received ${value}, and missed ${formatRange(highest + 1, value - 1)}`;

    const cause = missed.get(highest + 1) ?? 'lost';
    const dropped = cause === 'full' ? `${name}’s queue had been full` : '';
    const step = tellStep(gap, dropped, ...this.explainMiss(subscriber, cause));
    const isViolation = highest > 0 && this.options.forbidsGaps;
    return isViolation
      ? tellViolation(event, 'nothing-left-out', step)
      : tellTurn(event, 'gap', step);
  }

  private summariseHandshake(scene: Scene): Outcome {
    const { type } = readSocket(scene);
    const missing = this.subscribers.filter(({ name, hasReported }) => {
      return type === 'XPUB' ? !findPipe(name, scene)?.topics?.length : !hasReported;
    });
    const awaited = (missing.length > 0 ? missing : this.subscribers).map(({ name }) => name);
    const obstacles = awaited.flatMap((name) => listObstacles(scene, name, 'P'));
    const names = missing.length > 0 ? formatList(awaited) : 'its subscribers';
    const crash =
      this.lastCrash && obstacles.length === 0 ? `${this.lastCrash} crashed earlier` : '';
    return toOutcome(
      `P has published nothing, because it waits for ${names}`,
      [...obstacles, crash, 'P starts only when all subscribers are ready'],
      obstacles.length > 0 ? 'P cannot start' : '',
    );
  }

  /** "B has received none of the 10 messages, and A has 10" */
  describeReceipts(): string {
    const { published, subscribers } = this;
    const [last, next] = subscribers.toSorted((a, b) => a.received.size - b.received.size);
    if (!last || published === 0) return 'P has published nothing yet';
    const { size } = last.received;
    const some = published > 1 ? `${size || 'none'} of the ${published} messages` : '';
    const share = some || (size > 0 ? 'the first message' : 'no message');
    if (next?.received.size === size)
      return `${last.name} and ${next.name} have each received ${share}`;
    const other = next ? `, and ${next.name} has ${next.received.size}` : '';
    return `${last.name} has received ${share}${other}`;
  }

  private describeDrops(): string {
    const shares = this.subscribers.flatMap(({ name, missed }) => {
      const { length } = [...missed.values()].filter((miss) => miss === 'full');
      return length > 0 ? `${length} for ${name}` : [];
    });
    const why = shares.length > 1 ? 'whose queues were full' : 'whose queue was full';
    return shares.length > 0 ? `P dropped ${formatList(shares)}, ${why}` : '';
  }

  /** @param isAbsent true if the caption names a present fault, which is then the likely cause */
  private explainMiss(subscriber: Subscriber, miss: Miss, isAbsent = false): string[] {
    const { name, missed, overflow, absence, crashed } = subscriber;
    const pace = this.options.isBurst
      ? 'P published all at once'
      : `${name} did not keep up with P`;
    if (miss === 'full') return [overflow && isAbsent ? '' : overflow || pace];
    const accident = crashed ? `${crashed}’s crash` : 'a broken connection';
    if (miss === 'lost') return [`${accident} lost messages for ${name}`];
    const { length } = [...missed.values()].filter((one) => one === miss);
    const unknown = `P published ${count(length, 'message')} without ${name}’s subscription`;
    return [unknown, isAbsent ? '' : absence];
  }

  private explainSuccess(): string {
    if (this.waits > 0) return `P had to wait ${formatTimes(this.waits)} for a full queue`;
    return this.options.moral;
  }

  /** P's own pause or crash does not hold up the messages that it has sent. */
  private listObstacles(subscriber: Subscriber, scene: Scene): string[] {
    const own = listOutages(scene, ['P']);
    const isNeeded = this.options.isOnCredit;
    return listObstacles(scene, subscriber.name, 'P').filter(
      (one) => isNeeded || !own.includes(one),
    );
  }

  private listAwaited({ received, missed }: Subscriber): number[] {
    const all = Array.from({ length: this.published }, (_, index) => index + 1);
    return all.filter((number) => !received.has(number) && !missed.has(number));
  }
}

/** True for the end of a `receive` that returns one of P's numbers. */
export function isNumber(event: TraceEvent): boolean {
  const isReceive = event.kind === 'end' && event.type === 'receive';
  return isReceive && typeof readData<{ value: unknown }>(event).value === 'number';
}

/** Returns NaN for another message, such as `hello`. */
function readNumber(begin: TraceEvent): number {
  return Number(readData<{ args: { value?: unknown } }>(begin).args.value);
}

/** P's socket may queue a number, and send it later in the same instant. */
function isSentLater(number: number, to: NodeId, instant: readonly TraceEvent[]): boolean {
  return instant.some((event) => {
    const isNews = event.kind === 'send' && event.type === 'news' && event.peer === to;
    return isNews && readData<{ body: number }>(event).body === number;
  });
}

function readSocket(scene: Scene): Partial<Socket> {
  return readPart<Socket>(scene.listParts('P'), 'news');
}

function findPipe(subscriber: NodeId, scene: Scene) {
  return readSocket(scene).pipes?.findLast(({ peer }) => parseAddress(peer).node === subscriber);
}

function listFull(scene: Scene): NodeId[] {
  const { pipes = [], options = {} } = readSocket(scene);
  const full = pipes.filter((pipe) => isFull(pipe, getMarks({ options })));
  return full.map(({ peer }) => parseAddress(peer).node).sort();
}

function describeFull(nodes: readonly NodeId[]): string {
  return nodes.length === 1 ? `${nodes[0]}’s queue was full` : 'both queues were full';
}
