/**
 * The shortest form of a failing run. Shrinking finds a short one; a search through states to one
 * step less then says that there is no shorter one within its budgets, finds one, or is given up.
 */
import { count, grouped } from '../base/numbers-in-words.ts';
import { ok, type Result } from '../base/result.ts';
import { budgetWords } from '../run/budgets.ts';
import { run } from '../run/run.ts';
import type { Scenario } from '../run/scenario.ts';
import type { RunSpec, Step } from '../run/spec.ts';
import { stepsOf, stepsRun } from '../run/steps.ts';
import { shrinking, type ShrinkOptions, type Shrinking, type Shrunk } from './shrink.ts';
import { sparedVariants } from './shrink/spared.ts';
import type { Search, SearchReport } from './states/report.ts';
import { beyondBudgets, searchShorter } from './states/shorter.ts';

export interface ShortestOptions extends ShrinkOptions {
  /** After about so many the search is given up: `USUAL_STATES`. With 0 there is none. */
  readonly states?: number;
  /** Of memory, for the search. */
  readonly mostBytes?: number;
}

export const USUAL_STATES = 200_000;

/** Plain data: a worker can post it. */
export interface Shortest extends Shrunk {
  readonly stage: 'shrinking' | 'searching' | 'done';
  /** Null while it shrinks, and where no search is made. */
  readonly search: SearchReport | null;
  /** Whether no shorter run violates the claim, within the budgets of the search. */
  readonly isProven: boolean;
  /** Whether the search was given up: with more states, or more memory, it would say more. */
  readonly isGivenUp: boolean;
  /** What is known of shorter runs, in sentences; empty until it is done. */
  readonly shorter: string;
}

export interface Shortening {
  /** Works for some milliseconds. False once it has come to its end. */
  advance(): boolean;
  report(): Shortest;
}

const STATES_AT_A_TIME = 500;

/** Refuses in a sentence what `shrinking` refuses. */
export function shortening(
  scenario: Scenario,
  spec: RunSpec,
  options: ShortestOptions = {},
): Result<Shortening> {
  const begun = shrinking(scenario, spec, options);
  return begun.ok ? ok(new Shortener(scenario, begun.value, options)) : begun;
}

type Conclusion = Pick<Shortest, 'shorter'> & Partial<Shortest>;

class Shortener implements Shortening {
  private search: Search | null = null;
  private conclusion: Conclusion | null = null;

  constructor(
    private readonly scenario: Scenario,
    private readonly shrinking: Shrinking,
    private readonly options: ShortestOptions,
  ) {}

  advance(): boolean {
    const { scenario, shrinking, search, options } = this;
    const { states = USUAL_STATES } = options;
    if (this.conclusion) return false;
    if (search) {
      if (search.advance(STATES_AT_A_TIME) && search.report().states < states) return true;
      this.conclusion = concluded(scenario, shrinking.report(), search.report());
    } else if (!shrinking.advance()) {
      const { spec, claim, limit } = shrinking.report();
      if (limit !== null) this.conclusion = { shorter: limit };
      else if (states === 0) this.conclusion = { shorter: 'No shorter run was searched for.' };
      else this.search = searchShorter(scenario, spec, claim, options);
    }
    return this.conclusion === null;
  }

  report(): Shortest {
    const { shrinking, search, conclusion } = this;
    return {
      ...shrinking.report(),
      stage: conclusion ? 'done' : search ? 'searching' : 'shrinking',
      search: search?.report() ?? null,
      isProven: false,
      isGivenUp: false,
      shorter: '',
      ...conclusion,
    };
  }
}

function concluded(scenario: Scenario, shrunk: Shrunk, search: SearchReport): Conclusion {
  const { reach, depth, states, budgets, hasReadings } = search;
  const finding = search.findings.find(({ claim }) => claim === shrunk.claim);
  if (finding?.outcome === 'not judged')
    return { shorter: `${MAY_BE} No search can tell: ${lower(finding.why)}` };
  const tried = `${grouped(states)} states`;
  const readings = hasReadings ? ' Of clocks and luck that charts read, one value was tried.' : '';
  const faults = shrunk.steps.flatMap((step) => ('fault' in step ? [step.fault] : []));
  const besides = beyondBudgets(faults).length > 0 ? '; besides the other faults of this run' : '';
  const within = `within these budgets: ${budgetWords(budgets)}${besides}.${readings}`;
  if (finding?.outcome === 'violated') return withShorter(scenario, shrunk, finding.steps, within);
  if (reach === 'all' || reach === 'depth') {
    return { isProven: true, shorter: `No shorter run exists ${within} The search saw ${tried}.` };
  }
  const none = `None has ${count(depth, 'step')} or fewer ${within}`;
  const stop = reach === 'memory' ? 'ran out of memory' : 'was given up';
  return { isGivenUp: true, shorter: `${MAY_BE} The search ${stop} after ${tried}. ${none}` };
}

const MAY_BE = 'There may be a shorter run.';

function lower(sentence: string): string {
  return sentence.charAt(0).toLowerCase() + sentence.slice(1);
}

/** What a search has found knows no time: it is taken if it is as good a failure with time. */
function withShorter(
  scenario: Scenario,
  { spec: long, claim }: Shrunk,
  steps: readonly Step[],
  within: string,
): Conclusion {
  const spec = stepsRun(long, steps, stepsOf(long)?.smallest ? { smallest: true } : {});
  const { verdicts, events, notApplied } = run(scenario, spec);
  const found = `The search found an order of ${count(steps.length, 'step')}`;
  const isViolated = verdicts.some((one) => one.claim === claim && one.outcome === 'violated');
  if (!isViolated || notApplied.some((one) => one.do === 'steps')) {
    return { shorter: `${MAY_BE} ${found}, which does not violate it where time passes.` };
  }
  const alike = sparedVariants(scenario, long, claim).find(({ spares }) => {
    return spares(long) && !spares(spec);
  });
  if (alike) {
    const another = `it violates the claim in the variant ${alike.variant} too`;
    return { shorter: `${found}, but that is another failure: ${another}.` };
  }
  const shorter = `The search found this run, and no shorter one exists ${within}`;
  return { spec, steps, events, keptEvents: [], isProven: true, shorter };
}
