/** Combinations of Raft's optional features. Every two features meet in at least one of them. */
import { uniformBelow } from '../../../sim-core/base/random/integers.ts';
import { keyedRng } from '../../../sim-core/base/random/rng.ts';
import { ms } from '../../../sim-core/base/time.ts';
import type { RaftOptions } from '../../raft/protocol/index.ts';

export interface Features {
  readonly rules?: Partial<RaftOptions>;
  readonly hasSlowDisks?: boolean;
  /** The writers' longest pause, in milliseconds. A candidate's log is current only in a pause. */
  readonly pause?: number;
}

/** The number is limited, because each combination needs its own state machines. */
export const COMBINATIONS = 64;

/** @param combination a number below `COMBINATIONS` */
export function drawFeatures(combination: number): Required<Features> {
  const choices = keyedRng(combination);
  const draw = (feature: string, below: number): number =>
    uniformBelow(below, choices.u32('swarm', feature, 0));
  /** Returns the option with one of these values, or nothing for its default. */
  const option = <Name extends keyof RaftOptions>(
    name: Name,
    ...values: RaftOptions[Name][]
  ): Partial<RaftOptions> => {
    const value = values[draw(name, values.length + 1)];
    return value === undefined ? {} : { [name]: value };
  };
  const rules = {
    ...option('preVote', 'logs', 'full'),
    ...option('refusesVotesWhileLed', true),
    ...option('stepsDownWithoutQuorum', true),
    ...option('appendsNoOp', false),
    ...option('reads', 'readIndex', 'lease'),
    ...option('snapshotAfter', 1, 3),
    ...option('changes', 'repaired', 'joint'),
    ...option('transfers', true),
    ...option('sessionTimeout', ms(150)),
  };
  return {
    rules: {
      ...rules,
      ...(rules.reads && option('followersRead', true)),
      ...(rules.changes && { ...option('catchesUp', false), ...option('tellsRemoved', true) }),
    },
    hasSlowDisks: draw('disks', 2) === 0,
    pause: draw('pause', 2) === 0 ? 80 : 400,
  };
}
