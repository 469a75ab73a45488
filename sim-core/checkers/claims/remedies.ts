/**
 * Remedies for an unknown verdict, in the terminal's wording and in the page's. A verdict and its
 * files have the terminal's wording, and the page translates what it shows.
 */

const REMEDIES = {
  assume: ['Pass --assume', 'Under “Assume”, tick'],
  orAssume: ['or --assume', 'or'],
  confirmZero: [
    'Pass --initial 0 to confirm it, or --initial nil.',
    'Under “Model”, apply the initial value 0 to confirm it, or nil.',
  ],
  stateInitial: [
    'Pass --initial with the initial values, or --initial nil.',
    'Under “Model”, apply the right initial value, or nil.',
  ],
  correctInitial: ['Correct --initial.', 'Correct the initial value under “Model”.'],
  stateTotal: [
    'Use --initial to state the total.',
    'Under “Model”, apply the total as the initial value.',
  ],
  boundCounter: ['Use --model bounded-counter', 'Under “Model”, choose bounded-counter'],
  ignoreTime: ['pass --consistency serializable', 'choose the isolation level “serializable”'],
  ignoreColumns: [
    'pass --consistency sequential or causal',
    'choose sequential or causal consistency',
  ],
} as const satisfies Record<string, readonly [terminal: string, page: string]>;

/** Returns the terminal's wording. */
export function advise(remedy: keyof typeof REMEDIES): string {
  return REMEDIES[remedy][0];
}

/** Names the page's controls in place of the terminal's flags. */
export function toPageWording(text: string): string {
  return Object.values(REMEDIES).reduce((done, [flag, page]) => done.replaceAll(flag, page), text);
}
