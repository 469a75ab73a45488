/** The interface of a sandbox that holds one protocol's code. `quickjs/` implements it. */
import type { Result } from '../../base/result.ts';
import type { MachineRequest } from '../program/machine.ts';
import type { Setup, StepRequest } from '../program/program.ts';

/**
 * Returns the reply of a guest (`guest.ts`) that has handled `preparation` and nothing else, or the
 * limit that it has exceeded. No call can therefore affect a later one. All texts are JSON.
 * @param session calls with the same object here do share one memory
 */
export type Sandbox = (
  preparation: string,
  request: string,
  read?: Reader,
  session?: object,
) => Result<string>;

export type GuestRequest =
  | { readonly type: 'prepare'; readonly setup: Setup }
  | { readonly type: 'describe' }
  /** Begins a session, whose calls keep what they change in packages. */
  | { readonly type: 'keep'; readonly isWatched: boolean }
  | { readonly type: 'take changes' }
  | { readonly type: 'stop keeping' }
  | { readonly type: 'step'; readonly step: StepRequest }
  | { readonly type: 'call'; readonly call: MachineRequest }
  | {
      readonly type: 'evaluate';
      readonly claim: number;
      readonly explains: boolean;
    };

/** Returns the JSON that a claim asks for: a node by its index, or one of `READS`. */
export type Reader = (what: number) => string;

export const READS = { messages: -1, history: -2, time: -3, change: -4 } as const;
