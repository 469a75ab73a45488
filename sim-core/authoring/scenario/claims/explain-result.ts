/**
 * The verdict of a user's claim. Its sentence quotes the fields that the condition read, and its
 * witness is the steps that last changed them.
 */
import { EXACT_FIELD } from '../../../conventions/exact.ts';
import { getFields, getOwn, type Fields } from '../../../base/text/fields.ts';
import { count, formatList } from '../../../base/text/format.ts';
import { canonical, type Json } from '../../../base/json.ts';
import { formatKey } from '../../../conventions/packed.ts';
import { hasPlainOrder, toPlainOrder } from '../../../conventions/plain-order.ts';
import { getDetails, type Problem } from '../../../base/result.ts';
import { unknown, violated, type Judgement } from '../../../checkers/claims/claim.ts';
import { toWitness } from '../../../checkers/claims/stated.ts';
import type { NodeView } from '../../../trace/event.ts';
import { describeScript, getScript } from '../../../trace/words/user-script.ts';
import { formatData } from '../../program/data.ts';
import { readMachine } from '../../program/machine.ts';
import { isTraitor, RUNTIME_FIELD, UNORDERED } from '../../program/program.ts';
import { HISTORY, type Answer, type Subject, type UserClaim } from './ask-claim.ts';
import type { HistoryRecorder } from './history.ts';

/** A node's state from this event on. */
export interface NodeChange {
  readonly event: number;
  readonly view: NodeView;
}

/** The run up to the event at which the claim was evaluated. */
export interface RunSoFar {
  readonly event: number;
  readonly subject: Subject;
  /** By node index. */
  readonly changes: readonly (readonly NodeChange[])[];
  readonly history: HistoryRecorder | null;
}

/** A clause of the sentence, with the event that made it true, or -1. */
interface Detail {
  readonly text: string;
  readonly event: number;
}

const MAX_DETAILS = 8;
const MAX_SCRIPTS = 4;
const MAX_VALUE_LENGTH = 60;

const RESULTS: Readonly<Record<UserClaim['kind'], string>> = {
  always: 'is false',
  atEnd: 'is false when the run ends',
  possible: 'happens',
  everyStep: 'is false',
  forAllPairs: 'is false',
};

export function explainResult(claim: UserClaim, answer: Answer, run: RunSoFar): Judgement {
  const { evaluation } = answer;
  if (evaluation.type !== 'value') {
    const problem: Problem =
      evaluation.type === 'error' ? evaluation : { error: 'It reads a time that is unknown.' };
    const sentence = `The claim “${claim.title}” has an error. ${problem.error}`;
    const judge = claim.kind === 'possible' ? unknown : violated;
    return { ...judge(sentence, [run.event]), ...getDetails(problem), code: 'claim-error' };
  }
  const reads = [
    ...new Map((evaluation.reads ?? []).map((read) => [read.join('.'), read])).values(),
  ];
  const details = [
    ...reads.map(([node, field]) => describeField(claim, run, node, field)),
    ...(evaluation.pair ?? []).map(([node, index], n) =>
      describeMark(run, 'ab'.charAt(n), node, index),
    ),
    ...(evaluation.pair ? [] : describeOthers(claim, answer, run)),
  ];
  const shown = selectDetails(details);
  const texts = [
    ...shown.map(({ text }) => text),
    ...(shown.length < details.length ? ['and more'] : []),
  ];
  const because = texts.length === 0 ? '' : `: ${texts.join(', ')}`;
  const events = [...details.map(({ event }) => event), run.event].filter((event) => event >= 0);
  const nodes = run.changes
    .flatMap((changes) => changes.at(-1)?.view ?? [])
    .filter((node) => !awaitsCommand(claim, node));
  const scripts = claim.kind === 'atEnd' ? describeWaitingScripts(nodes) : '';
  const headline = `“${claim.title}” ${RESULTS[claim.kind]}`;
  const own = evaluation.sentence?.replace(/[.?!]?$/, (end) => end || '.');
  const judgement = violated(own ?? `${headline}${because}.${scripts}`, toWitness(events));
  const listsValues = own === undefined && texts.length > 0 && claim.kind !== 'possible';
  // At the end of a run, the witness has the latest events, which need not be the cause.
  const subjects = claim.kind === 'atEnd' && [
    ...reads.map((read) => read.join('.')),
    ...nodes.filter(hasWaitingScript).map(({ name }) => name),
  ];
  return { ...judgement, ...(listsValues && { headline }), ...(subjects && { subjects }) };
}

