/** Edits that the user can make to a run. Each has a label and a list of interventions. */
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import type { Fault, Intervention, Rule } from '../../../../sim-core/spec/spec.ts';
import { stateIntervention } from '../../../../sim-core/lesson/words/describe-fault.ts';

/** Duration of a temporary fault, such as a crash, a partition or dropped replies. */
export const FAULT_DURATION = ms(50);

export interface Edit {
  /** Kind of edit, used by shortcuts and menus: `drop`, `crash`. */
  readonly id: string;
  /** Label in a menu that already names the target: "Delay by 10 ms". */
  readonly short: string;
  /** Standalone label: "Crash S1 at 12.4 ms". */
  readonly title: string;
  readonly interventions: readonly Intervention[];
}

/** A named group of edits on one target, as shown in a menu. */
export interface EditGroup {
  readonly about: 'message' | 'node' | 'link' | 'network';
  readonly name: string;
  /** Most common edits first. */
  readonly sections: readonly (readonly Edit[])[];
}

/**
 * Creates an edit with one intervention. The title defaults to its text in the intervention list.
 */
export function edit(id: string, short: string, intervention: Intervention, title?: string): Edit {
  return {
    id,
    short,
    title: title ?? stateIntervention(intervention),
    interventions: [intervention],
  };
}

/** Creates an edit that injects a fault at the given time. */
export function faultEdit(short: string, at: Micros, fault: Fault, id: string = fault.type): Edit {
  return edit(id, short, { do: 'fault', at, fault });
}

export function conditionsEdit(short: string, at: number, ...rules: readonly Rule[]): Edit {
  return faultEdit(short, at, { type: 'weather', rules }, `conditions ${rules[0]?.type ?? 'calm'}`);
}
