/**
 * Linearizability benchmark on single-register histories, named `<operations>x<clients>`. By
 * default, values repeat and linearization points are unknown, so the checker has to search for an
 * order. A suffix on the name marks a variation.
 */
import type { HistoryOperation } from '../../../sim-core/checkers/histories/history.ts';
import {
  checkLinearizability,
  type LinearizabilityResult,
} from '../../../sim-core/checkers/linearizability/linearizability.ts';
import { toAnyModel } from '../../../sim-core/checkers/models/all.ts';
import { register } from '../../../sim-core/checkers/models/register.ts';
import { generateHistory, generateHopeless, corruptRead, withoutPoints } from './random-history.ts';
import { median, printFigures } from '../measure/figure.ts';
import { pickSize } from '../measure/workload.ts';

const ROUNDS = pickSize(15, 1);
/** Total warm-up time, enough for the JIT compiler to finish. */
const WARM_MILLISECONDS = pickSize(600, 0);
const REGISTER = toAnyModel(register);

const thousand = withoutPoints(generateHistory({ operations: 1000, clients: 10 }));
const tenThousand = generateHistory({ operations: 10_000, clients: 5 });
const unique = withoutPoints(generateHistory({ operations: 1000, clients: 10, values: 'unique' }));
const crashed = withoutPoints(generateHistory({ operations: 1000, clients: 10, crashes: 10 }));
// About 20 concurrent operations, and a read of the initial value near the end.
const dense = corruptRead(
  withoutPoints(generateHistory({ operations: 1000, clients: 20 })),
  950,
  null,
);

measure('1000x10', 'linearizable', thousand);
measure('10000x5', 'linearizable', withoutPoints(tenThousand));
measure('1000x10.violated', 'not linearizable', corruptRead(thousand, 950, null));
measure('1000x10.unique', 'linearizable', unique);
measure('10000x5.witness', 'linearizable', tenThousand);
measure('1000x10.crashed', 'linearizable', crashed);
measure('1000x20.violated', 'not linearizable', dense);
measure('1000x20.budget', 'unknown', generateHopeless(1000, 20));

/** Prints the median time after warm-up. Throws if the checker's result is wrong. */
function measure(
  name: string,
  expected: LinearizabilityResult['answer'],
  history: readonly HistoryOperation[],
): void {
  const round = (): number => {
    const started = performance.now();
    const { answer } = checkLinearizability(REGISTER, history);
    if (answer !== expected) throw new Error(`${name} is ${answer}, and should be ${expected}.`);
    return performance.now() - started;
  };
  for (let warm = 0; warm < WARM_MILLISECONDS;) warm += round();
  const rounds = Array.from({ length: ROUNDS }, round);
  printFigures({ [`checkers.linearizability.${name}.milliseconds`]: median(rounds) });
}
