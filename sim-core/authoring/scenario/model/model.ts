/** The model of a build, for model checking. The declared faults become budgets. */
import { CALLS_RETURN } from '../../../conventions/calls-return.ts';
import { getOwn } from '../../../base/text/fields.ts';
import { sum } from '../../../base/lists.ts';
import { NO_ERRORS } from '../../../conventions/no-errors.ts';
import type { Budgets } from '../../../lesson/budgets.ts';
import type { CrashLimit, DerivedModel } from '../../../lesson/derived-model.ts';
import type { MinimalModel } from '../../../lesson/scenario.ts';
import type { Declaration, FaultDeclaration } from '../../program/declaration.ts';
import { countOccurrences } from '../../program/fault-rounds.ts';
import { SLEEP_TIMER, type Build, type CallIdReads } from '../../program/program.ts';
import { watchSearch } from '../cluster/call-log.ts';
import { createClaims } from '../claims/claims.ts';
import { createCluster, type LineTracer } from '../cluster/cluster.ts';
import { createConstraints } from '../claims/constraints.ts';
import { addSorting } from '../faithful/sorting.ts';
import { findGap, listDefaultLimits, type SearchedClaim } from './gaps.ts';
import { HandlerUsage } from './handler-usage.ts';
import { getLinkSettings, hasRate, RATES } from '../cluster/network.ts';
import { toStuckClaim } from '../claims/operations-return.ts';
import { listTimers } from '../../program/part.ts';
import { collectStrays } from '../claims/stray-messages.ts';
import { findTimedRun } from '../timing/check-timing.ts';
import { getDeclaredTimes } from '../timing/declared-times.ts';
import { listOvertakingRuns } from '../timing/long-timers.ts';

/** The search tries every permutation of the symmetric nodes, and allows no more than this many. */
const MAX_PERMUTATIONS = 720;

export function createModel(plain: Build, tracer: LineTracer | null): MinimalModel {
  const { declaration } = plain;
  const usage = new HandlerUsage(declaration);
  const exactCallers = new Set<string>();
  const { build: watched, findDoubt } = watchDoubts(plain);
  const { build, sorting } = addSorting(usage.watch(watchCallIds(watched, exactCallers)));
  const { drawFaults: _, ...cluster } = createCluster(build, tracer);
  const crashes = declaration.faults.filter(
    ({ type, chance }) => type === 'crash' && chance.num > 0,
  );
  const budgets = deriveBudgets(declaration, crashes);
  const messageReaders = new Set<string>();
  let boundsMessages = false;
  const constraints = createConstraints(build, () => (boundsMessages = true));
  const toSearched = (claim: string): SearchedClaim => {
    const readsMessages = boundsMessages || messageReaders.has(claim);
    return { declaration, budgets, claim, readsMessages };
  };
  const derived: DerivedModel = {
    parameters: Object.fromEntries(declaration.parameters.map(({ id, value }) => [id, value])),
    crashLimits:
      budgets.crashes > sum(crashes.map(countOccurrences)) ? [] : listCrashLimits(crashes),
    stayDown: (budgets.mortal ?? []).filter((node) =>
      crashes.every(({ nodes, lasts }) => lasts === null || !nodes.includes(node)),
    ),
    exactCallers,
    ...(sorting && { sorting }),
    timed: createCluster(usage.watch(plain), tracer),
    confirm: (...args) => findTimedRun(plain, ...args),
    listOvertakingRuns: () => listOvertakingRuns(plain),
    times: getDeclaredTimes(declaration, budgets.crashes),
    createCopy: () => createModel(plain, tracer),
    listUnusedHandlers: () => usage.listUnused(),
    hasRate: (fault) => hasRate(declaration, fault),
    declaresBounds: declaresBounds(declaration),
    hasOnlyRate: (fault) =>
      hasRate(declaration, fault) &&
      declaration.budgets[fault === 'losses' ? 'maxLosses' : 'maxDuplicates'] === null,
    canOccur: (fault, from, to) =>
      hasRate(declaration, fault)
        ? (getLinkSettings(declaration, from, to)[RATES[fault]]?.num ?? 0) > 0
        : budgets[fault] > 0,
    hasDefaultBudget: (timer) =>
      timer.includes('/') &&
      ['*', ...timer.split('/')].every(
        (one) => !Object.hasOwn(declaration.budgets.maxTimeouts, one),
      ),
    listDefaultLimits: (claim, usedUp) => listDefaultLimits(toSearched(claim), usedUp),
    findGap: (claim, limits) => findGap(toSearched(claim), limits),
    findDoubt,
  };
  return {
    ...cluster,
    claims: createClaims(build, messageReaders).map((claim) =>
      claim.name === CALLS_RETURN ? toStuckClaim(claim, cluster.nodes.length) : claim,
    ),
    onlyStates: true,
    disabled: [],
    whenIdle: declaration.roles.flatMap((role) =>
      listTimers(role)
        .filter((timer) => declaration.budgets.longTimers.includes(timer))
        .map((timer) => `${role.name}/${timer}`),
    ),
    budgets,
    symmetric: guessSymmetricGroups(declaration, crashes),
    ...(constraints.length > 0 && { constraints }),
    derived,
  };
}

