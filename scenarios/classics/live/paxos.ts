/** Captions of Paxos: its ballots, a duel of the proposers, and each chosen value. */
import type { NodeId } from '../../../sim-core/base/names.ts';
import { formatList } from '../../../sim-core/base/text/format.ts';
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import type { Commentator, Outcome } from '../../../sim-core/run/live/captions/commentator.ts';
import type { Draft, Scene } from '../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import {
  describeHold,
  describeLoss,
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

export interface Proposal {
  readonly ballot: number;
  readonly value: string;
}

export interface Proposer {
  readonly ballot: number;
  readonly isDone: boolean;
  readonly requests: readonly string[];
}

interface Ballot {
  readonly number: number;
  readonly request: string;
  /** By acceptor: the accepted proposal that its promise reported. */
  readonly reports: Map<NodeId, Proposal | null>;
  quorum: readonly NodeId[];
  /** The first acceptor that rejected the ballot. */
  rejecter?: NodeId;
  loss?: TraceEvent;
}

interface Choice extends Proposal {
  readonly votes: readonly TraceEvent[];
}

const ACCEPTORS = ['A1', 'A2', 'A3'];
const MAJORITY = 2;
/** Later ballots share one entry of the history. */
const TOLD_BALLOTS = 4;

export class PaxosCommentator implements Commentator {
  private readonly ballots = new Map<number, Ballot>();
  /** By proposer. */
  private readonly latest = new Map<NodeId, Ballot>();
  /** By acceptor. */
  private readonly promised = new Map<NodeId, number>();
  /** By ballot and value. */
  private readonly votes = new Map<string, TraceEvent[]>();
  /** The first choice of each value. */
  private readonly choices: Choice[] = [];
  /** The steps that broke a rule of Paxos. */
  private readonly flaws: { readonly ballot: number; readonly clause: string }[] = [];
  private readonly forgetful = new Set<NodeId>();
  /** Why a second value was chosen. */
  private cause = '';

  /** @param proposers the nodes that may propose */
  constructor(
    private readonly proposers: readonly NodeId[],
    private readonly lastBallot: number,
  ) {}

  tell(events: readonly TraceEvent[], scene: Scene): Draft[] {
    const drafts = events.flatMap((event) => this.see(event, scene) ?? []);
    const isRoutine = drafts.length > 0 && drafts.every(({ kind }) => kind === 'progress');
    const isLooping = isRoutine && (this.isDuel(scene) || this.summarise(scene).stall);
    // After a silence, the outcome takes over.
    return isLooping ? [] : drafts;
  }

  tellEnd({ claim }: Verdict, scene: Scene): Outcome | null {
    if (claim === 'agreement') return this.summarise(scene);
    if (this.choices.length > 0) return null;
    const text = 'no value was chosen in time';
    const duel = `P1 and P2 kept outbidding each other, up to ballot ${this.getHighest()}`;
    return toOutcome(text, this.isDuel(scene) ? [duel] : this.explainNoChoice(scene));
  }

  summarise(scene: Scene): Outcome {
    const [choice, second] = this.choices;
    if (second) return this.summariseChoices(this.findUnfinished(scene).stall);
    if (choice) return this.summariseChoice(choice, scene);
    if (this.isDuel(scene))
      return toOutcome(
        'no value is chosen yet: P1 and P2 keep outbidding each other',
        [
          'each new ballot cancels the rival’s promises',
          `they have reached ballot ${this.getHighest()}`,
        ],
        'the proposers are duelling',
      );
    const clauses = this.explainNoChoice(scene);
    if (!this.isStuck(scene)) return toOutcome('no value is chosen yet', clauses);
    const isRunning = this.proposers.some((node) => scene.getStatus(node) === 'up');
    const lack = isRunning ? 'can get a majority' : 'is running';
    return toOutcome(`no value is chosen, and no proposer ${lack}`, clauses, 'no value is chosen');
  }

  private see(event: TraceEvent, scene: Scene): Draft | null {
    const { kind, type, node, peer, request } = event;
    if (kind === 'restart') return this.seeRestart(node, scene);
    if (kind === 'send') return this.seeSend(event, scene);
    if (readLabel(event).startsWith('accepts')) return this.seeVote(event);
    const ballot = this.latest.get(node) ?? this.latest.get(peer);
    if (!ballot) return null;
    if (kind === 'lose') ballot.loss = event;
    if (kind === 'deliver' && type === 'promise' && request === ballot.request)
      ballot.reports.set(peer, readData<{ last: Proposal | null }>(event).last);
    if (readLabel(event) === `ballot ${ballot.number}`)
      ballot.quorum = readData<{ nodes: NodeId[] }>(event).nodes;
    return null;
  }

  private seeRestart(node: NodeId, scene: Scene): null {
    const { promised = 0 } = readPart<{ promised: number }>(scene.listParts(node), 'acceptor');
    if (promised < (this.promised.get(node) ?? 0)) this.forgetful.add(node);
    this.promised.set(node, promised);
    return null;
  }

