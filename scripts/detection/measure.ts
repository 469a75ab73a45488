/** Measurement of one mutant: the suite runs on it until a command reports a safety violation. */
import type { Edit } from '../mutants/list.ts';
import type { Outcome } from './outcome.ts';
import { withProduct, type Product } from './product.ts';
import type { SuiteCommand } from './suite.ts';

export interface Detection {
  /** Null if the mutant survived. */
  readonly caught: { readonly command: string; readonly claim: string } | null;
  /** Commands that failed without a safety violation. They do not count. */
  readonly otherFailures: readonly string[];
}

/** Throws unless the command passes on the unchanged code. */
export type BaselineCheck = (command: SuiteCommand) => Promise<void>;

/** Runs each command at most once. */
export function createBaselineCheck(unchanged: Product): BaselineCheck {
  const outcomes = new Map<string, Promise<Outcome>>();
  return async (command) => {
    const line = command.args.join(' ');
    const outcome = outcomes.get(line) ?? unchanged.test(command);
    outcomes.set(line, outcome);
    if ((await outcome).is !== 'passed') throw new Error(`“${line}” fails without a mutant.`);
  };
}

export function detect(
  edits: readonly Edit[],
  suite: readonly SuiteCommand[],
  checkBaseline: BaselineCheck,
): Promise<Detection> {
  return withProduct(edits, async (product) => {
    const otherFailures: string[] = [];
    for (const command of suite) {
      const outcome = await product.test(command);
      const line = command.args.join(' ');
      if (outcome.is === 'other failure') otherFailures.push(`${line}: ${outcome.why}`);
      if (outcome.is !== 'violated') continue;
      await checkBaseline(command);
      return { caught: { command: line, claim: outcome.claim }, otherFailures };
    }
    return { caught: null, otherFailures };
  });
}