/**
 * A condition stops reading once it is decided, so later details explain more, and the last one is
 * always kept. Fields that a step has changed explain more than those with their initial values.
 */
function selectDetails(details: readonly Detail[]): Detail[] {
  const changed = details.filter(({ event }) => event >= 0);
  const ranked = [...new Set([details.at(-1), ...changed.toReversed(), ...details])];
  return details.filter((detail) => ranked.indexOf(detail) < MAX_DETAILS);
}

/**
 * Returns a sentence for each node that still waits, which reveals a deadlock or a misspelt
 * message type. Each sentence starts with a space.
 */
export function describeWaitingScripts(nodes: readonly NodeView[]): string {
  const waiting = nodes
    .filter(hasWaitingScript)
    .map(({ name, fields }) => ` ${name} is still ${describeScript(fields[RUNTIME_FIELD])}.`);
  const rest = waiting.length - MAX_SCRIPTS;
  const others = rest > 1 ? [` ${count(rest, 'other script')} are still waiting.`] : [];
  return [...(rest > 1 ? waiting.slice(0, MAX_SCRIPTS) : waiting), ...others].join('');
}

/** An endless script that takes commands is idle, not stuck, while a round waits to begin. */
function awaitsCommand({ build }: UserClaim, { name, fields }: NodeView): boolean {
  const role = build.declaration.roles.find(({ nodes }) => nodes.includes(name));
  if (!role?.commands || role.script?.rounds !== 'endless') return false;
  const { journal, waiting = null } = getScript(fields[RUNTIME_FIELD] ?? null);
  return Array.isArray(journal) && journal.length === 0 && 'hasCondition' in getFields(waiting);
}

function hasWaitingScript({ status, fields }: NodeView): boolean {
  return status === 'up' && describeScript(fields[RUNTIME_FIELD]) !== '';
}

/** Returns the state value of each child machine, by the name of its actor. */
function describeChildren(children: Fields): Json {
  const all = Object.values(children).map(getFields);
  return Object.fromEntries(all.map(({ actor, value = null }) => [String(actor), value]));
}

function describeField(claim: UserClaim, run: RunSoFar, node: string, field: string): Detail {
  const role = claim.build.declaration.roles.find(({ nodes }) => nodes.includes(node));
  const read = (view: NodeView): Json => {
    if (field === '$up') return view.status !== 'down';
    if (field === '$traitor') return isTraitor(view);
    if (field === '$children' && role?.machine)
      return describeChildren(readMachine(role.machine, view).children);
    const own = getFields(toPlainOrder(view.fields));
    const { value, fields } = role?.machine
      ? readMachine(role.machine, { ...view, fields: own })
      : { value: view.value, fields: { ...role?.state, ...own } };
    return (field === '$value' ? value : getOwn(fields, field)) ?? null;
  };
  const isOfMachine = field === '$value' || field === '$children';
  const name = `${node}.${isOfMachine ? field.slice(1) : formatKey(field)}`;
  const { change } = run.subject;
  if (change) {
    const [before, after] = change.map((view) => formatBriefly(read(view)));
    return {
      text: before === after ? `${name} stays ${after}` : `${name} goes from ${before} to ${after}`,
      event: -1,
    };
  }
  const changes = run.changes[claim.allNodes.indexOf(node)] ?? [];
  const last = changes.at(-1)?.view;
  const value = last ? read(last) : null;
  const text = canonical(value);
  const lastOther = changes.findLastIndex(({ view }) => {
    return !hasSameField(view, last, field) && canonical(read(view)) !== text;
  });
  const event = lastOther < 0 ? -1 : (changes[lastOther + 1]?.event ?? -1);
  if (field === '$up') return { text: `${node} is ${value ? 'up' : 'down'}`, event };
  if (field === '$traitor') return { text: `${node} is ${value ? 'a traitor' : 'loyal'}`, event };
  return { text: `${name} = ${formatBriefly(value)}`, event };
}

