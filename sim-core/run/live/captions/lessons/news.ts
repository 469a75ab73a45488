/** News: the events of a lesson that may get a generated caption, and how much each matters. */
import { getFields } from '../../../../base/text/fields.ts';
import { isInTransit, type TraceEvent } from '../../../../trace/event.ts';
import { isFaultEvent } from '../../../../trace/faults/event-kinds.ts';
import { describeEvent, describeFate } from '../../../story/event-sentences.ts';
import type { Call, Draft } from '../narrator.ts';
import { nameNode } from '../node-words.ts';
import { tellResult } from '../tell-calls.ts';
import { explainEvent, findTrigger, quoteMessage, tellSend } from '../tell-nodes.ts';
import type { Telling } from '../telling.ts';

/** A detail only fills a silence. Key news is always told. */
export const WEIGHTS = { none: -1, detail: 0, step: 1, outcome: 2, key: 3 } as const;

const STEP_FACTS: readonly string[] = ['dropped', 'truncated', 'installed', 'observed'];
const DETAIL_FACTS: readonly string[] = ['committed', 'executed', 'recalled'];

export interface News {
  readonly event: TraceEvent;
  readonly weight: number;
  /** News of one series are repeats, such as one client's reads of one key. */
  readonly series: string;
  /** Wording is slow, and most news is never told. */
  readonly word: () => Draft | null;
}

export function toNews(event: TraceEvent, generic: Draft | null, telling: Telling): News {
  const { kind, node, type, why } = event;
  const call = telling.scene.findCall(event);
  const explain = (draft: Draft | null): Draft | null =>
    draft && { ...draft, reason: draft.reason || explainEvent(event, telling) };
  const word = () => explain(generic ?? tellPlainly(event, telling));
  const news = { event, weight: WEIGHTS.detail, series: `${kind} ${node} ${type}`, word };
  if (isFaultEvent(kind)) {
    const weight = kind === 'weather' ? WEIGHTS.step : WEIGHTS.key;
    return { ...news, weight, word: () => generic && tellScriptedFault(event, generic, telling) };
  }
  if (isInTransit(kind))
    return { ...news, ...weighFate(event), word: () => tellFate(event, telling) };
  if (kind === 'end' && call) {
    const series = `${news.series} ${event.part} ${call.key} ${why}`;
    const isRace = call.command !== null || why === 'fail';
    const tell = (): Draft => {
      // A call may send one type of message to several nodes in turn, which is no retry.
      const simple = { ...call, attempts: 1, rival: isRace ? call.rival : null };
      const { race, ...draft } = tellResult(event, simple, telling);
      return { ...draft, call, ...(race && call.command && { race }) };
    };
    return { event, series, weight: weighResult(event, call, telling), word: tell };
  }
  if (kind === 'send') {
    if (generic && findTrigger(event, telling.scene)?.kind === 'timerFired')
      return { ...news, weight: WEIGHTS.step, word: () => explain({ ...generic, reason: '' }) };
    const series = nameSendSeries(event, telling);
    return { ...news, series, word: () => explain(tellSend(event, telling)) };
  }
  if (kind === 'begin') return { ...news, word: () => explain(generic) };
  if (kind === 'note') return { ...news, weight: WEIGHTS.step, word: () => explain(generic) };
  return kind === 'fact'
    ? { ...news, ...weighFact(event, generic, telling) }
    : { ...news, weight: WEIGHTS.none };
}

/** Messages are alike if they have the same type and the same type of cause. */
export function nameSendSeries(send: TraceEvent, { scene }: Telling): string {
  return `sends ${send.type} ${findTrigger(send, scene)?.type}`;
}

function weighResult({ why, at }: TraceEvent, call: Call, { guide }: Telling): number {
  if (call.command) return WEIGHTS.key;
  if (why !== 'ok') return WEIGHTS.outcome;
  const isRoutine = at === call.begin.at || guide.steps?.routine?.includes(call.name);
  return isRoutine ? WEIGHTS.step : WEIGHTS.outcome;
}

function weighFact(
  { type, data }: TraceEvent,
  generic: Draft | null,
  { guide }: Telling,
): Pick<News, 'weight' | 'series'> {
  const { label, about, text, key, shape } = getFields(data);
  const series = [type, label, about, text, key].join();
  if (type === 'leads') return { series, weight: WEIGHTS.key };
  if (generic?.kind === 'result' || shape === 'flag') return { series, weight: WEIGHTS.outcome };
  // Threads have little but their locks to report.
  const isLock = type === 'holds' && guide.unfolds !== undefined;
  if (generic || isLock || STEP_FACTS.includes(type)) return { series, weight: WEIGHTS.step };
  return { series: type, weight: DETAIL_FACTS.includes(type) ? WEIGHTS.detail : WEIGHTS.none };
}

/** A fault that was told explains the losses that it causes. */
function weighFate({ kind, why }: TraceEvent): Pick<News, 'weight' | 'series'> {
  const series = `${kind} ${why}`;
  if (why === 'you') return { series, weight: WEIGHTS.key };
  const isOwnFault = kind !== 'delay' && ['', 'loss', 'reset', 'full'].includes(why);
  return { series, weight: isOwnFault ? WEIGHTS.outcome : WEIGHTS.detail };
}

function tellFate(event: TraceEvent, telling: Telling): Draft {
  const { kind, why, index, node, peer } = event;
  const name = quoteMessage(index, telling);
  const sender = name.startsWith(`“${peer}’s `) ? '' : `${nameNode(peer)}’s `;
  const message = `${sender}${name} to ${nameNode(node)}`;
  if (why !== 'you') {
    const reason = why === 'loss' ? 'The network dropped it.' : '';
    return { kind: 'progress', text: `${message} ${describeFate(event)}.`, reason };
  }
  const text = `Your edit ${kind === 'lose' ? 'drop' : kind}s ${message}.`;
  return { kind: 'result', text, reason: '', mark: { event: index, label: 'your edit' } };
}

function tellScriptedFault(event: TraceEvent, generic: Draft, { scene }: Telling): Draft | null {
  const later = scene.listAfter(event);
  const isOtherEnd = ({ kind, node, peer }: TraceEvent) =>
    kind === 'linkDown' && node === event.peer && peer === event.node;
  if (event.kind === 'linkDown' && later.some(isOtherEnd)) return null;
  // A script changes the sides of a partition by healing it and starting another.
  const isReplaced = event.kind === 'heal' && later.some(({ kind }) => kind === 'partition');
  if (!isReplaced) return generic;
  return {
    kind: 'progress',
    text: 'The partition changes.',
    reason: 'The earlier cuts have ended.',
  };
}

/** Uses the sentence that a story would have. */
function tellPlainly({ index, kind, node, data }: TraceEvent, telling: Telling): Draft | null {
  const sentence = kind !== 'start' && describeEvent(telling.openTrace(), index)?.sentence;
  if (!sentence) return null;
  // A watcher has an id such as `A.1`, and a job has no lane of its own.
  const named = sentence.replace(/^(\S+)\.\d+ /, '$1’s watch ').replace(/^\w+/, nameNode);
  const isJob =
    kind === 'fact' && (getFields(data)['by'] ?? node) !== node && !telling.guide.unfolds;
  const text = isJob ? `At ${nameNode(node)}, ${named}.` : `${named}.`;
  return { kind: 'progress', text, reason: '' };
}
