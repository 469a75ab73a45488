/** The workloads without transactions. The first that recognises a history checks it. */
import { bank } from './workloads/bank.ts';
import { boundedCounter, pnCounter } from './workloads/counters.ts';
import { echo } from './workloads/echo.ts';
import { allowGuessedBegins } from './workloads/guessed-begins.ts';
import { kafka } from './workloads/kafka/check.ts';
import { broadcast, growOnlySet } from './workloads/sets.ts';
import { uniqueIds } from './workloads/unique-ids.ts';
import type { Workload } from './workloads/workload.ts';

export const WORKLOADS: readonly Workload[] = [
  bank,
  growOnlySet,
  broadcast,
  pnCounter,
  boundedCounter,
  uniqueIds,
  echo,
  kafka,
].map(allowGuessedBegins);
