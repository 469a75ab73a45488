/**
 * Player actions: edits to a run, grouped as the player sees them. Stopping a node for a while is
 * one action but two interventions.
 */
import { formatAlternatives } from '../base/text/format.ts';
import { ok, err, type Result } from '../base/result.ts';
import type { Micros } from '../base/time.ts';
import type { Fault, Intervention } from '../spec/spec.ts';
import { stateIntervention } from '../lesson/words/describe-fault.ts';
import type { ToolId } from './challenge.ts';

export interface PlayerAction {
  readonly tool: ToolId;
  /** The sender of a message, or the node that crashes, pauses or owns the timer. */
  readonly node: string;
  /** The receiver of a message, the node of the second timer, or ''. */
  readonly peer: string;
  /** The message type, the timer name, or ''. */
  readonly type: string;
  /** Zero-based number of the message or timer setting within its type. */
  readonly n: number;
  /** Time of an action on a node or timer. 0 for a message. */
  readonly at: Micros;
  /** Duration of a delay or outage. 0 if it is permanent or has no duration. */
  readonly lasts: Micros;
}

/** @param tools the allowed tools; any other edit is an error */
export function toPlayerActions(
  interventions: readonly Intervention[],
  tools: readonly ToolId[],
): Result<readonly PlayerAction[]> {
  const ends = new Map(interventions.flatMap((one) => pairWith(one, interventions)));
  const isEnd = new Set(ends.values());
  const actions: PlayerAction[] = [];
  for (const one of interventions) {
    if (isEnd.has(one)) continue;
    const action = toAction(one, ends.get(one) ?? null);
    if (!action || !tools.includes(action.tool)) {
      const description = stateIntervention(one);
      return err(`“${description}” is not allowed here. You can ${describeTools(tools)}.`);
    }
    actions.push(action);
  }
  return ok(actions);
}

/** "drop a message or crash a node permanently" */
export function describeTools(tools: readonly ToolId[]): string {
  const words = tools.map((tool) => TOOL_DESCRIPTIONS[tool]);
  return words.length === 0 ? 'only watch' : formatAlternatives(words);
}

const TOOL_DESCRIPTIONS: Readonly<Record<ToolId, string>> = {
  drop: 'drop a message',
  delay: 'delay a message',
  duplicate: 'duplicate a message',
  crash: 'crash a node permanently',
  'crash for': 'crash a node and restart it',
  'pause for': 'pause a node for a while',
  fire: 'fire a timer now',
  collide: 'fire two timers at once',
};

const ENDS = { crash: 'restart', pause: 'resume' } as const;

/**
 * Pairs a crash with its restart, and a pause with its resume. No tool restarts with an empty disk.
 */
function pairWith(
  one: Intervention,
  interventions: readonly Intervention[],
): readonly (readonly [Intervention, Intervention])[] {
  if (one.do !== 'fault' || (one.fault.type !== 'crash' && one.fault.type !== 'pause')) return [];
  const { node, type } = one.fault;
  const ends = interventions
    .filter((other) => other.do === 'fault' && other.at > one.at && isEndOf(other.fault))
    .sort((a, b) => getTime(a) - getTime(b));
  return ends[0] ? [[one, ends[0]]] : [];

  function isEndOf(fault: Fault): boolean {
    return fault.type === ENDS[type] && fault.node === node && !('disk' in fault);
  }
}

/** Returns null if no tool makes this intervention. */
function toAction(one: Intervention, end: Intervention | null): PlayerAction | null {
  switch (one.do) {
    case 'drop':
    case 'duplicate':
    case 'delay': {
      const { do: tool, from: node, to: peer, type, n } = one;
      return { tool, node, peer, type, n, at: 0, lasts: one.do === 'delay' ? one.by : 0 };
    }
    case 'hurry':
      return {
        tool: 'fire',
        node: one.node,
        peer: '',
        type: one.timer,
        n: one.n,
        at: one.at,
        lasts: 0,
      };
    case 'collide': {
      const [{ node, timer: type, n }, other] = one.timers;
      return { tool: 'collide', node, peer: other.node, type, n, at: 0, lasts: 0 };
    }
    case 'fault':
      return toOutageAction(one.fault, one.at, end ? getTime(end) - one.at : 0);
    default:
      return null;
  }
}

/** Converts a crash or pause to an action. No tool pauses a node permanently. */
function toOutageAction(fault: Fault, at: Micros, lasts: Micros): PlayerAction | null {
  if (fault.type !== 'crash' && fault.type !== 'pause') return null;
  if (fault.type === 'crash' ? fault.unsynced !== undefined : lasts === 0) return null;
  const isPermanent = fault.type === 'crash' && lasts === 0;
  const tool = isPermanent ? 'crash' : fault.type === 'crash' ? 'crash for' : 'pause for';
  return { tool, node: fault.node, peer: '', type: '', n: 0, at, lasts };
}

function getTime(one: Intervention): Micros {
  return 'at' in one ? one.at : 0;
}
