/** The state that a student need not read: what the grader's roles keep, and do not show. */
import type { Declaration } from '../../program/declaration.ts';

/** Returns the fields by role. A protocol that is not an assignment has none. */
export function listBookkeeping({ assignment, roles }: Declaration): Record<string, string[]> {
  const graders = assignment ? roles.filter(({ name }) => !assignment.roles.includes(name)) : [];
  return Object.fromEntries(
    graders.map(({ name, state, show }) => {
      return [name, Object.keys(state).filter((field) => !show.includes(field))];
    }),
  );
}
