/** Node captions: the state, the stored value, and whether the node can run. */
import type { Json } from '../../../../sim-core/base/json.ts';
import { count as counted } from '../../../../sim-core/base/text/format.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import type { Moment, NodeMoment } from '../../../../sim-core/trace/moment.ts';
import type { Operation, StatusInterval } from '../../../../sim-core/trace/spans.ts';
import type { PartSnapshot } from '../../../../sim-core/trace/states.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { getTermName } from '../../../../sim-core/trace/words/term.ts';
import { getPartFields } from '../../../model/shapes/shape.ts';
import { getWindow } from '../../../model/axis/window.ts';
import { hasNodeStates } from '../../../session/tabs.ts';
import { formatState } from '../../../model/trace-index/changes.ts';
import { findTerm, TERM_FIELDS } from '../../../model/trace-index/terms.ts';
import { getMessageLabels } from '../../../model/text/labels.ts';
import {
  formatData,
  getFields,
  formatShortTime,
  formatTimerName,
} from '../../../model/text/format-data.ts';
import type { Names, DisplayNames } from '../../../../sim-core/trace/guide.ts';
import { listOutsiders, readVotes } from './voters.ts';

export interface NodeCaption {
  /** The node's term, if any. */
  readonly term: number | null;
  /** `leader`, `down`, `waiting`. */
  readonly state: string;
  /** The stored value or the pending call. Shown below the state if there is room. */
  readonly holds: string;
  readonly condition: NodeCondition;
  readonly role: 'leader' | 'candidate' | null;
}

/** Node status, most serious first. */
type NodeCondition = 'down' | 'paused' | 'blocked' | 'busy' | 'spare' | 'up';

/**
 * @param names display names of states
 * @param hasStates false for a recording without states, in which no state says that a node started
 * @internal
 */
export function getNodeCaption(
  moment: Moment,
  lane: number,
  names: Names = {},
  hasStates = true,
): NodeCaption {
  const node = moment.nodes[lane];
  const condition = getCondition(moment, lane);
  const parts = node?.state?.parts ?? [];
  const machines = parts.filter(({ value }) => value !== null);
  const call = moment.operations.find((operation) => operation.lane === lane);
  return {
    term: findTerm(parts),
    state: hasStates
      ? describeNodeState(
          node,
          machines.map((part) => applyDisplayName(part, names)),
          condition,
        )
      : condition,
    holds: call ? `${formatCall(call)} …` : formatStored(machines),
    condition,
    role: machines.map(({ value }) => value).find(isRole) ?? null,
  };
}

/** Returns the caption of each node. A server that is not a member has no state worth showing. */
export function listNodeCaptions(trace: Trace, moment: Moment): NodeCaption[] {
  const { spares = listOutsiders(trace, moment), callers = [] } = getWindow(trace) ?? {};
  return trace.nodes.map((_, lane) => {
    const names = trace.data.guide?.words?.states;
    const caption = getNodeCaption(moment, lane, names, hasNodeStates(trace));
    // A live client's console stays ready while its call is under way.
    const isCalling = callers.includes(lane) && moment.operations.some((one) => one.lane === lane);
    if (isCalling && caption.state === 'idle') return { ...caption, state: 'waiting' };
    const isSpare = spares.includes(lane) && caption.condition === 'up' && caption.role === null;
    return isSpare ? { ...caption, state: 'not a member', condition: 'spare' } : caption;
  });
}

/** Returns the guide's word for a node's term, or else its field's: "view" for `viewNumber`. */
export function nameTerm({ data }: Trace, node: NodeMoment | undefined): string {
  const fields = node?.state?.parts.flatMap((part) => Object.keys(getPartFields(part)));
  const field = fields?.find((name) => TERM_FIELDS.has(name)) ?? 'term';
  const term = field.replace(/^current|Number$/, '').toLowerCase();
  return getTermName({ words: { term, ...data.guide?.words } }, node?.name);
}

/** Formats a pending call: "put car=roadster". */
function formatCall({ name, args }: Operation): string {
  return getMessageLabels(name, args)[0] ?? name;
}

/** Describes a node in full, for the tooltip and for screen readers. */
export function describeNode(
  name: string,
  words: NodeCaption,
  more: readonly string[],
  termName = 'term',
): string {
  const { term, state, holds } = words;
  const status = term === null ? state : `${state}, ${termName} ${term}`;
  return [`${name}: ${status}`, holds, ...more].filter((part) => part !== '').join('; ');
}

/** Returns "timer electionTimeout due in 57.6 ms". Omits the time during playback. */
export function describeTimer(name: string, left: number | null, words?: DisplayNames): string {
  const due =
    left === null ? 'running' : `due in ${formatShortTime(Math.max(0, Math.round(left)))}`;
  const shown = formatTimerName(name, words);
  return `${shown.endsWith(' timer') ? '' : 'timer '}${shown} ${due}`;
}

export function describeInbox(waiting: number): string {
  return waiting === 0 ? '' : `${counted(waiting, 'message')} queued`;
}

/** Returns "40% of the way, 12.4 ms to go". */
export function describeProgress(fraction: number, left: number | null): string {
  const progress = `${Math.round(fraction * 100)}% of the way`;
  return left === null
    ? progress
    : `${progress}, ${formatRoundedTime(Math.max(0, Math.round(left)))} to go`;
}

function getCondition({ nodes, intervals }: Moment, lane: number): NodeCondition {
  const node = nodes[lane];
  if (node?.down) return 'down';
  if (node?.paused) return 'paused';
  const is = (kind: StatusInterval['kind']) =>
    intervals.some((interval) => interval.kind === kind && interval.lane === lane);
  if (is('blocked')) return 'blocked';
  return is('busy') ? 'busy' : 'up';
}

/** Applies a state's display name. An empty name means idle. */
function applyDisplayName(part: PartSnapshot, names: Names): PartSnapshot {
  const name = typeof part.value === 'string' ? names[part.value] : undefined;
  return name === undefined ? part : { ...part, value: name === '' ? 'idle' : name };
}

function describeNodeState(
  node: NodeMoment | undefined,
  machines: readonly PartSnapshot[],
  condition: NodeCondition,
): string {
  if (!node?.state && condition === 'up') return 'not started';
  if (condition === 'down') return 'down';
  const [first] = machines.filter(({ value }) => !isResting(value));
  const activePart = first ?? machines[0];
  const votes = readVotes(node);
  const tally = votes ? ` ${votes.granted.length}/${votes.voters}` : '';
  const words = activePart ? `${formatState(activePart.value)}${tally}` : 'up';
  return condition === 'up' ? words : `${words} · ${condition}`;
}

const RESTING = new Set<Json>(['idle', 'ready', 'done', 'over', 'finished', 'stopped']);

export function isResting(value: Json): boolean {
  return RESTING.has(value);
}

function isRole(value: Json): value is 'leader' | 'candidate' {
  return value === 'leader' || value === 'candidate';
}

/** Returns a store's first entry and the number of others. */
function formatStored(machines: readonly PartSnapshot[]): string {
  for (const { context } of machines) {
    const [first, ...others] = Object.entries(getFields(context['entries'] ?? null));
    if (!first) continue;
    const [key, entry] = first;
    const { content } = getFields(entry);
    const more = others.length === 0 ? '' : ` +${others.length}`;
    return `${key}=${formatData(content ?? entry)}${more}`;
  }
  return '';
}
