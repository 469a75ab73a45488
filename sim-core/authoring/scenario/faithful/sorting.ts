/** Sorting as a reduction of a protocol's model (`Sorting` in `lesson/derived-model.ts`). */
import type { Budgets } from '../../../lesson/budgets.ts';
import type { Comparison, SortedSearch, Sorting } from '../../../lesson/derived-model.ts';
import { EXACT_FIELD } from '../../program/fidelity.ts';
import type { Build, StepReply } from '../../program/program.ts';
import { listMessages } from './describe-reply.ts';
import { FormTable } from './forms.ts';
import { SortedClaims } from './sorted-claims.ts';
import { SortedSteps } from './sorted-steps.ts';

/** A larger search is not sorted, to bound the memory. */
const MAX_RECORDS = { steps: 200_000, claims: 1_000_000 };

/** The limit on repeated calls of the user's code. Beyond it, exact states are cheaper. */
const CALLS = { least: 50_000, perState: 4 };

/** Returns the build with steps and claims that are sorted while a sorted search runs. */
export function addSorting(exact: Build): { build: Build; sorting?: Sorting } {
  const { hasOldRules, roles } = exact.declaration;
  // The engine moves data between a machine's calls, so its forms cannot be followed.
  if (hasOldRules || roles.some(({ machine }) => machine !== null)) return { build: exact };
  let active: { steps: SortedSteps; claims: SortedClaims } | null = null;
  const sorting = {
    isUseful: false,
    begin({ crashes, mortal }: Budgets): SortedSearch {
      const table = new FormTable(exact.declaration);
      const mayCrash = (node: string): boolean => crashes > 0 && (mortal?.includes(node) ?? true);
      const own = {
        steps: new SortedSteps(exact, table, mayCrash),
        claims: new SortedClaims(exact, table),
      };
      return {
        run(work) {
          const before = active;
          active = own;
          try {
            return work();
          } finally {
            active = before;
          }
        },
        compare: (states) => compare({ ...own, table }, states),
      };
    },
  };
  const build: Build = {
    ...exact,
    step(request) {
      if (active) return active.steps.take(request);
      const reply = exact.step(request);
      sorting.isUseful ||= hasExact(reply);
      return reply;
    },
    evaluate: (...args) => (active?.claims ?? exact).evaluate(...args),
  };
  return { build, sorting };
}

interface Records {
  readonly steps: SortedSteps;
  readonly claims: SortedClaims;
  readonly table: FormTable;
}

function compare({ steps, claims, table }: Records, states: number): Comparison {
  if (steps.count > MAX_RECORDS.steps || claims.count > MAX_RECORDS.claims) return 'different';
  const limit = CALLS.least + CALLS.perState * states;
  const ofSteps = steps.compare(limit - claims.calls);
  if (ofSteps !== 'same') return ofSteps;
  const ofClaims = claims.compare(limit - steps.calls);
  if (ofClaims !== 'same') return ofClaims;
  if (!steps.areAllTried) return 'unfinished';
  return table.ignoresCallIds() ? 'same' : 'same runs';
}

function hasExact({ changes, effects }: StepReply): boolean {
  if (Object.keys(changes?.[EXACT_FIELD] ?? {}).length > 0) return true;
  return effects.flatMap(listMessages).some(({ payload = {} }) => EXACT_FIELD in payload);
}
