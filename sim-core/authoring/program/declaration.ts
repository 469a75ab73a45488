/** What a protocol's `describe` has declared, as validated JSON. Times are in microseconds. */
import type { Assignment } from '../../conventions/assignment.ts';
import { CALLS_RETURN } from '../../conventions/calls-return.ts';
import type { DownLimit } from '../../conventions/down-limits.ts';
import type { Fields } from '../../base/text/fields.ts';
import type { Range, Ratio } from '../../base/random/integers.ts';
import type { Json } from '../../base/json.ts';
import type { Micros } from '../../base/time.ts';
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import type { ArgumentSpec } from '../../kernel/parts/command-spec.ts';
import type { LessonDeclaration, QuestionDeclaration, StepDeclaration } from './lesson.ts';
import type { MachineDeclaration } from './machine.ts';

export interface Declaration {
  /** Present if the protocol only replays a run from a release up to 0.4.0. */
  readonly hasOldRules?: true;
  /** The default variant comes first. */
  readonly variants: readonly VariantDeclaration[];
  readonly parameters: readonly ParameterDeclaration[];
  readonly roles: readonly RoleDeclaration[];
  readonly link: 'unordered' | 'fifo' | 'tcp';
  /** For each setting of a link, the last entry that applies to the link wins. */
  readonly network: readonly LinkDeclaration[];
  readonly syncLatency: Range | null;
  readonly faults: readonly FaultDeclaration[];
  /** Omitted if the protocol has none. */
  readonly downLimits?: readonly DownLimit[];
  readonly clocks: readonly ClockDeclaration[];
  readonly byzantine: ByzantineDeclaration | null;
  readonly duration: Micros;
  /** Present without `sim.duration`. A busy run may then outlast `duration`. */
  readonly isOpenEnded?: true;
  /** Present in grading, where no copy of a run looks beyond the assignment's deadline. */
  readonly isGraded?: true;
  /** Present if the variant declares that it gets stuck, so that a deadlock is no error. */
  readonly expectsWaits?: true;
  readonly claims: readonly ClaimDeclaration[];
  /** Omitted if the protocol has none. */
  readonly constraints?: readonly Named[];
  readonly linearizable: LinearizableDeclaration | null;
  readonly consistency: readonly ConsistencyDeclaration[];
  readonly budgets: BudgetDeclaration;
  readonly assignment?: Assignment;
  readonly lesson?: LessonDeclaration;
  readonly question?: QuestionDeclaration;
  readonly steps?: readonly StepDeclaration[];
}

/** A source line, from 1. Zero means that it is unknown. */
export interface Located {
  readonly line: number;
}

/** Links and commands use the id. People see the title, which is the name as it was written. */
export interface Named extends Located {
  readonly id: string;
  readonly title: string;
}

export interface VariantDeclaration extends Named {
  /** Claims by title, each with its expected rate of violations if one was given. */
  readonly breaks: readonly { readonly claim: string; readonly rate: Ratio | null }[];
}

export interface ParameterDeclaration extends Named {
  readonly defaultValue: number;
  readonly min: number;
  readonly max: number;
  readonly unit: 'ms' | '';
  /** The value in this build. */
  readonly value: number;
}

export const MAX_MENTIONS = 2000;

export interface RoleDeclaration extends Located {
  readonly name: string;
  readonly nodes: readonly string[];
  /** The initial state, packed (`data.ts`). */
  readonly state: Fields;
  readonly durable: readonly string[];
  readonly show: readonly string[];
  readonly symmetric: boolean;
  readonly messages: readonly HandlerDeclaration[];
  /** The types in `messages` whose handlers can wait. Omitted if the role has none. */
  readonly serves?: readonly string[];
  readonly timers: readonly HandlerDeclaration[];
  readonly script: ScriptDeclaration | null;
  /** Every type that its code can wait for. Omitted if it cannot wait, or if that is unknown. */
  readonly waitsFor?: readonly string[];
  /** Present if it computes a wait: the texts in its code. `a*` is a part of a longer text. */
  readonly mentions?: readonly string[];
  readonly hasOnStart?: true;
  /** The line of `onRestart`, if the role has that handler. */
  readonly restartLine?: number;
  /** Present if the role's scripts never count as deadlocked. */
  readonly mayWaitForever?: true;
  /** Omitted if the role has none. */
  readonly commands?: readonly CommandDeclaration[];
  /** For a machine, `state` is the first node's context, and `messages` may have wildcards. */
  readonly machine: MachineDeclaration | null;
}