  private seeSend(event: TraceEvent, scene: Scene): Draft | null {
    const { type, node, peer } = event;
    const { ballot: number } = readData<Proposal>(event);
    const ballot = this.ballots.get(number);
    if (type === 'promise') {
      const prepare = scene.findCause(event, 'deliver');
      if (prepare) this.promised.set(node, readData<Proposal>(prepare).ballot);
    } else if (type === 'reject' && ballot && !ballot.rejecter) {
      ballot.rejecter = node;
      const step = tellStep(
        `${node} rejected ${peer}’s ballot ${number}`,
        `${node} had promised the higher ballot ${this.promised.get(node)}`,
      );
      return foldLate(number, step);
    }
    // A proposer sends each request to all acceptors.
    if (peer !== ACCEPTORS[0]) return null;
    if (type === 'prepare') return foldLate(number, this.tellPrepare(event, number));
    return type === 'accept' && ballot ? foldLate(number, this.tellAccept(event, ballot)) : null;
  }

  private tellPrepare({ node, request }: TraceEvent, number: number): Draft {
    const { rejecter, number: previous } = this.latest.get(node) ?? {};
    const ballot = { number, request, reports: new Map(), quorum: [] };
    this.ballots.set(number, ballot);
    this.latest.set(node, ballot);
    return tellStep(
      `${node} began ballot ${number}`,
      rejecter ? `${rejecter} had rejected ballot ${previous}` : '',
      'in phase 1, a majority must promise to accept no lower ballot',
    );
  }

  private tellAccept(event: TraceEvent, { number, quorum, reports }: Ballot): Draft {
    const { node } = event;
    const { value } = readData<Proposal>(event);
    const getReported = (acceptor: NodeId) => reports.get(acceptor)?.ballot ?? 0;
    const [reporter = ''] = quorum.toSorted((a, b) => getReported(b) - getReported(a));
    const last = reports.get(reporter);
    const name = nameValue(value);
    const text = `${node} asked the acceptors to accept ${name} in ballot ${number}`;
    const promises = `${formatList(quorum)} had promised`;
    if (!last) return tellStep(text, `${promises}, and had reported no accepted value`);
    const report = `${reporter} had reported ${nameValue(last.value)} from ballot ${last.ballot}`;
    if (last.value === value) return tellStep(text, `${report}, so ${node} had to propose it`);
    const clause = `${node} proposed its own ${name}, although ${report}`;
    this.flaws.push({ ballot: number, clause });
    return tellStep(text, clause);
  }

  private seeVote(event: TraceEvent): Draft | null {
    const { node } = event;
    const ballot = Number(readLabel(event).split(' ').at(-1));
    const { data: value } = readData<{ data: string }>(event);
    const promised = this.promised.get(node) ?? 0;
    const clause = `${node} accepted ballot ${ballot} after it had promised ballot ${promised}`;
    if (ballot < promised) this.flaws.push({ ballot, clause });
    this.promised.set(node, Math.max(promised, ballot));
    const earlier = this.votes.get(`${ballot} ${value}`) ?? [];
    if (earlier.some((vote) => vote.node === node)) return null;
    const votes = [...earlier, event];
    this.votes.set(`${ballot} ${value}`, votes);
    return votes.length === MAJORITY ? this.tellChoice(event, { ballot, value, votes }) : null;
  }

  private tellChoice(event: TraceEvent, choice: Choice): Draft {
    const { ballot, value } = choice;
    const name = nameValue(value);
    const [first] = this.choices;
    if (this.choices.some((one) => one.value === value)) {
      const step = tellStep(`ballot ${ballot} chose ${name} again`, describeVotes(choice));
      return { ...step, topic: 'chosen again', isTally: true };
    }
    this.choices.push(choice);
    if (!first)
      return tellTurn(event, '', tellStep(`the value ${name} is chosen`, describeVotes(choice)));
    const isBetween = (flaw: { ballot: number }) =>
      (flaw.ballot - first.ballot) * (flaw.ballot - ballot) <= 0;
    const flaw = this.flaws.findLast(isBetween) ?? this.flaws.at(-1);
    this.cause = flaw?.clause ?? this.describeAmnesia();
    return tellViolation(event, 'agreement', toStep(this.summariseChoices()));
  }

  private summariseChoices(stall = ''): Outcome {
    const { choices } = this;
    const [first, last] = [...choices.slice(0, 1), ...choices.slice(-1)].map(
      ({ value, ballot }) => `${nameValue(value)} in ballot ${ballot}`,
    );
    const text =
      choices.length === 2
        ? `two values were chosen: ${first}, and ${last}`
        : `yet another value was chosen: ${last}`;
    const events = choices.flatMap(({ votes }) => votes.map(({ index }) => index));
    return { ...toOutcome(text, [this.cause, 'that breaks agreement'], stall), events };
  }

