/** Captions of two-phase commit: the votes, the decision, blocking, and a split outcome. */
import type { NodeId } from '../../../sim-core/base/names.ts';
import { getFields, type Fields } from '../../../sim-core/base/text/fields.ts';
import { formatList } from '../../../sim-core/base/text/format.ts';
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import { SET } from '../../../sim-core/conventions/packed.ts';
import type { Commentator, Outcome } from '../../../sim-core/run/live/captions/commentator.ts';
import type { Draft, Scene } from '../../../sim-core/run/live/captions/narrator.ts';
import { findTrigger } from '../../../sim-core/run/live/captions/tell-nodes.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import {
  describeHold,
  describeLoss,
  listOutages,
  readData,
  readPart,
  tellStanding,
  tellStep,
  tellTurn,
  tellViolation,
  toOutcome,
  toStep,
} from '../../shared/live/captions/outcomes.ts';
import { readLabel } from './words.ts';

type Decision = 'commit' | 'abort';

export interface Coordinator {
  readonly transaction: number;
  readonly prepared: Fields;
  readonly acked: Fields;
  readonly outcome: Decision | null;
}

export interface Participant {
  readonly transaction: number;
  readonly vote: boolean | null;
  readonly outcome: Decision | null;
  readonly nextVote: boolean | null;
}

/** What has happened in one transaction. */
class Transaction {
  readonly votes = new Map<NodeId, boolean>();
  /** By participant: the event in which it committed or aborted. */
  readonly outcomes = new Map<NodeId, TraceEvent>();
  /** The participants that aborted on a timeout. */
  readonly quitters: NodeId[] = [];
  /** The coordinator's first decision, and why it decided so. */
  decision: Decision | null = null;
  why: readonly string[] = [];
  isForgotten = false;
  /** The coordinator's report of a commit to the user. */
  report: TraceEvent | null = null;
  /** By participant: the latest loss of a message from it or to it. */
  readonly losses = new Map<NodeId, TraceEvent>();

  constructor(readonly number: number) {}

  list(outcome: Decision): NodeId[] {
    return [...this.outcomes].flatMap(([node, event]) =>
      readLabel(event) === outcome ? node : [],
    );
  }
}

const COORDINATOR = 'coordinator';
const SPLIT = 'all-decide-alike';
/** A longer list of participants is counted. */
const MAX_NAMES = 3;

export class CommitCommentator implements Commentator {
  private present = new Transaction(1);
  private split: Outcome | null = null;
  /** The coordinator's messages in flight, by the index of their `send`. */
  private readonly inFlight = new Map<number, TraceEvent>();

  /** @param isImpatient true if a participant in doubt aborts after a timeout */
  constructor(private readonly isImpatient: boolean) {}

  tell(events: readonly TraceEvent[], scene: Scene): Draft[] {
    const drafts = events.flatMap((event) => this.see(event, scene) ?? []);
    return [...new Map(drafts.map((draft) => [draft.topic ?? draft, draft])).values()];
  }

  tellEnd({ claim }: Verdict, scene: Scene): Outcome | null {
    return claim === SPLIT ? this.split : this.summarise(scene);
  }

  summarise(scene: Scene): Outcome {
    const { present } = this;
    const undecided = listParticipants(scene).filter((node) => !present.outcomes.has(node));
    const stuck = undecided.filter((node) => this.isStuck(node, scene));
    const stall = stuck.length > 0 ? `${nameAll(stuck)} cannot decide` : '';
    const split = this.describeSplit(scene);
    if (split) return { ...split, ...(stall && { stall }) };
    if (undecided.length === 0) return this.summariseEnd(scene);
    const blocked = stuck.filter((one) => present.votes.get(one) && scene.getStatus(one) === 'up');
    const decided = this.describeDecided();
    if (blocked.length > 0) {
      const text = `${nameAll(blocked)} ${blocked.length > 1 ? 'are' : 'is'} blocked`;
      const others = undecided.filter((node) => !blocked.includes(node));
      const clauses = [...this.explainBlocking(blocked, scene), ...listOutages(scene, others)];
      return toOutcome(`${text} in doubt${decided && `, but ${decided}`}`, clauses, text);
    }
    const verb = undecided.length > 1 ? 'have' : 'has';
    const waiting = `${nameAll(undecided)} ${verb} not decided${stall ? '' : ' yet'}`;
    const clauses = [
      ...listOutages(scene, [COORDINATOR]),
      ...listOutages(scene, undecided, COORDINATOR),
      ...this.listMishaps(undecided, scene),
      present.decision ? `the coordinator decided to ${present.decision}` : '',
      ...present.why,
      present.decision ? '' : 'the coordinator has made no decision',
    ];
    return toOutcome(decided ? `${decided}, but ${waiting}` : waiting, clauses, stall);
  }

