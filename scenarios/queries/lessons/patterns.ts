/** Event patterns that the stories of several FlowKit lessons use. */
import type { Pattern } from '../../../sim-core/kernel/events/pattern.ts';

/** The registry records a query's new state. */
export function entersState(query: string, state: string): Pattern {
  return { kind: 'fact', type: 'committed', data: { key: `${query}-state`, value: state } };
}

/** A process calls one of the registry's scripts. */
export function callsScript(node: string, script: string): Pattern {
  return { kind: 'send', node, type: 'EVAL', data: { script } };
}

/** The first reply from Redis that the process receives after calling a script. */
export function replyToScript(node: string, script: string): Pattern {
  return { kind: 'deliver', node, peer: 'Redis', type: 'reply', after: callsScript(node, script) };
}

/** A process learns from the database that a query has no table. */
export const FINDS_NO_TABLE: Pattern = { kind: 'deliver', type: 'reply', data: { value: false } };
