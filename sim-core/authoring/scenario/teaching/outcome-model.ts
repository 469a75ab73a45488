/**
 * The model in which a search looks for a question's outcomes. It has the parameters and the faults
 * of the lesson's own runs, and for each outcome a claim that no run ends with it.
 */
import { getItem } from '../../../base/checked.ts';
import type { Json } from '../../../base/json.ts';
import { sum } from '../../../base/lists.ts';
import { holds, type Claim, type Monitor } from '../../../checkers/claims/claim.ts';
import { isObserved, type ClaimMemory } from '../../../checkers/claims/memory.ts';
import type { StateTest } from '../../../checkers/claims/predicate.ts';
import { countRequiredMatches, isNextMatch, type Pattern } from '../../../kernel/events/pattern.ts';
import type { Cluster } from '../../../lesson/scenario.ts';
import type { Declaration } from '../../program/declaration.ts';
import { countOccurrences } from '../../program/fault-rounds.ts';
import { isCatchAll } from '../../program/lesson.ts';
import type { Build, ClaimSource, Evaluation } from '../../program/program.ts';
import { getQuestion, isPlain, listViolated, toCondition } from './outcomes.ts';

/** Returns the claim that every run with this outcome violates. Other runs may violate it too. */
export function findTarget(build: Build, outcome: number): string {
  const [claim] = listViolated(build.declaration, getItem(getQuestion(build).outcomes, outcome));
  return claim ?? toCondition(build, outcome).id;
}

/** Returns the build with a claim for each outcome, after the protocol's own. */
export function withOutcomeClaims(build: Build): Build {
  const { declaration } = build;
  const { outcomes } = getQuestion(build);
  const own = declaration.claims.length;
  const conditions = outcomes.map((_, index) => toCondition(build, index));
  const plain = conditions.filter((_, index) => isPlain(getItem(outcomes, index)));
  const claims = conditions.map(({ build: _, index: __, allNodes: ___, ...claim }, index) =>
    isCatchAll(getItem(outcomes, index))
      ? { ...claim, usesHistory: plain.some((one) => one.usesHistory) }
      : claim,
  );
  const isAnyTrue = (tests: typeof conditions, source: ClaimSource): Evaluation => {
    for (const { index } of tests) {
      const evaluation = build.evaluate(index, source, false);
      if (evaluation.type !== 'value') return evaluation;
      if (evaluation.value) return { type: 'value', value: true };
    }
    return { type: 'value', value: false };
  };
  return {
    ...build,
    declaration: {
      ...declaration,
      claims: [...declaration.claims, ...claims],
      budgets: toLessonBudgets(declaration),
    },
    evaluate(index, source, ...rest) {
      const outcome = outcomes[index - own];
      if (!outcome)
        return build.evaluate(index < own ? index : index - claims.length, source, ...rest);
      if (isCatchAll(outcome)) return isAnyTrue(plain, source);
      const evaluation = isAnyTrue([getItem(conditions, index - own)], source);
      return evaluation.type === 'value' ? { ...evaluation, value: !evaluation.value } : evaluation;
    },
  };
}

/** `sim.explore` may allow faults that no run of the lesson has. */
function toLessonBudgets({ budgets, network }: Declaration): Declaration['budgets'] {
  const hasRate = (rate: 'lossRate' | 'duplicationRate'): boolean =>
    network.some((link) => (link[rate]?.num ?? 0) > 0);
  return {
    ...budgets,
    maxCrashes: null,
    maxLosses: (hasRate('lossRate') && budgets.maxLosses) || null,
    maxDuplicates: (hasRate('duplicationRate') && budgets.maxDuplicates) || null,
  };
}

/** Counts the crashes that every run has. A search may leave any crash out. */
export function countCertainCrashes({ faults, duration }: Declaration): number {
  const certain = faults.filter(({ type, chance, at }) => {
    return type === 'crash' && chance.num === chance.of && at !== null && at.high <= duration;
  });
  // A node that is still down, or a limit on such nodes, can prevent a later round.
  return sum(certain.map((fault) => (fault.repeats ? fault.count : countOccurrences(fault))));
}

/** Makes the outcomes' claims fail only after the outcome's event and the certain crashes. */
export function requireEvents<Config extends Cluster>(build: Build, config: Config): Config {
  const crashes = countCertainCrashes(build.declaration);
  const certain: Pattern[] = crashes > 0 ? [{ kind: 'crash', nth: crashes }] : [];
  const claims = config.claims.map((claim) => {
    const { outcomes } = getQuestion(build);
    const outcome = outcomes.find((_, index) => toCondition(build, index).id === claim.name);
    if (!outcome) return claim;
    const { event, unless } = outcome;
    const own = event && !('violated' in event) ? [{ pattern: event, unless }] : [];
    const required = [...own, ...certain.map((pattern) => ({ pattern }))];
    return required.reduce(afterEvent, claim);
  });
  return { ...config, claims };
}

interface RequiredEvent {
  readonly pattern: Pattern;
  readonly unless?: Pattern | undefined;
}

/** The state of a monitor that waits for an event. */
type Waiting = readonly [inner: Json, hasOccurred: boolean, ...progress: number[]];

function afterEvent(claim: Claim, required: RequiredEvent): Claim {
  const { memory, predicate } = claim;
  if (typeof memory !== 'object' || predicate?.when !== 'at end') return claim;
  const kinds = [required.pattern, required.unless].flatMap(listKinds);
  const createTest = (): StateTest => {
    const test = predicate.createTest();
    return (system, state) => {
      const [inner, hasOccurred] = state as Waiting; // The monitor below has written it.
      return !hasOccurred || test(system, inner);
    };
  };
  return {
    ...claim,
    monitor: () => watchEvent(claim.monitor(), required),
    memory: {
      ...memory,
      eventKinds: [...new Set([...memory.eventKinds, ...kinds])],
      monitor: () => watchEvent(memory.monitor?.() ?? claim.monitor(), required, claim),
    },
    predicate: { when: 'at end', createTest },
  };
}

function listKinds(pattern: Pattern | undefined): ClaimMemory['eventKinds'] {
  return pattern ? [pattern.kind, ...listKinds(pattern.after)] : [];
}

/** @param searched the claim whose memory the monitor keeps, during a search */
function watchEvent(inner: Monitor, { pattern, unless }: RequiredEvent, searched?: Claim): Monitor {
  const memory = typeof searched?.memory === 'object' ? searched.memory : null;
  let seen = 0;
  let blockers = 0;
  const hasOccurred = (): boolean => seen === countRequiredMatches(pattern);
  const isBlocked = (): boolean => !!unless && blockers === countRequiredMatches(unless);
  return {
    see(event) {
      if (!memory || isObserved(memory, event)) inner.see(event);
      if (hasOccurred() || isBlocked()) return;
      if (isNextMatch(pattern, seen, event)) seen++;
      if (unless && isNextMatch(unless, blockers, event)) blockers++;
    },
    seeSystem: (event, system) => inner.seeSystem?.(event, system),
    state: (): Waiting => [inner.state?.() ?? null, hasOccurred(), seen, blockers],
    verdict: (run) => (hasOccurred() ? inner.verdict(run) : holds('', 1)),
  };
}
