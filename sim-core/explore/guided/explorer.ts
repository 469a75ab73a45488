/** The runs of a guided search in one state space, and the work that they have cost. */
import type { MinimalModel } from '../../lesson/scenario.ts';
import { Bursts } from './bursts.ts';
import { Corpus } from './corpus.ts';
import type { Dice } from '../states/dice.ts';
import { Features } from './features.ts';
import type { Style } from './plan.ts';
import { Triggers } from './triggers.ts';
import type { Violations } from './violations.ts';

/** Costs in memoized steps, from profiles of the models in `examples/real-bugs`. */
const WORK = { kernelStep: 26, replayedStep: 4, messageRead: 1 };
const PER_WORK = { views: 50, bytes: 200, nodeReads: 5 };

/** The tests of whether a state can recover get at most this share of the work. */
const RECOVERY_SHARE = 1 / 3;

const MAX_DEPTH = 200;
const BURSTS_PER_RUN = 3;
const MIN_IDLE_RUNS = 8;

/** One run in this many begins at the initial state, where the nodes may make other choices. */
const START_RARITY = 32;

/** A search is over once this many steps, and as many as before them, have found nothing new. */
const MIN_IDLE_STEPS = 20_000;

export class Explorer {
  private readonly features: Features;
  private readonly corpus: Corpus;
  private readonly bursts: Bursts;
  private runs = 0;
  /** The value of `steps` when a cell or a kernel step was last new. */
  private lastNews = 0;
  /** The value of `runs` when a cell was last new. */
  private lastNewCell = 0;

  constructor(
    config: MinimalModel,
    private readonly violations: Violations,
    private readonly dice: Dice,
    private readonly style: Style,
  ) {
    const { walk, needsRest } = violations;
    const seesLosses = walk.space.isOrdered || needsRest || (config.whenIdle ?? []).length > 0;
    const needsLosses = (): boolean => seesLosses || violations.reads.messages > 0;
    const triggers = new Triggers(walk, dice, style.weights, needsLosses);
    this.features = new Features(config, walk.space);
    this.corpus = new Corpus(this.features);
    this.bursts = new Bursts(walk, dice, triggers, () => this.seeStep());
  }

  get work(): number {
    const { walk, reads, replayedSteps, recovery } = this.violations;
    const { stage, values, memories } = walk.space;
    return (
      this.steps +
      (recovery?.work ?? 0) +
      WORK.kernelStep * stage.kernelSteps +
      WORK.replayedStep * replayedSteps +
      WORK.messageRead * reads.messages +
      Math.floor((values.bytes + memories.bytes) / PER_WORK.bytes) +
      Math.floor(reads.nodes / PER_WORK.nodeReads) +
      Math.floor(this.corpus.evaluations / PER_WORK.views)
    );
  }

  get bytes(): number {
    const { walk, recovery } = this.violations;
    return walk.space.bytes + this.corpus.bytes + (recovery?.bytes ?? 0);
  }

  get isExhausted(): boolean {
    return this.steps - this.lastNews > Math.max(MIN_IDLE_STEPS, this.lastNews);
  }

  takeRun(): void {
    const { violations, corpus, bursts, dice } = this;
    const { walk } = violations;
    const known = this.countKnown();
    const cells = corpus.cells.length;
    const lead = dice.isOneIn(START_RARITY) ? undefined : corpus.pick();
    this.runs++;
    walk.restore(lead?.checkpoint ?? walk.start);
    if (!lead && !(bursts.startNodes() && violations.checkState())) return;
    this.features.read(walk.row);
    // What a claim reads depends on the state.
    if (this.runs < 200 || this.runs % 100 === 0) corpus.prefer(violations.listReads());
    let isOpen = walk.depth < MAX_DEPTH;
    for (let left = this.drawBursts(); isOpen && left > 0; left--) {
      const messageType = dice.isOneIn(2) ? (lead?.messageType ?? null) : null;
      isOpen = bursts.takeBurst(this.style.patience, messageType);
      if (isOpen) corpus.record(walk);
    }
    const finishes = isOpen && violations.needsRest && dice.isOneIn(this.restRarity);
    if (isOpen && violations.recovery?.isRestless) this.checkRecovery();
    if (finishes) bursts.finishRun();
    if (finishes && !walk.isAtRest) this.checkRecovery();
    if (this.countKnown() > known) this.lastNews = this.steps;
    if (corpus.cells.length > cells) this.lastNewCell = this.runs;
  }

  private checkRecovery(): void {
    const { violations } = this;
    if ((violations.recovery?.work ?? 0) <= RECOVERY_SHARE * this.work) violations.checkRecovery();
  }

  /** Returns false if the run must end. */
  private seeStep(): boolean {
    const { walk } = this.violations;
    if (!this.violations.check() || walk.depth >= MAX_DEPTH) return false;
    const hasChanged = walk.previous.values[walk.changedNode] !== walk.row.values[walk.changedNode];
    if (this.style.recordsSteps && hasChanged) this.corpus.record(walk);
    return true;
  }

  /** The return to a state counts as a step, so that a search ends even if no move is possible. */
  private get steps(): number {
    return this.violations.walk.steps + this.runs;
  }

  /** A protocol with heartbeats never comes to rest, so few of its runs are taken further. */
  private get restRarity(): number {
    return this.runs < 50 || this.violations.hasRested ? 4 : 500;
  }

  /** Progress does not always show in the features, so some runs grow while no cell is new. */
  private drawBursts(): number {
    const idle = Math.min(this.runs - this.lastNewCell, MAX_DEPTH);
    return (
      BURSTS_PER_RUN + (idle >= MIN_IDLE_RUNS && this.dice.isOneIn(16) ? this.dice.below(idle) : 0)
    );
  }

  private countKnown(): number {
    return this.corpus.cells.length + this.violations.walk.space.stage.kernelSteps;
  }
}
