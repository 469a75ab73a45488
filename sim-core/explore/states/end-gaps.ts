/** The reasons why a claim about the end of a run is *not checked*. */
import type { Gap } from '../../lesson/derived-model.ts';

export const CUT_OFF: Gap = {
  why:
    'The claim is false in a state where only a timer’s budget stops the run. ' +
    'The run may never make it true.',
  isDeclared: false,
  isCutOff: true,
};

export const CONSTRAINED: Gap = {
  ...CUT_OFF,
  why:
    'The claim is false in a state where only a constraint stops the run. ' +
    'The run may never make it true.',
};

export const CYCLE: Gap = {
  why:
    'The claim is false on a cycle of states, so a run may never settle with it true. ' +
    'The liveness search decides whether such a cycle is fair.',
  isDeclared: false,
};

const UNJUDGED = { isDeclared: false, hasNoDepth: true } as const;

export const NO_END: Gap = {
  ...UNJUDGED,
  why: 'This claim depends on how a run ends, and the system never comes to rest.',
};

export const READS_TIME_AT_END: Gap = {
  ...UNJUDGED,
  why: 'The claim reads a time, which model checking ignores.',
};

export const UNDECIDED: Gap = {
  ...UNJUDGED,
  why:
    'The claim stays false for long in a run without faults, and the search cannot tell a slow ' +
    'recovery from lasting damage. Make the recovery shorter, with a parameter’s “explore” value.',
};

export const UNPROVED: Gap = {
  ...UNJUDGED,
  why: 'No lasting damage was found. Only a complete search shows that every state can recover.',
  isPartial: true,
};

export const MAY_BE_STUCK: Gap = {
  why:
    'A script stays blocked for long in a run that has no fault and does not come to rest. The ' +
    'search cannot tell a long wait from a deadlock.',
  isDeclared: false,
};
