/**
 * The computing budget of one submission. Its unit is about a microsecond of a slow core, but it
 * counts work and not time, so a mark does not depend on the machine.
 */
import { failStep, type Build, type Program } from '../../authoring/program/program.ts';

export const SECOND = 1_000_000;

/** The price of each kind of work outside a sandbox. */
const PRICES = { step: 60, claim: 40, event: 8, state: 60, guidedWork: 8 } as const;
const FUEL_PER_UNIT = 70;

/** Work that is under way may exceed its share by this much. Every later step then fails. */
const GRACE = 1.5 * SECOND;

/** One run may use this much, so that code which never comes to rest still gets a verdict. */
const LEAST_LIMIT = 6 * SECOND;

export class Budget {
  /** True once a step has failed for lack of budget. The results of that work mean nothing. */
  isExhausted = false;
  /** True if a step failed by itself before that. */
  hasError = false;
  private own = 0;
  private granted = 0;
  private due = Infinity;
  private readonly programs: Program[] = [];

  get spent(): number {
    return this.programs.reduce((sum, one) => sum + countSandboxWork(one), this.own);
  }

  /** True if the latest share is used up. */
  get isSpent(): boolean {
    return this.isExhausted || this.spent >= this.due;
  }

  /** Starts the next share. It is smaller if the earlier work has exceeded its own. */
  grant(share: number): void {
    this.granted += share;
    this.due = Math.min(this.granted, this.spent + share);
    this.isExhausted = false;
  }

  charge(work: keyof typeof PRICES, amount: number): void {
    this.own += PRICES[work] * amount;
  }

  /** Returns the program, whose calls now count. */
  watch(program: Program): Program {
    this.programs.push(program);
    return {
      ...program,
      build: (setup) => {
        const build = program.build(setup);
        return build.ok ? { ...build, value: this.watchBuild(build.value) } : build;
      },
    };
  }

  private watchBuild(build: Build): Build {
    const isAffordable = (work: 'step' | 'claim'): boolean => {
      this.charge(work, 1);
      this.isExhausted ||= this.spent > Math.max(this.granted + GRACE, LEAST_LIMIT);
      return !this.isExhausted;
    };
    return {
      ...build,
      step: (request) => {
        if (!isAffordable('step')) return failStep(EXHAUSTED);
        const reply = build.step(request);
        this.hasError ||= reply.effects.some(({ type }) => type === 'exit');
        return reply;
      },
      callMachine: (request) =>
        isAffordable('step') ? build.callMachine(request) : { error: EXHAUSTED },
      evaluate: (...args) =>
        isAffordable('claim') ? build.evaluate(...args) : { type: 'error', error: EXHAUSTED },
    };
  }
}

export function countSandboxWork({ getFuelSpent }: Program): number {
  return Math.floor((getFuelSpent?.() ?? 0) / FUEL_PER_UNIT);
}

const EXHAUSTED = 'The grader’s budget is used up.';
