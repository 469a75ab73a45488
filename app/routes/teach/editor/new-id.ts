/**
 * Ids for new courses, steps and choices. Answers refer to them, so an id must never come back
 * after its step is removed. They are random, because no copy of a course knows all the others.
 */
export function createId(): string {
  return Array.from({ length: 8 }, () => Math.floor(Math.random() * 36).toString(36)).join('');
}

/** Returns a name for a question or a sketch. */
export function createStepName(): string {
  return `q-${createId()}`;
}
