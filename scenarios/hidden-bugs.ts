/**
 * Tempting variants that violate no claim under their own conditions. Each names the variant of the
 * same lesson that has the same flaw, and the conditions that expose it.
 */

export interface HiddenBug {
  readonly lesson: string;
  readonly variant: string;
  readonly shownBy: string;
  /** Tells the user why another variant has opened. */
  readonly why: string;
}

export const HIDDEN_BUGS: readonly HiddenBug[] = [
  {
    lesson: 'raft/figure-8',
    variant: 'counts-old-terms-behind-a-no-op',
    shownBy: 'counts-old-terms',
    why: 'The no-op hides the bug in every run. This run has the same commit rule, without no-ops.',
  },
  {
    lesson: 'ring/master-dies',
    variant: 'standby',
    shownBy: 'standby-behind-a-wall',
    why: 'The standby survives a crash. This run has the same standby, and a partition instead.',
  },
  {
    lesson: 'queries/ask-the-database',
    variant: 'redis',
    shownBy: 'redis-owner-dies',
    why: 'The Redis key works until its owner crashes. This run has the same lock, and that crash.',
  },
];
