/** The claims of a search with sorted states. All forms of what a claim read must agree. */
import { getFields, type Fields } from '../../../base/text/fields.ts';
import { canonical } from '../../../base/json.ts';
import type { Micros } from '../../../base/time.ts';
import type { MessageView, NodeView } from '../../../kernel/events/system-view.ts';
import { EXACT_FIELD, HELD, KEYS } from '../../program/fidelity.ts';
import type { Build, ClaimSource, Evaluation, HistoryData } from '../../program/program.ts';
import { withExact, type FormTable } from './forms.ts';

/** What a claim has read. For an `everyStep` claim, `nodes` is a node before and after a step. */
interface Reading {
  nodes: NodeView[];
  messages: readonly MessageView[] | null;
  history: HistoryData | null;
  time: Micros | null;
}

interface ClaimRecord extends Reading {
  readonly claim: number;
  result: string | boolean;
  /** The number of combinations of forms that have been tried. */
  tried: number;
}

export class SortedClaims {
  /** The number of repeated evaluations. */
  calls = 0;
  private readonly build: Build;
  private readonly table: FormTable;
  private readonly records: ClaimRecord[] = [];

  constructor(build: Build, table: FormTable) {
    this.build = build;
    this.table = table;
  }

  get count(): number {
    return this.records.length;
  }

  /** Evaluates the claim for the first form of all that it reads. */
  evaluate(claim: number, source: ClaimSource, explains: boolean): Evaluation {
    const record: ClaimRecord = {
      claim,
      nodes: [],
      messages: null,
      history: null,
      time: null,
      result: '',
      tried: 1,
    };
    const toFirst = (view: NodeView): NodeView => {
      const [fields] = this.table.listViews(view);
      if (!fields) record.tried = 0;
      return fields ? { ...view, fields } : view;
    };
    const recorder: ClaimSource = {
      getNode(name) {
        const view = source.getNode(name);
        if (!record.nodes.includes(view)) record.nodes.push(view);
        return toFirst(view);
      },
      listMessages: () => {
        record.messages = source.listMessages();
        return record.messages.map((message) => {
          const [form] = this.listMessageForms(message);
          if (!form) record.tried = 0;
          return form ?? message;
        });
      },
      getHistory: () => (record.history = source.getHistory()),
      getTime: () => (record.time = source.getTime()),
      getChange() {
        const [before, after] = source.getChange();
        record.nodes = [before, after];
        return [toFirst(before), toFirst(after)];
      },
    };
    const evaluation = this.build.evaluate(claim, recorder, explains);
    record.result = describeEvaluation(evaluation);
    if (!explains && (record.nodes.length > 0 || record.messages)) this.records.push(record);
    return evaluation;
  }

  /** Repeats the claims with their new forms. Stops early once `calls` has reached the limit. */
  compare(maxCalls: number): 'same' | 'different' | 'unfinished' {
    for (const record of this.records) {
      const views = record.nodes.map((view) => this.table.listViews(view));
      const bodies = (record.messages ?? []).map((message) => this.listMessageForms(message));
      const count = [...views, ...bodies].reduce((product, { length }) => product * length, 1);
      if (count === 0) return 'unfinished';
      if (count === record.tried) continue;
      const reads = this.listReads(record, views);
      const distinct = record.nodes.map((view, at) => listDistinct(view, views[at] ?? [], reads));
      const isKnown =
        record.tried > 0 && [...distinct, ...bodies].every(({ length }) => length === 1);
      for (const nodes of isKnown ? [] : combine(distinct)) {
        for (const messages of combine(bodies)) {
          if (++this.calls > maxCalls) return 'unfinished';
          const reading = { ...record, nodes, messages: record.messages && messages };
          if (!this.isSame(record, reading, reads)) return 'different';
        }
      }
      record.tried = count;
    }
    return 'same';
  }

  private listMessageForms(message: MessageView): MessageView[] {
    const forms = this.table.getBodies(message).all;
    return forms.map((exact) => ({ ...message, payload: withExact(message.payload, exact) }));
  }

  /** Returns the fields that the claim reads in the first forms, or null if they are not known. */
  private listReads(record: ClaimRecord, views: readonly (readonly Fields[])[]): Reads {
    this.calls++;
    const nodes = record.nodes.map((view, at) => ({ ...view, fields: views[at]?.[0] ?? {} }));
    const messages =
      record.messages?.flatMap((one) => this.listMessageForms(one).slice(0, 1)) ?? null;
    const source = toSource({ ...record, nodes, messages }, () => {});
    return toReads(this.build.evaluate(record.claim, source, true));
  }

  /** With another form, the claim must not read more, because only its reads were varied. */
  private isSame({ claim, result }: ClaimRecord, reading: Reading, reads: Reads): boolean {
    let readsMore = false;
    const source = toSource(reading, () => (readsMore = true));
    const found = this.build.evaluate(claim, source, reads !== null);
    readsMore ||= reads !== null && [...(toReads(found) ?? [])].some((one) => !reads.has(one));
    return !readsMore && describeEvaluation(found) === result;
  }
}

/** Fields as `node field`. */
type Reads = ReadonlySet<string> | null;

function toReads(evaluation: Evaluation): Reads {
  const reads = evaluation.type === 'value' ? evaluation.reads : undefined;
  return reads ? new Set(reads.map((read) => read.join(' '))) : null;
}

/** Returns the forms of a node that differ in the fields that a claim reads. */
function listDistinct(view: NodeView, forms: readonly Fields[], reads: Reads): NodeView[] {
  const isRead = ([field]: [string, unknown]): boolean =>
    field !== HELD && (field === KEYS || (reads?.has(`${view.name} ${field}`) ?? true));
  const describe = (form: Fields): string =>
    canonical(
      view.status === 'up'
        ? Object.entries(getFields(form[EXACT_FIELD] ?? null)).filter(isRead)
        : form,
    );
  const distinct = new Map<string, NodeView>();
  for (const fields of forms) {
    const text = describe(fields);
    if (!distinct.has(text)) distinct.set(text, { ...view, fields });
  }
  return [...distinct.values()];
}

/** @param onUnread called if the claim reads something that the reading lacks */
function toSource(reading: Reading, onUnread: () => void): ClaimSource {
  const { nodes, messages, history, time } = reading;
  const orElse = <Value>(value: Value | null | undefined, other: Value): Value => {
    if (!value) onUnread();
    return value ?? other;
  };
  const toBlank = (name: string): NodeView => ({ name, status: 'down', value: null, fields: {} });
  return {
    getNode: (name) =>
      orElse(
        nodes.find((view) => view.name === name),
        toBlank(name),
      ),
    listMessages: () => orElse(messages, []),
    getHistory: () => orElse(history, { operations: {}, marks: {} }),
    getTime: () => time,
    getChange: () => [orElse(nodes[0], toBlank('')), orElse(nodes[1], toBlank(''))],
  };
}

function describeEvaluation(evaluation: Evaluation): string | boolean {
  return evaluation.type === 'value' ? evaluation.value : evaluation.type;
}

/** Yields every list that has one item from each of these. */
function* combine<Item>([first, ...others]: readonly (readonly Item[])[]): Generator<Item[]> {
  if (!first) return yield [];
  for (const rest of combine(others)) for (const item of first) yield [item, ...rest];
}
