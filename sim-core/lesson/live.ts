/**
 * Live clusters (`scenarios/shared/live`): their ids, and what a cluster declares for the live
 * screen.
 */
import type { NodeId } from '../base/names.ts';
import { ms, type Micros } from '../base/time.ts';
import type { ParsedLink } from '../spec/link.ts';
import type { Command, PartialSpec, Step } from '../spec/spec.ts';
import type { NodeMoment } from '../trace/moment.ts';
import type { Trace } from '../trace/trace.ts';

/** The live clusters' family id. */
export const LIVE_ID = 'live';

export function isLiveId(id: string): boolean {
  return id.startsWith(`${LIVE_ID}/`);
}

/** True for a run that a user has improvised, and for a counterexample from such a run. */
export function isLiveSpec({ scenario, open, interventions }: PartialSpec): boolean {
  const hasCommands = interventions.some((one) => {
    return one.do === 'command' || (one.do === 'steps' && one.steps.some(isCommandStep));
  });
  return isLiveId(scenario) || open === true || hasCommands;
}

export function isCommandStep(step: Step): boolean {
  return 'fault' in step && step.fault.type === 'command';
}

/** The variant without bugs. Each other variant is a set of bugs. */
export const CORRECT = 'correct';

/** @param bugs ids in the order of their declaration */
export function toBugVariant(bugs: readonly string[]): string {
  return bugs.join('.') || CORRECT;
}

export function listVariantBugs(variant: string): readonly string[] {
  return variant === CORRECT ? [] : variant.split('.');
}

/** A live cluster's link opens the live screen, unless it needs something that only the lab has. */
export function opensLive({ spec, view }: Pick<ParsedLink, 'spec' | 'view'>): boolean {
  if (spec.interventions.some((one) => one.do === 'steps')) return false;
  if (view.screen) return view.screen === 'live';
  return isLiveId(spec.scenario) && Object.keys(view).every((field) => LIVE_FIELDS.includes(field));
}

const LIVE_FIELDS = ['time', 'speed', 'embed', 'theme', 'present', 'ask'];

export interface LiveOptions extends Partial<LiveSettings> {
  /** Reads the names, menu entries and rows that depend on the end of a window. */
  readonly read?: (nodes: readonly NodeMoment[], window: Trace) => Partial<LiveReading>;
  /** Returns a hint if a well-formed command makes no sense now. */
  readonly refuse?: (command: Command, nodes: readonly NodeMoment[]) => string | null;
}

export interface LiveSettings {
  /** Simulated time per real second, at normal speed. */
  readonly pace: Micros;
  /** A slower pace for the times when a message is in flight. */
  readonly messagePace?: Micros;
  /** The end of a lesson's ordinary run. */
  readonly scriptEnds?: Micros;
  /** True if that run ends at a set time, and not because it comes to rest. */
  readonly isBusyAtEnd?: true;
  /** The time at which a new live run opens. The cluster has started by then. */
  readonly starts: Micros;
  /** A time in which the cluster recovers from a fault. Finishing adds it once or more. */
  readonly settles: Micros;
  readonly bugs: readonly LiveBug[];
  /** Optional parts of the protocol. Each id names a parameter, which is 0 or 1. */
  readonly features?: readonly LiveFeature[];
  readonly suggestions: readonly Suggestion[];
  /** The pairs of nodes that talk to each other. By default, only links in use are drawn. */
  readonly wiring?: readonly (readonly [NodeId, NodeId])[];
  /** What the timeline folds: plural nouns for types of message, and nodes that rarely matter. */
  readonly folds?: {
    readonly messages: { readonly [type: string]: string };
    readonly nodes?: readonly NodeId[];
  };
  /** Number of missed health checks after which a member is dropped, if it ever is. */
  readonly maxMissedChecks?: number;
  /** The command on a client's first button. By default, it is the client's first command. */
  readonly featured?: readonly FeaturedCommand[];
}

interface FeaturedCommand {
  readonly node: NodeId;
  readonly command: string;
  /** Replaces the command's line on the button. */
  readonly label?: string;
}

export const DEFAULT_SETTINGS: LiveSettings = {
  pace: ms(20),
  starts: 0,
  settles: ms(1000),
  bugs: [],
  suggestions: [],
};

export interface LiveBug {
  /** Lower-case words with hyphens. */
  readonly id: string;
  readonly title: string;
  /** What the buggy system does, in one sentence. */
  readonly about: string;
  /** The lesson that explains the bug. */
  readonly lesson: string;
}

/** A feature has a switch and a lesson, as a bug has. */
export type LiveFeature = LiveBug;

/** Something to try. It must work on a new run of the default size and seed. */
export interface Suggestion {
  readonly title: string;
  /** The bugs to switch on first. */
  readonly bugs?: readonly string[];
  /** The parameters that differ from their defaults. */
  readonly parameters?: PartialSpec['parameters'];
  /** A lesson to open live, in place of steps. */
  readonly lesson?: string;
  /** That lesson's variant, if it is not the default. */
  readonly variant?: string;
  /** The time to skip before the first step. */
  readonly delay?: Micros;
  readonly steps: readonly SuggestedStep[];
}

export interface SuggestedStep {
  /** For the button “Next: heal the partition”. The default is the lines. */
  readonly title?: string;
  /** Console lines, which are given together. */
  readonly lines: readonly string[];
  /** What to watch for afterwards, in one sentence. */
  readonly watch: string;
  /** The time that this takes. The next step is offered then. */
  readonly takes: Micros;
}

export interface LiveReading {
  /** Other names for nodes, in lower case: `{ leader: 'S3' }`. '' means that there is none now. */
  readonly aliases: { readonly [alias: string]: NodeId };
  /** Commands for the menus of the nodes that they affect, such as adding a member. */
  readonly offers: readonly CommandOffer[];
  /** Nodes that run, but are not members of the cluster. */
  readonly spares: readonly NodeId[];
  /** The states of a lesson's nodes in its own terms. Any other node shows its fields. */
  readonly rows?: { readonly [node: NodeId]: NodeRow };
}

export interface NodeRow {
  /** A few words beside the node in the cluster, or '' to keep the usual ones. */
  readonly label: string;
  /** The node's row in the state column, the most important cell first, if not the usual one. */
  readonly cells?: readonly RowCell[];
}

export interface RowCell {
  readonly text: string;
  /** `unknown` marks a wait, and `bare` a detail. */
  readonly color?: 'ok' | 'fail' | 'unknown' | 'bad' | 'bare';
}

export interface CommandOffer {
  readonly on: NodeId;
  /** "Add to the cluster" */
  readonly label: string;
  readonly command: Command;
}
