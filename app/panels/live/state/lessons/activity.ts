/** What any node is doing: the resources that it holds or wants, its calls and its states. */
import { groups } from 'd3-array';
import { getOwn } from '../../../../../sim-core/base/text/fields.ts';
import { formatList } from '../../../../../sim-core/base/text/format.ts';
import { readFact } from '../../../../../sim-core/checkers/claims/stated.ts';
import type { Operation } from '../../../../../sim-core/trace/spans.ts';
import { listCallTexts } from '../../cluster/stage.ts';
import type { StateCell } from '../sheet.ts';
import { MINOR, WAITING, type NodeSource, type Style } from './source.ts';

export function listHolders({ facts, node }: NodeSource): StateCell[] {
  const holds = facts.flatMap((event) => readFact(event, 'holds') ?? []);
  return groups(holds, ({ resource }) => resource).map(([resource, own]) => {
    const sharing = own.every(({ mode }) => mode === 'shared') ? ', shared' : '';
    return { text: `${conjugate(own, node.name, 'hold')} ${resource}${sharing}`, color: 'ok' };
  });
}

export function listWaiters({ facts, node }: NodeSource): StateCell[] {
  const wants = facts.flatMap((event) => readFact(event, 'wants') ?? []);
  return groups(wants, ({ resource }) => resource).map(([resource, own]) => ({
    text: `${conjugate(own, node.name, 'wait')} for ${resource}`,
    ...WAITING,
  }));
}

export function listAwaitedReplies({ facts, node }: NodeSource): StateCell[] {
  const calls = facts.flatMap((event) => readFact(event, 'awaits') ?? []);
  return groups(calls, ({ by }) => by).map(([, own]) => {
    const callees = formatList([...new Set(own.map(({ of }) => of))]);
    return { text: `${conjugate(own, node.name, 'wait')} for ${callees}`, ...WAITING };
  });
}

/** The row already names its node: `holds`, `T1 holds`, `T1 and T2 hold`. */
function conjugate(facts: readonly { readonly by?: string }[], node: string, verb: string): string {
  const parties = [...new Set(facts.map(({ by = node }) => by.replace(`${node}/`, '')))];
  if (parties.length > 1) return `${formatList(parties)} ${verb}`;
  return parties[0] === node ? `${verb}s` : `${parties[0]} ${verb}s`;
}

const OUTCOMES: Readonly<Record<Operation['outcome'], Style>> = {
  ok: { color: 'ok' },
  fail: { color: 'fail' },
  info: { color: 'unknown' },
};
const MAX_CALL_LENGTH = 24;

/** Lists the pending calls, or else the call that ended last. */
export function listCalls({ run: { trace, spans }, lane, node, facts }: NodeSource): StateCell[] {
  const own = spans.operations.filter((call) => call.lane === lane);
  const pending = own.filter(({ ended }) => ended < 0);
  // The cell that says what a call waits for replaces the call.
  if (node.down || facts.some(({ type }) => type === 'awaits' || type === 'wants')) return [];
  const shown = pending.length > 0 ? pending : own.sort((a, b) => a.ended - b.ended).slice(-1);
  return shown.map((call) => {
    const texts = listCallTexts(call, trace, ' …').filter(Boolean);
    const label = texts.find(({ length }) => length <= MAX_CALL_LENGTH) ?? texts.at(-1);
    const text = label?.replaceAll('"', '') ?? call.name;
    if (call.ended < 0) return { text, ...WAITING };
    // Many labels describe a call that is under way: “working on task 3”.
    return { text: `last: ${text}`, ...OUTCOMES[call.outcome] };
  });
}

/** A busy or blocked thread reads no message. */
export function listBusyThreads({ run: { trace, momentAt }, lane }: NodeSource): StateCell[] {
  return momentAt(trace.length - 1)
    .intervals.filter((one) => one.lane === lane && ['busy', 'blocked'].includes(one.kind))
    .map(({ kind, from }) => ({ text: `${trace.event(from).part} is ${kind}`, ...WAITING }));
}

/** Lists the states that the guide names. On a node with threads, each has its thread's name. */
export function listNamedStates({ run: { trace }, node, lane }: NodeSource): StateCell[] {
  const { words, unfolds } = trace.data.guide ?? {};
  const hasThreads = unfolds?.includes(trace.nodes[lane]?.group ?? '');
  return (node.state?.parts ?? []).flatMap(({ name, value }) => {
    const state = typeof value === 'string' && getOwn(words?.states ?? {}, value);
    return state ? { text: hasThreads ? `${name}: ${state}` : state, ...MINOR } : [];
  });
}
