/** An assignment as `sim.assignment` declares it, and the wording of its rules. */
import { formatList } from '../base/text/format.ts';

export interface Assignment {
  /** The roles whose code the student writes. */
  readonly roles: readonly string[];
  readonly task: string;
  /** Where the rule comes from, or ''. */
  readonly source: string;
  /** The message types that the student's code may send. Null allows all. */
  readonly sends: readonly string[] | null;
  readonly forbids: readonly Feature[];
}

export const FEATURES = ['timers', 'clocks', 'choices', 'marks', 'peers', 'durable'] as const;

/** A part of the API that an assignment can forbid. */
export type Feature = (typeof FEATURES)[number];

export const MAX_TASK_LENGTH = 2000;

const USES: Readonly<Record<Feature, string>> = {
  timers: 'use timers or timeouts',
  clocks: 'read a clock',
  choices: 'make random choices',
  marks: 'record marks or operations',
  peers: 'send messages between its own nodes',
  durable: 'change which fields are durable',
};

export function describeForbidden(features: readonly Feature[]): string {
  const uses = features.map((one) => USES[one]);
  const list = [uses.slice(0, -1).join(', '), uses.at(-1)].filter(Boolean).join(' or ');
  return `Your code may not ${list}.`;
}

export function describeSends(types: readonly string[]): string {
  return `Your code may send only ${formatList(types.map((type) => `“${type}”`))}.`;
}

/** Returns up to two sentences. */
export function listRules({ sends, forbids }: Assignment): string[] {
  return [
    ...(sends ? [describeSends(sends)] : []),
    ...(forbids.length > 0 ? [describeForbidden(forbids)] : []),
  ];
}
