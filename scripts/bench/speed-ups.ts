/** The benchmarks that compare the current code with an earlier commit. */
import { runTasks, toComparison, type Builds, type ResultPair } from './compare.ts';
import type { Figures } from './measure/figure.ts';
import type { FaultSearch, Task, VariantName } from './measure/tasks.ts';
import { pickCases, pickSize } from './measure/workload.ts';

/**
 * The twenty variants on which `check` took the most CPU time at commit 5236de6d. All variants
 * were timed on 4 seeds per parameter choice, and the slowest 70 again on 12 seeds.
 */
const SLOWEST_VARIANTS: readonly VariantName[] = [
  { scenario: 'raft/partial-partition', variant: 'votes-refused' },
  { scenario: 'raft/partial-partition', variant: 'steps-down' },
  { scenario: 'raft/partial-partition', variant: 'plain' },
  { scenario: 'ring/jobs', variant: 'on-raft' },
  { scenario: 'ring/master-dies', variant: 'on-raft' },
  { scenario: 'ring/master-dies', variant: 'on-raft-behind-a-wall' },
  { scenario: 'raft/figure-8', variant: 'counts-old-terms' },
  { scenario: 'rpc/should-you-use-this', variant: 'raft-with-sessions' },
  { scenario: 'raft/figure-8', variant: 'counts-old-terms-behind-a-no-op' },
  { scenario: 'raft/figure-8', variant: 'counts-its-own-term' },
  { scenario: 'ring/false-suspicion', variant: 'lease' },
  { scenario: 'ring/member-dies', variant: 'pings' },
  { scenario: 'ring/stale-ack', variant: 'two-rounds' },
  { scenario: 'queries/run-poll-get', variant: 'equal-requests' },
  { scenario: 'kvs/broker-dies', variant: 'interior' },
  { scenario: 'kvs/watch-chaining', variant: 'handshake' },
  { scenario: 'ring/false-suspicion', variant: 'drop' },
  { scenario: 'ring/false-suspicion', variant: 'refuse-results' },
  { scenario: 'raft/disruptive-server', variant: 'pre-vote' },
  { scenario: 'raft/disruptive-server', variant: 'pre-vote-by-logs' },
];

/** The default of `check`. */
const CHECK_SEEDS = pickSize(200, 25);

/** A difference of a few percent shows only over many rounds. */
const RAFT_ROUNDS = pickSize({ warmUp: 2, timed: 60 }, { warmUp: 0, timed: 1 });

/** Searches with faults. The ring's search is limited in depth. */
const SEARCHES: readonly { name: string; rounds: number; search: FaultSearch }[] = [
  {
    name: 'ringResize',
    rounds: 12,
    search: {
      scenario: 'ring/resize',
      variant: 'repaired',
      budgets: { crashes: 1, losses: 0 },
      depth: pickSize(19, 6),
    },
  },
  {
    name: 'putVersusUpdate',
    rounds: 20,
    search: {
      scenario: 'store/put-versus-update',
      variant: 'both-put',
      budgets: { crashes: 1, losses: 1 },
    },
  },
];

export async function* compareRuns(builds: Builds): AsyncIterable<Figures> {
  for (const mode of ['fingerprinted', 'recorded'] as const) {
    const length = RAFT_ROUNDS.warmUp + RAFT_ROUNDS.timed;
    const tasks = Array.from({ length }, (_, round): Task => ({ do: 'raft', mode, round }));
    const timed = (await runTasks(builds, tasks)).slice(RAFT_ROUNDS.warmUp);
    yield toComparison(`kernel.raft.${mode}`, 'eventsPerCpuSecond', timed);
  }
  const variants = pickSize(SLOWEST_VARIANTS, [
    { scenario: 'store/put-versus-update', variant: 'both-update' },
  ]);
  const jobs = variants.map((name): Task => ({ do: 'check', ...name, seeds: CHECK_SEEDS }));
  yield toComparison('check.slowestTwenty', 'cpuSeconds', await runTasks(builds, jobs));
}

/** Every round starts new processes, so each time includes compiling the hot code. */
export async function* compareSearches(builds: Builds): AsyncIterable<Figures> {
  for (const { name, rounds, search } of pickCases(SEARCHES)) {
    const pairs: ResultPair[] = [];
    for (let round = 0; round < pickSize(rounds, 1); round++) {
      pairs.push(...(await runTasks(builds, [{ do: 'search', ...search }])));
    }
    yield {
      [`states.faults.${name}.states`]: pairs[0]?.after.work ?? 0,
      ...toComparison(`states.faults.${name}`, 'statesPerCpuSecond', pairs),
    };
  }
}
