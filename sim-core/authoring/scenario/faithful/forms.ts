/**
 * The forms of sorted values. A sorted state of a node, or a sorted message, stands for several
 * exact *forms*, such as the orders of a set.
 */
import type { Fields } from '../../../base/text/fields.ts';
import { canonical, type Json } from '../../../base/json.ts';
import type { MessageView, NodeView } from '../../../kernel/events/system-view.ts';
import type { Declaration } from '../../program/declaration.ts';
import { EXACT_FIELD } from '../../program/fidelity.ts';
import { toBody } from '../../program/payload.ts';

/** Distinct values, in the order of their discovery. */
export class Forms<Form extends Json> {
  readonly all: Form[] = [];
  readonly texts = new Set<string>();

  add(form: Form): void {
    const { size } = this.texts;
    if (this.texts.add(canonical(form)).size > size) this.all.push(form);
  }
}

type Addressed = Omit<MessageView, 'payload'> & { payload: Parameters<typeof toBody>[0] };

/** Matches the number of a call, in its id or in the count of a node's calls. */
const CALL_NUMBER = /(?<=#|"calls":)\d+/g;

export class FormTable {
  private readonly declaration: Declaration;
  private readonly contexts = new Map<string, Forms<Fields>>();
  /** The exact values of bodies and disks. Null stands for none. */
  private readonly inputs = new Map<string, Forms<Json>>();
  private readonly byContext = new WeakMap<Fields, Map<string, Forms<Fields>>>();

  constructor(declaration: Declaration) {
    this.declaration = declaration;
  }

  getContexts(node: string, context: Fields): Forms<Fields> {
    const byNode = this.byContext.get(context) ?? new Map<string, Forms<Fields>>();
    const forms = byNode.get(node) ?? getForms(this.contexts, `${node} ${canonical(context)}`);
    this.byContext.set(context, byNode.set(node, forms));
    return forms;
  }

  /** A context before a start has one form, because only its disk has exact values. */
  getStart(node: string, context: Fields): Forms<Fields> {
    const forms = getForms(this.contexts, `${node} starts ${canonical(context)}`);
    forms.add(context);
    return forms;
  }

  getBodies({ from, to, type, payload }: Addressed): Forms<Json> {
    return getForms(this.inputs, canonical([from, to, type, toBody(payload)]));
  }

  /** A disk that has the initial values may have had no write. */
  getDisks(node: string, fields: Fields): Forms<Json> {
    const role = this.declaration.roles.find(({ nodes }) => nodes.includes(node));
    const values = role?.durable.map((field) => (field in fields ? fields : role.state)[field]);
    const forms = getForms(this.inputs, canonical([node, values]));
    const isInitial = canonical(values) === canonical(role?.durable.map((one) => role.state[one]));
    if (isInitial) forms.add(null);
    return forms;
  }

  /** Returns the forms of a node's fields, as a claim reads them. */
  listViews({ name, fields, status }: NodeView): readonly Fields[] {
    if (status === 'up') return this.getContexts(name, fields).all;
    return this.getDisks(name, fields).all.map((disk) => withExact(fields, disk));
  }

  /**
   * A search merges states that differ only in their call ids, and then takes no step from one of
   * them. Returns false if that one may have a form that the other lacks.
   */
  ignoresCallIds(): boolean {
    const groups = new Map<string, string>();
    for (const [key, { texts }] of [...this.contexts, ...this.inputs]) {
      const group = key.replace(CALL_NUMBER, '');
      if (group === key) continue;
      const forms = [...texts].map((text) => text.replace(CALL_NUMBER, '')).sort();
      const text = forms.join();
      if ((groups.get(group) ?? text) !== text) return false;
      groups.set(group, text);
    }
    return true;
  }
}

export function withExact<Data extends object>(data: Data, exact: Json): Data {
  return exact === null ? data : { ...data, [EXACT_FIELD]: exact };
}

function getForms<Form extends Json>(table: Map<string, Forms<Form>>, key: string): Forms<Form> {
  const forms = table.get(key) ?? new Forms<Form>();
  table.set(key, forms);
  return forms;
}