function watchDoubts(plain: Build): { build: Build } & Pick<DerivedModel, 'findDoubt'> {
  const { build: logged, findUndone } = watchSearch(plain);
  const { build, describe } = collectStrays(logged);
  const findDoubt = (claim: string): string | null =>
    findUndone?.()?.error ?? (claim === NO_ERRORS ? describe?.() : null) ?? null;
  return { build, findDoubt };
}

/** Collects the callers whose ids the code reads. */
function watchCallIds(build: Build, callers: Set<string>): Build {
  const nodes = new Set(build.declaration.roles.flatMap((role) => role.nodes));
  const see = <Reply extends object>(reply: Reply & CallIdReads): Reply => {
    for (const caller of reply.readsCallsOf ?? []) if (nodes.has(caller)) callers.add(caller);
    return reply;
  };
  return {
    ...build,
    step: (request) => see(build.step(request)),
    callMachine: (request) => see(build.callMachine(request)),
    evaluate: (...args) => see(build.evaluate(...args)),
  };
}

function deriveBudgets(declaration: Declaration, crashes: readonly FaultDeclaration[]): Budgets {
  const { maxTimeouts, maxCrashes, maxLosses, maxDuplicates } = declaration.budgets;
  const find = (name: string) => {
    const max = getOwn(maxTimeouts, name);
    return max === null ? Infinity : max;
  };
  // A sleep has no budget, because a script cannot continue without it. Nor has an actor's result.
  const timeouts = declaration.roles.flatMap((role) =>
    listTimers(role)
      .filter((timer) => timer !== SLEEP_TIMER || !(role.script || role.serves))
      .filter((timer) => !role.machine?.results.includes(timer))
      .flatMap((timer) => {
        const key = `${role.name}/${timer}`;
        const ofNodes = role.nodes.filter((node) => node !== role.name && find(node) !== undefined);
        const usual = find(timer) ?? find(role.name) ?? find('*') ?? 1;
        // A timer without a limit has no entry, so a role's entry must not cover such a node.
        if (ofNodes.some((node) => find(node) === Infinity))
          return role.nodes.map((node) => [`${node}/${key}`, find(node) ?? usual] as const);
        return [
          [key, usual] as const,
          ...ofNodes.map((node) => [`${node}/${key}`, find(node) ?? 1] as const),
        ];
      }),
  );
  const mortal = [...new Set(crashes.flatMap(({ nodes }) => nodes))];
  return {
    timeouts: Object.fromEntries(timeouts.filter(([, max]) => max !== Infinity)),
    crashes: maxCrashes ?? sum(crashes.map(countOccurrences)),
    mortal: mortal.length > 0 ? mortal : null,
    losses: maxLosses ?? Number(hasRate(declaration, 'losses')),
    duplicates: maxDuplicates ?? Number(hasRate(declaration, 'duplicates')),
  };
}

/** Limits each node, and the nodes of each declaration, to the crashes that a run can have. */
function listCrashLimits(crashes: readonly FaultDeclaration[]): CrashLimit[] {
  const groups = crashes.flatMap(({ nodes }) => [nodes, ...nodes.map((node) => [node])]);
  return groups.map((group) => {
    const shares = crashes.map((crash) => {
      const count = Math.min(
        crash.count,
        crash.nodes.filter((node) => group.includes(node)).length,
      );
      return countOccurrences({ ...crash, count });
    });
    return { nodes: group, max: sum(shares) };
  });
}

/** Groups each role's nodes by the crashes that they may have. The search verifies the rest. */
function guessSymmetricGroups(
  { roles, downLimits = [] }: Declaration,
  crashes: readonly FaultDeclaration[],
): string[][] {
  const getKey = (node: string): string =>
    [...crashes, ...downLimits].map(({ nodes }) => nodes.includes(node)).join();
  const groups = roles
    .filter(({ symmetric }) => symmetric)
    .flatMap(({ nodes }) =>
      [...new Set(nodes.map(getKey))].map((key) => nodes.filter((node) => getKey(node) === key)),
    );
  let permutations = 1;
  return groups
    .filter((group) => group.length > 1)
    .sort((a, b) => b.length - a.length)
    .filter((group) => {
      const more = group.reduce((product, _, index) => product * (index + 1), permutations);
      if (more <= MAX_PERMUTATIONS) permutations = more;
      return more <= MAX_PERMUTATIONS;
    });
}

function declaresBounds({ budgets, constraints = [] }: Declaration): boolean {
  const { maxCrashes, maxLosses, maxDuplicates, maxTimeouts } = budgets;
  const bounds = [maxCrashes, maxLosses, maxDuplicates, ...Object.values(maxTimeouts)];
  return constraints.length > 0 || bounds.some((bound) => bound !== null);
}