/** A quick test for a long run, most of whose steps leave the field alone. */
function hasSameField({ fields }: NodeView, other: NodeView | undefined, field: string): boolean {
  const own = fields[field];
  const theirs = other?.fields[field];
  if (own === undefined || own !== theirs) return false;
  return typeof own !== 'object' || fields[EXACT_FIELD] === other?.fields[EXACT_FIELD];
}

function describeMark({ history }: RunSoFar, name: string, node: string, index: number): Detail {
  const { label = '', data = null } = history?.data.marks[node]?.[index] ?? {};
  const withData = data === null ? '' : ` with ${formatBriefly(data)}`;
  const text = `${name} is ${node}’s “${label}”${withData}`;
  return { text, event: history?.markEvents.get(node)?.[index] ?? -1 };
}

function describeOthers(
  claim: UserClaim,
  { reads, readsMessages }: Answer,
  { subject, history }: RunSoFar,
): Detail[] {
  const details: Detail[] = [];
  if (readsMessages) {
    const types = (subject.system?.listMessages() ?? []).map(({ type }) => type).sort();
    const counts = [...new Set(types)].map(
      (type) => `${types.filter((one) => one === type).length} “${type}”`,
    );
    details.push({ text: `${counts.join(' and ') || 'no message'} in flight`, event: -1 });
  }
  if (history && reads.includes(HISTORY)) {
    const records = describeRecords(history);
    if (records.length > 0) return [...details, ...records, ...describeSilentNodes(claim, history)];
    const { operations, marks } = history.data;
    const sizes = Object.entries({ operation: operations, mark: marks })
      .map(([noun, byNode]) => ({
        noun,
        size: Object.values<readonly unknown[]>(byNode).flat().length,
      }))
      .filter(({ size }) => size > 0)
      .map(({ noun, size }) => count(size, noun));
    const text =
      sizes.length === 0 ? 'the history is empty' : `the history has ${sizes.join(' and ')}`;
    details.push({ text, event: history.lastEvent });
  }
  return details;
}

/** Returns one clause for all nodes that recorded the same, in the order of their last events. */
function describeRecords({ data: { marks }, markEvents }: HistoryRecorder): Detail[] {
  const records = Object.entries(marks).flatMap(([node, list]) =>
    list.flatMap(({ label, data, order }, index) => {
      const text = `“${label}”${data === null ? '' : ` with ${formatBriefly(data)}`}`;
      return order === UNORDERED ? { node, text, event: markEvents.get(node)?.[index] ?? -1 } : [];
    }),
  );
  return [...new Set(records.map(({ text }) => text))]
    .map((text) => {
      const same = records.filter((one) => one.text === text);
      const nodes = formatList([...new Set(same.map(({ node }) => node))].sort());
      return {
        text: `${nodes} recorded ${text}`,
        event: Math.max(...same.map((one) => one.event)),
      };
    })
    .sort((a, b) => a.event - b.event);
}

/** At the end of a run, the culprit is often a node that, unlike its peers, has no record. */
function describeSilentNodes({ kind, build }: UserClaim, history: HistoryRecorder): Detail[] {
  if (kind !== 'atEnd') return [];
  const countMarks = (node: string): number => history.data.marks[node]?.length ?? 0;
  const silent = build.declaration.roles
    .filter(({ nodes }) => nodes.some((node) => countMarks(node) > 0))
    .flatMap(({ nodes }) => nodes.filter((node) => countMarks(node) === 0));
  return silent.length > 0 ? [{ text: `${formatList(silent)} recorded nothing`, event: -1 }] : [];
}

function formatBriefly(value: Json): string {
  // The sentence must not depend on an order of keys that the user did not give.
  const text = formatData(hasPlainOrder(value) ? value : JSON.parse(canonical(value)));
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH - 1)}…` : text;
}
