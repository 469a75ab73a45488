/**
 * Fault models. A model lists what a system assumes, and the system must tolerate every other
 * fault. A forgotten assumption therefore fails the sweep of tolerated edits.
 */
import type { Micros } from '../base/time.ts';
import type { FaultKind } from '../network/fault-kinds.ts';
import type { EvidenceFinder, ObservedRun } from './evidence/faulty-run.ts';

export type { FaultKind };

/** The fault model of a system. It covers the fixed and correct variants. */
export interface FaultModel {
  readonly assumptions: readonly Assumption[];
  /** Claims about progress whose kind is not *eventually*, such as "never blocks forever". */
  readonly progressClaims?: readonly string[];
  /** Claims about safety whose kind is *eventually*, because they are judged at the end. */
  readonly safetyClaims?: readonly string[];
  /** True if enough nodes are running and connected. A lasting outage then excuses no stall. */
  readonly isAvailable?: (run: ObservedRun) => boolean;
  /** The claims with which a summary leads. By default, it takes the lesson's first claim. */
  readonly mainClaims?: readonly string[];
}

/**
 * A run breaks an assumption if one of the user's faults meets all of its conditions, and the run
 * shows the evidence. A name that ends in `*` matches by prefix.
 */
export interface Assumption {
  /** "Fencing assumes that Redis keeps its counter." */
  readonly sentence: string;
  /** The document and section, or `OURS`. */
  readonly source: string;
  /** Without `claims`, an assumption that safety needs is needed for progress too. */
  readonly neededFor: 'safety' | 'progress';
  /** The only claims that rely on the assumption. */
  readonly claims?: readonly string[];
  readonly faults: readonly FaultKind[];
  /** Only faults of these nodes, or of a link from or to them. */
  readonly nodes?: readonly string[];
  /** Among the faults of the network, only those on these links: `A>server`, `L1>*`. */
  readonly links?: readonly string[];
  /** Among the edits of one message, only those of these types. */
  readonly messages?: readonly string[];
  /** Only losses that break no connection, as when a full link discards a message. */
  readonly isSilent?: true;
  /** Only faults of loyal nodes and of the links between them. A traitor may fail in any way. */
  readonly isLoyal?: true;
  /** Only faults that never end. */
  readonly isLasting?: true;
  /** Tests the sentence on the run. Omit it only if every such fault makes the sentence false. */
  readonly findEvidence?: EvidenceFinder;
  /** The faults are tolerated on this many nodes. Each fault of the network counts as one. */
  readonly upTo?: number;
  /** The faults are tolerated if together they last at most this long. */
  readonly longerThan?: Micros;
  /** The id of the lesson about this assumption. */
  readonly lesson: string;
  /** The only lessons (`locks/lease`) or variants (`locks/lease all-checked`) that assume this. */
  readonly only?: readonly string[];
  /** The lessons or variants that do not assume this. */
  readonly except?: readonly string[];
}

/** Leaves out the test, so that a worker can send the assumption to the page. */
export function toAssumptionInfo({ findEvidence: _, ...info }: Assumption): Assumption {
  return info;
}

/** Leaves out the fault model, which has functions. The page reads `listTolerances` instead. */
export function omitFaultModel<Owner extends { readonly faultModel?: FaultModel }>({
  faultModel: _,
  ...rest
}: Owner): Omit<Owner, 'faultModel'> {
  return rest;
}

/** The source of an assumption that Lightcone's model needs, and the real system does not. */
export const OURS = 'Lightcone';