  private see(event: TraceEvent, scene: Scene): Draft | null {
    const { kind, node, peer, cause } = event;
    if (kind === 'send' && node === COORDINATOR) return this.seeSend(event, scene);
    if (kind === 'deliver' || kind === 'lose') this.inFlight.delete(cause);
    if (kind === 'lose') this.present.losses.set(node === COORDINATOR ? peer : node, event);
    const label = readLabel(event);
    if (label === '') return null;
    if (/^(?:logs|chooses) /.test(label)) return this.tellDecision(event, scene);
    const { transaction = 1 } = getFields(readData<Fields>(event)['data'] ?? null);
    if (label === 'begins') this.present = new Transaction(Number(transaction));
    if (transaction !== this.present.number) return null;
    if (label === 'yes' || label === 'no') return this.tellVote(node, label === 'yes');
    if (label === 'commit' || label === 'abort') return this.tellOutcome(event, scene);
    if (label !== 'reports commit') return null;
    this.present.report = event;
    return this.tellSplit(event, scene);
  }

  private seeSend(event: TraceEvent, scene: Scene): Draft | null {
    const { type, peer, index } = event;
    this.inFlight.set(index, event);
    if (type === 'prepare' && peer === 'P1')
      return tellStep(
        `the coordinator asked all participants to vote${this.nameTransaction(' on')}`,
        'it may commit only if all of them vote yes',
      );
    if (findTrigger(event, scene)?.type !== 'resend') return null;
    if (this.summarise(scene).stall) return null;
    const step = tellStep(
      `the coordinator sent its decision to ${peer} again`,
      `it had no acknowledgement from ${peer}`,
    );
    return { ...step, topic: 'resend' };
  }

  private tellVote(node: NodeId, isYes: boolean): Draft | null {
    const { votes, number, outcomes } = this.present;
    if (votes.has(node) || outcomes.has(node)) return null;
    votes.set(node, isYes);
    if (!isYes) return tellStep(`${node} voted no, and aborted`, 'one no aborts the transaction');
    const step = tellStep(
      `${nameAll([...votes.keys()].filter((one) => votes.get(one)))} voted yes`,
      'a yes is a promise to commit if asked, so the voter is in doubt until it hears the decision',
    );
    return { ...step, topic: `votes ${number}`, isTally: true };
  }

  private tellDecision(event: TraceEvent, scene: Scene): Draft {
    const { present } = this;
    const decision = readLabel(event).endsWith('commit') ? 'commit' : 'abort';
    const text = `the coordinator decided to ${decision}${this.nameTransaction('')}`;
    if (present.decision === null) {
      present.decision = decision;
      present.why = this.explainDecision(event, scene);
      return tellTurn(event, '', tellStep(text, ...present.why));
    }
    present.isForgotten ||= present.decision !== decision;
    const loss = `its crash had erased its earlier decision to ${present.decision}`;
    return tellTurn(event, '', tellStep(text, loss));
  }

  private explainDecision(event: TraceEvent, scene: Scene): string[] {
    if (this.present.decision === 'commit') return ['all participants had voted yes'];
    const trigger = findTrigger(event, scene);
    if (trigger?.kind === 'deliver') return [`${trigger.peer} had voted no`];
    if (trigger?.kind !== 'timerFired') return ['the coordinator had crashed in phase 1'];
    const { prepared } = readPart<Coordinator>(scene.listParts(COORDINATOR), COORDINATOR);
    const missing = listParticipants(scene).filter((one) => !listMembers(prepared).includes(one));
    const outages = listOutages(scene, missing, COORDINATOR, 'past');
    return [
      `the coordinator timed out without the vote of ${nameAll(missing)}`,
      ...(outages.length > 0 ? outages : this.listLosses(missing)),
    ];
  }

  private tellOutcome(event: TraceEvent, scene: Scene): Draft | null {
    const { node } = event;
    const { outcomes, quitters, votes } = this.present;
    if (outcomes.has(node)) return null;
    outcomes.set(node, event);
    const isTimeout = findTrigger(event, scene)?.kind === 'timerFired';
    if (isTimeout) quitters.push(node);
    const split = this.tellSplit(event, scene);
    if (split || votes.get(node) === false) return split;
    if (!isTimeout) return tellStanding((later) => this.summarise(later), scene);
    const text = `${node} timed out in doubt, and aborted`;
    return tellTurn(event, 'gives up', tellStep(text, 'that broke the promise of its yes vote'));
  }

  private tellSplit(event: TraceEvent, scene: Scene): Draft | null {
    const split = this.describeSplit(scene);
    if (!split) return null;
    this.split = split;
    const draft = tellViolation(event, SPLIT, toStep(split));
    return { ...draft, topic: `split ${this.present.number}`, isTally: true };
  }

  private describeSplit(scene: Scene): Outcome | null {
    const { present } = this;
    const committed = present.list('commit');
    const aborted = present.list('abort');
    if (aborted.length === 0 || (committed.length === 0 && !present.report)) return null;
    const first = committed.length > 0 ? nameAll(committed) : 'the coordinator';
    const text = `the outcome is split: ${first} committed, but ${nameAll(aborted)} aborted`;
    const events = [...present.outcomes.values()].map(({ index }) => index);
    const silent = listParticipants(scene).filter((node) => present.quitters.includes(node));
    return { ...toOutcome(text, [...this.explainDissent(), ...this.listLosses(silent)]), events };
  }

