/** Node captions: the state, the stored value, and whether the node can run. */
import type { Json } from '../../../sim-core/base/json.ts';
import { count as counted } from '../../../sim-core/base/numbers-in-words.ts';
import { timeWords } from '../../../sim-core/base/time.ts';
import type { Moment, NodeMoment } from '../../../sim-core/trace/moment.ts';
import type { Operation, Stretch } from '../../../sim-core/trace/spans.ts';
import type { PartSnapshot } from '../../../sim-core/trace/states.ts';
import { chartWords } from '../../survey/changes.ts';
import { termOf } from '../../survey/terms.ts';
import { messageWords } from '../../words/wording.ts';
import { dataWords, fieldsOf, shortTime, timerName } from '../../words/words.ts';
import type { Names, PlainWords } from '../../../sim-core/trace/guide.ts';

export interface NodeWords {
  /** The node's term, if any. Shown inside the node. */
  readonly term: number | null;
  /** Shown below the name: `leader`, `down`, `waiting`. */
  readonly state: string;
  /** The stored value or the pending call. Shown below the state if there is room. */
  readonly holds: string;
  readonly condition: NodeCondition;
  /** Determines the outline of a leader or candidate. */
  readonly role: 'leader' | 'candidate' | null;
}

/** Node status, most serious first. */
type NodeCondition = 'down' | 'paused' | 'blocked' | 'busy' | 'up';

/** @param names display names of states */
export function nodeWords(moment: Moment, lane: number, names: Names = {}): NodeWords {
  const node = moment.nodes[lane];
  const standing = standingOf(moment, lane);
  const parts = node?.state?.parts ?? [];
  const charts = parts.filter(({ value }) => value !== null);
  const call = moment.operations.find((operation) => operation.lane === lane);
  return {
    term: termOf(parts),
    state: stateOf(
      node,
      charts.map((part) => called(part, names)),
      standing,
    ),
    holds: call ? `${callWords(call)} …` : heldBy(charts),
    condition: standing,
    role: charts.map(({ value }) => value).find(isRole) ?? null,
  };
}

/** Formats a pending call: "put car=roadster". */
function callWords({ name, args }: Operation): string {
  return messageWords(name, args)[0] ?? name;
}

/** Describes a node in full, for the tooltip and for screen readers. */
export function nodeSentence(name: string, words: NodeWords, more: readonly string[]): string {
  const { term, state, holds } = words;
  const what = term === null ? state : `${state}, term ${term}`;
  return [`${name}: ${what}`, holds, ...more].filter((part) => part !== '').join('; ');
}

/** Returns "timer electionTimeout due in 57.6 ms". Omits the time during playback. */
export function timerWords(name: string, left: number | null, words?: PlainWords): string {
  const due = left === null ? 'running' : `due in ${shortTime(Math.max(0, Math.round(left)))}`;
  return `timer ${timerName(name, words)} ${due}`;
}

export function inboxWords(waiting: number): string {
  return waiting === 0 ? '' : `${counted(waiting, 'message')} queued`;
}

/** Returns "40% of the way, 12.4 ms to go". */
export function progressWords(share: number, left: number | null): string {
  const way = `${Math.round(share * 100)}% of the way`;
  return left === null ? way : `${way}, ${timeWords(Math.max(0, Math.round(left)))} to go`;
}

function standingOf({ nodes, intervals }: Moment, lane: number): NodeCondition {
  const node = nodes[lane];
  if (node?.down) return 'down';
  if (node?.paused) return 'paused';
  const is = (kind: Stretch['kind']) =>
    intervals.some((stretch) => stretch.kind === kind && stretch.lane === lane);
  if (is('blocked')) return 'blocked';
  return is('busy') ? 'busy' : 'up';
}

/** Applies a state's display name. An empty name means idle. */
function called(part: PartSnapshot, names: Names): PartSnapshot {
  const name = typeof part.value === 'string' ? names[part.value] : undefined;
  return name === undefined ? part : { ...part, value: name === '' ? 'idle' : name };
}

function stateOf(
  node: NodeMoment | undefined,
  charts: readonly PartSnapshot[],
  standing: NodeCondition,
): string {
  if (!node?.state && standing === 'up') return 'not started';
  if (standing === 'down') return 'down';
  const [first] = charts.filter(({ value }) => !isResting(value));
  const doing = first ?? charts[0];
  const words = doing ? `${chartWords(doing.value)}${votesOf(doing)}` : 'up';
  return standing === 'up' ? words : `${words} · ${standing}`;
}

/** Returns the vote count in "candidate 2/5". Only voters count. */
function votesOf({ value, context }: PartSnapshot): string {
  const { votesGranted, configuration, servers } = context;
  const { voters = servers } = fieldsOf(configuration ?? null);
  if (value !== 'candidate' || !Array.isArray(votesGranted) || !Array.isArray(voters)) return '';
  return ` ${voters.filter((voter) => votesGranted.includes(voter)).length}/${voters.length}`;
}

const RESTING = new Set<Json>(['idle', 'ready', 'done', 'over', 'finished', 'stopped']);

function isResting(value: Json): boolean {
  return RESTING.has(value);
}

function isRole(value: Json): value is 'leader' | 'candidate' {
  return value === 'leader' || value === 'candidate';
}

/** Returns a store's first entry and the number of others. */
function heldBy(charts: readonly PartSnapshot[]): string {
  for (const { context } of charts) {
    const [first, ...others] = Object.entries(fieldsOf(context['entries'] ?? null));
    if (!first) continue;
    const [key, entry] = first;
    const { content } = fieldsOf(entry);
    const more = others.length === 0 ? '' : ` +${others.length}`;
    return `${key}=${dataWords(content ?? entry)}${more}`;
  }
  return '';
}