export interface ScriptDeclaration extends Located {
  /** A `repeat` without or with `until`. */
  readonly rounds?: 'endless' | 'until';
  /** True if its text shows that it sends nothing. */
  readonly isSilent?: true;
}

export interface HandlerDeclaration extends Located {
  readonly name: string;
}

export interface CommandDeclaration extends HandlerDeclaration {
  readonly args: readonly ArgumentSpec[];
}

export interface LinkDeclaration extends Located {
  /** Null means every node. */
  readonly from: readonly string[] | null;
  readonly to: readonly string[] | null;
  readonly latency?: Range;
  readonly tailLatency?: { readonly chance: Ratio; readonly latency: Range };
  readonly lossRate?: Ratio;
  readonly duplicationRate?: Ratio;
}

export interface FaultDeclaration extends Located {
  readonly type: 'crash' | 'pause' | 'partition' | 'clockJump';
  readonly nodes: readonly string[];
  /** The number of those nodes that a run picks. */
  readonly count: number;
  readonly chance: Ratio;
  /** Null for a crash at a crash point. */
  readonly at: Range | null;
  /** For a crash at a crash point: a message type, or null for every point. */
  readonly afterSending: string | null;
  /** Null if the fault never ends. */
  readonly lasts: Range | null;
  /** The other side of a partition, or null for all other nodes. */
  readonly from: readonly string[] | null;
  /** Present exactly for a clock jump. */
  readonly jump?: { readonly by: Range; readonly movesTimers: boolean };
  /** Present if the fault recurs. `times` includes the first round. */
  readonly repeats?: { readonly every: Range; readonly times: number };
}

export interface ByzantineDeclaration extends Located {
  readonly nodes: readonly string[];
  /** The number of those nodes that are traitors in a run. */
  readonly count: number;
}

export interface ClockDeclaration extends Located {
  readonly type: 'skew' | 'drift';
  readonly nodes: readonly string[];
  /** Microseconds for a skew, and parts per million for a drift. */
  readonly range: Range;
}

export interface ClaimDeclaration extends Named {
  readonly kind: 'always' | 'atEnd' | 'possible' | 'everyStep' | 'forAllPairs';
  readonly usesHistory: boolean;
  readonly isTimed: boolean;
  /** For `everyStep`, the nodes that it is about. */
  readonly nodes: readonly string[];
}

export interface LinearizableDeclaration extends Located {
  readonly model: string;
  /** The initial state of every object, if it is not the model's. */
  readonly initial?: Json;
}

/** Another claim about the history. Its id is reserved only in a protocol that declares it. */
export interface ConsistencyDeclaration extends LinearizableDeclaration {
  readonly id: 'sequentially-consistent' | 'causally-consistent' | 'serializable';
}

export interface BudgetDeclaration extends Located {
  /** By timer, role or node. `*` is for all other timers. Null means no limit. */
  readonly maxTimeouts: { readonly [name: string]: number | null };
  readonly maxCrashes: number | null;
  readonly maxLosses: number | null;
  readonly maxDuplicates: number | null;
  readonly longTimers: readonly string[];
}

export const LINEARIZABLE = 'linearizable';

/** The ids of the claims that Lightcone adds. */
export const ADDED_CLAIM_IDS = [NO_ERRORS, LINEARIZABLE, CALLS_RETURN, 'run-is-bounded'];