  /** Says why participants aborted a transaction that the coordinator had committed. */
  private explainDissent(): string[] {
    const { quitters, isForgotten, decision } = this.present;
    if (isForgotten)
      return ['the coordinator lost its commit in a crash, and then announced abort'];
    if (quitters.length === 0) return [];
    const conflict = decision === 'commit' ? ', although the decision was commit' : '';
    return [`${nameAll(quitters)} timed out in doubt and aborted${conflict}`];
  }

  private summariseEnd(scene: Scene): Outcome {
    const { present } = this;
    const verb = present.list('commit').length > 0 ? 'committed' : 'aborted';
    const text = `all participants ${verb}${this.nameTransaction('')}`;
    const { acked } = readPart<Coordinator>(scene.listParts(COORDINATOR), COORDINATOR);
    const silent = listParticipants(scene).filter((node) => !listMembers(acked).includes(node));
    const obstacles = listOutages(scene, [COORDINATOR, ...silent], COORDINATOR);
    const stall = 'the next transaction cannot begin';
    if (scene.calls.length > 0 && present.decision && obstacles.length > 0)
      return toOutcome(`${text}, but the next one waits`, [...obstacles, NEEDS_ACKS], stall);
    const noes = [...present.votes].flatMap(([node, isYes]) => (isYes ? [] : node));
    const isOverruled = verb === 'aborted' && present.decision !== 'abort';
    const why = isOverruled
      ? [noes.length > 0 ? `${nameAll(noes)} had voted no` : '', ...this.explainDissent()]
      : [...present.why, ...this.explainDissent()];
    const earlier = this.split ? 'an earlier transaction was split' : '';
    return toOutcome(text, [...why, earlier, ...listOutages(scene, scene.nodes, COORDINATOR)]);
  }

  private explainBlocking(blocked: readonly NodeId[], scene: Scene): string[] {
    const { decision } = this.present;
    const them = blocked.length > 1 ? 'them' : 'it';
    const promise = `${blocked.length > 1 ? 'they' : 'it'} voted yes`;
    if (scene.getStatus(COORDINATOR) === 'down') {
      const step = decision ? `its ${decision} reached ${them}` : 'it decided';
      return [`${promise}, and the coordinator crashed before ${step}`, NO_LONE_DECISION];
    }
    return [
      ...listOutages(scene, [COORDINATOR, ...blocked], COORDINATOR),
      `${promise}, so ${blocked.length > 1 ? 'they' : 'it'} may not decide alone`,
    ];
  }

  /** True if a participant that has not decided cannot do so without a repair. */
  private isStuck(node: NodeId, scene: Scene): boolean {
    if (scene.getStatus(node) !== 'up') return true;
    const hasVoted = this.present.votes.has(node);
    if (hasVoted && this.isImpatient) return false;
    if (scene.isCut(COORDINATOR, node)) return true;
    const isComing = [...this.inFlight.values()].some(({ peer, type, index }) => {
      const isHeld = scene.held.some((held) => held.index === index);
      return peer === node && !isHeld && (type === 'decision' || !hasVoted);
    });
    return !isComing && scene.getStatus(COORDINATOR) !== 'up';
  }

  private describeDecided(): string {
    const committed = this.present.list('commit');
    const aborted = this.present.list('abort');
    if (committed.length > 0) return `${nameAll(committed)} committed`;
    return aborted.length > 0 ? `${nameAll(aborted)} aborted` : '';
  }

  /** Lists the held and lost messages of running participants that the coordinator can reach. */
  private listMishaps(nodes: readonly NodeId[], scene: Scene): string[] {
    const held = scene.held.filter(
      ({ node, peer }) => nodes.includes(node) || nodes.includes(peer),
    );
    const reached = nodes.filter((node) => listOutages(scene, [node], COORDINATOR).length === 0);
    return [...held.slice(0, 1).map((one) => describeHold(one)), ...this.listLosses(reached)];
  }

  private listLosses(nodes: readonly NodeId[]): string[] {
    const losses = nodes.flatMap((node) => this.present.losses.get(node) ?? []);
    return losses.slice(0, 1).map(describeLoss);
  }

  private nameTransaction(preposition: string): string {
    const { number } = this.present;
    return number > 1 ? `${preposition} transaction ${number}` : '';
  }
}

const NO_LONE_DECISION = 'a yes voter may not decide alone';
const NEEDS_ACKS = 'the coordinator needs every acknowledgement first';

/** Lists the members of a `Set` in a protocol's state. */
export function listMembers(set: Fields = {}): string[] {
  return [set[SET] ?? []].flat().map(String).sort();
}

function listParticipants({ nodes }: Scene): NodeId[] {
  return nodes.filter((node) => node !== COORDINATOR);
}

function nameAll(nodes: readonly NodeId[]): string {
  return nodes.length > MAX_NAMES ? `${nodes.length} participants` : formatList(nodes.toSorted());
}
