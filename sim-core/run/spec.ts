/** The run spec: scenario, variant, parameters, seed, interventions. The whole input of a run. */
import type { Intervention } from '../kernel/interventions.ts';

export interface RunSpec {
  readonly scenario: string;
  readonly variant: string;
  /** Those that differ from the lesson's usual ones. */
  readonly parameters: Settings;
  /** From 0 to 2^32 - 1. */
  readonly seed: number;
  readonly interventions: readonly Intervention[];
}

/** Parameters by name: whole numbers, and texts. */
export type Settings = { readonly [name: string]: number | string };

/** What specs and scripts are made of, for code that does not import the kernel and the network. */
export type { Intervention, Step, Steps, TimerName } from '../kernel/interventions.ts';
export type { Fault } from '../network/faults.ts';
export type { MessageIntervention, MessageName } from '../network/interventions.ts';
export type { Between, LinkKind, Rule } from '../network/rules.ts';
export { separates, type DrawnWall, type Wall } from '../network/walls.ts';