  private summariseChoice(choice: Choice, scene: Scene): Outcome {
    const text = `the value ${nameValue(choice.value)} is chosen`;
    const events = choice.votes.map(({ index }) => index);
    const { stall, obstacles } = this.findUnfinished(scene);
    const votes = [describeVotes(choice), this.describeAmnesia()];
    if (!stall) return { ...toOutcome(text, [...votes, ...listFaults(scene)]), events };
    const clauses = [...obstacles, ...votes];
    return { ...toOutcome(`${text}, but ${stall}`, clauses, stall), events };
  }

  private describeAmnesia(): string {
    const forgetful = formatList([...this.forgetful].sort());
    return forgetful && `${forgetful} lost all promises and votes in a crash`;
  }

  /** Finds the proposers that go on after a value is chosen, and cannot learn of it. */
  private findUnfinished(scene: Scene): { stall: string; obstacles: string[] } {
    const trying = this.proposers.filter((node) => {
      const { isDone, requests = [] } = readProposer(node, scene);
      const canTry = scene.getStatus(node) === 'up' && this.hasBallots(node, scene);
      return requests.length > 0 || (!isDone && canTry);
    });
    if (trying.length > 1 && this.isOutbidding(scene))
      return {
        stall: 'P1 and P2 have not finished',
        obstacles: ['they keep outbidding each other'],
      };
    const findObstacles = (node: NodeId) => [
      ...listProposerObstacles(node, scene),
      ...listOutages(scene, ['learner'], node),
    ];
    const stuck = trying.filter((node) => findObstacles(node).length > 0);
    const stall = stuck.length > 0 ? `${withVerb(stuck, 'has', 'have')} not finished` : '';
    return { stall, obstacles: stuck.flatMap(findObstacles) };
  }

  private explainNoChoice(scene: Scene): string[] {
    if (this.isStuck(scene))
      return [
        ...listOutages(scene, this.proposers),
        ...this.proposers.flatMap((node) => {
          if (scene.getStatus(node) !== 'up') return [];
          return listProposerObstacles(node, scene);
        }),
        this.proposers.length === 1 ? 'only P1 may propose' : '',
      ];
    const highest = this.getHighest();
    const { loss } = this.ballots.get(highest) ?? {};
    const isLast = this.proposers.every((node) => !this.hasBallots(node, scene));
    return [
      ...listFaults(scene),
      ...scene.held.slice(0, 1).map((held) => describeHold(held)),
      loss && ['you', 'loss'].includes(loss.why) ? describeLoss(loss) : '',
      highest === 0 ? 'no ballot has started' : `no ballot up to ${highest} has two acceptances`,
      isLast ? 'the proposers have reached their last ballots' : '',
    ];
  }

  private isStuck(scene: Scene): boolean {
    return this.proposers.every((node) => listProposerObstacles(node, scene).length > 0);
  }

  private isDuel(scene: Scene): boolean {
    return this.choices.length === 0 && this.isOutbidding(scene);
  }

  /** True if both proposers can go on, and each has just had a ballot rejected. */
  private isOutbidding(scene: Scene): boolean {
    const duellists = this.proposers.filter((node) => {
      const { number = 0 } = this.latest.get(node) ?? {};
      const isRejected = [number, number - 2].some((one) => this.ballots.get(one)?.rejecter);
      const isAble =
        this.hasBallots(node, scene) && listProposerObstacles(node, scene).length === 0;
      return isRejected && isAble;
    });
    return duellists.length > 1;
  }

  private hasBallots(node: NodeId, scene: Scene): boolean {
    const { ballot = 0, requests = [] } = readProposer(node, scene);
    return ballot === 0 || ballot + 2 <= this.lastBallot || requests.length > 0;
  }

  private getHighest(): number {
    return Math.max(0, ...this.ballots.keys());
  }
}

function readProposer(node: NodeId, scene: Scene): Partial<Proposer> {
  return readPart<Proposer>(scene.listParts(node), 'proposer');
}

function listProposerObstacles(node: NodeId, scene: Scene): string[] {
  if (scene.getStatus(node) !== 'up') return listOutages(scene, [node]);
  const reached = ACCEPTORS.filter((acceptor) => scene.canReach(node, acceptor));
  return reached.length < MAJORITY ? listOutages(scene, ACCEPTORS, node) : [];
}

/** Lists the stopped nodes, and the running acceptors that a proposer cannot reach. */
function listFaults(scene: Scene): string[] {
  const running = ACCEPTORS.filter((node) => scene.getStatus(node) === 'up');
  return [
    ...listOutages(scene, scene.nodes),
    ...['P1', 'P2'].flatMap((node) => listOutages(scene, running, node)),
  ];
}

function describeVotes({ ballot, votes }: Choice): string {
  const voters = formatList(votes.map(({ node }) => node).sort());
  return `${voters}, a majority, accepted it in P${2 - (ballot % 2)}’s ballot ${ballot}`;
}

function foldLate(ballot: number, step: Draft): Draft {
  return ballot > TOLD_BALLOTS ? { ...step, topic: 'late ballots', isTally: true } : step;
}
