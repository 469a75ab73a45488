/**
 * The run spec, which is the entire input of a run: scenario, variant, parameters, seed and
 * interventions.
 */
import { MAX_RUN_TIME, type Micros } from '../base/time.ts';
import type { Intervention } from '../kernel/schedule/interventions.ts';

export interface RunSpec {
  readonly scenario: string;
  /** For a user's protocol, its packed source (`protocol-code.ts`). */
  readonly code?: string;
  readonly variant: string;
  /** Only the parameters that differ from the lesson's defaults. */
  readonly parameters: Settings;
  /** From 0 to 2^32 - 1. */
  readonly seed: number;
  readonly interventions: readonly Intervention[];
  /** The run lasts exactly until this time, whenever its lesson would end it. */
  readonly ends?: Micros;
  /** The run is still going on. Its operations stay open, and unfinished work is pending. */
  readonly open?: true;
}

/** A run spec as written. An omitted variant or seed defaults to the lesson's. */
export type PartialSpec = Omit<RunSpec, 'variant' | 'seed'> & {
  readonly variant?: string;
  readonly seed?: number;
};

/** The latest `ends` of a spec. A lesson's run reaches the kernel's bound long before. */
export const MAX_END: Micros = MAX_RUN_TIME;

/** Returns the fields that say how a run ends, for code that copies a spec field by field. */
export function pickEnd({ ends, open }: Pick<RunSpec, 'ends' | 'open'>) {
  return { ...(ends !== undefined && { ends }), ...(open && { open }) };
}

/** Returns the lesson's own run: without interventions, and with the end that the lesson sets. */
export function withoutEdits({ ends: _, open: __, ...spec }: RunSpec): RunSpec {
  return { ...spec, interventions: [] };
}

/** Syntax of a parameter name, in lessons and links. */
export const PARAMETER = /^[a-z][a-z0-9-]{0,31}$/;

/** Numeric and text parameters by name. */
export type Settings = { readonly [name: string]: number | string };

/**
 * Types used in specs and scripts, re-exported for code that does not import the kernel or network.
 */
export type { Draw } from '../kernel/schedule/interventions.ts';
export type {
  Intervention,
  Step,
  Steps,
  TimedAction,
  TimerName,
} from '../kernel/schedule/interventions.ts';
export type { Command, Fault, FaultOfType } from '../network/faults.ts';
export type { MessageIntervention, MessageName } from '../network/interventions.ts';
export type { LinkFilter, LinkKind, Rule } from '../network/rules.ts';
export {
  asPartition,
  separates,
  type RandomPartition,
  type Partition,
} from '../network/partitions.ts';
export { isFlightEdit, messageKey } from '../network/interventions.ts';
