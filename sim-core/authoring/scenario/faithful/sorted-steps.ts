/**
 * The steps of a search with sorted states. Each is a real step from one form of the node's state
 * and of the message (`forms.ts`), without the exact values in its result. It is later repeated
 * with all other forms, which gives the forms of its results, until no new form appears. The cost
 * grows with the states of single nodes, and not with their combinations.
 */
import { dropExact } from '../../../conventions/exact.ts';
import type { Fields } from '../../../base/text/fields.ts';
import { canonical, type Json } from '../../../base/json.ts';
import { parseAddress } from '../../../base/names.ts';
import { isOwnKey } from '../../../conventions/packed.ts';
import { isReordered } from '../../../conventions/plain-order.ts';
import { EXACT_FIELD } from '../../program/fidelity.ts';
import { RESTART, START } from '../../program/program.ts';
import type { Build, StepReply, StepRequest } from '../../program/program.ts';
import { describeReply, listMessages, sortReply } from './describe-reply.ts';
import { Forms, withExact, type FormTable } from './forms.ts';

interface Edge {
  readonly request: StepRequest;
  readonly reply: StepReply;
  readonly contexts: Forms<Fields>;
  /** The exact values of the message, or of the disk at a start. */
  readonly inputs: Forms<Json>;
  /** The numbers of contexts and inputs that have been tried. */
  tried: readonly [number, number];
  expected?: string;
}

const NO_INPUT = new Forms<Json>();
NO_INPUT.add(null);

export class SortedSteps {
  /** The number of repeated steps. */
  calls = 0;
  /** True once a step has changed only an order, on a node that an `everyStep` claim watches. */
  private hidesChange = false;
  private readonly build: Build;
  private readonly table: FormTable;
  private readonly mayCrash: (node: string) => boolean;
  private readonly edges: Edge[] = [];
  private readonly byContext = new Map<Forms<Fields>, Map<string, Edge>>();

  constructor(build: Build, table: FormTable, mayCrash: (node: string) => boolean) {
    this.build = build;
    this.table = table;
    this.mayCrash = mayCrash;
  }

  get count(): number {
    return this.edges.length;
  }

  /** False if a step has started from a state or a message whose forms are unknown. */
  get areAllTried(): boolean {
    return this.edges.every(({ tried: [contexts, inputs] }) => contexts * inputs > 0);
  }

  take(request: StepRequest): StepReply {
    const { node, context, input, tracesLines } = request;
    const isStart = input.type === START || input.type === RESTART;
    const contexts = isStart
      ? this.table.getStart(node, context)
      : this.table.getContexts(node, context);
    const known = this.byContext.get(contexts) ?? new Map<string, Edge>();
    this.byContext.set(contexts, known);
    const key = `${tracesLines}${JSON.stringify(input)}`;
    const edge = known.get(key);
    if (edge) return edge.reply;
    const { from, type } = input;
    const message =
      from !== undefined && this.table.getBodies({ from, to: node, type, payload: input });
    const inputs = message || (isStart ? this.table.getDisks(node, context) : NO_INPUT);
    const [form = context] = contexts.all;
    const exact = this.run(request, form, inputs.all[0] ?? null);
    const isTried = contexts.all.length * inputs.all.length > 0;
    const tried = isTried ? ([1, 1] as const) : ([0, 0] as const);
    const added: Edge = { request, reply: sortReply(exact), contexts, inputs, tried };
    known.set(key, added);
    this.edges.push(added);
    if (isTried) this.addResults(added, form, exact);
    return added.reply;
  }

  /** Repeats the steps with their new forms. Stops early once `calls` has reached the limit. */
  compare(maxCalls: number): 'same' | 'different' | 'unfinished' {
    for (let before = -1; before < this.calls;) {
      before = this.calls;
      for (const edge of this.edges) {
        if (!this.tryNewForms(edge)) return 'different';
        if (this.calls > maxCalls) return 'unfinished';
      }
    }
    return this.hidesChange ? 'different' : 'same';
  }

  /** A sorted search sees no change in such a step, and so tests no claim about it. */
  private isUnseenChange(
    { request: { node, input } }: Edge,
    before: Fields,
    after: Fields,
  ): boolean {
    const { claims } = this.build.declaration;
    const isWatched = claims.some(
      ({ kind, nodes }) => kind === 'everyStep' && nodes.includes(node),
    );
    if (!isWatched || input.type === START || input.type === RESTART) return false;
    const fields = Object.keys(after).filter(isOwnKey);
    const isEqual = fields.every((field) => canonical(before[field]) === canonical(after[field]));
    return isEqual && isReordered(before, after, fields);
  }

  /** Returns false if a form behaves differently. */
  private tryNewForms(edge: Edge): boolean {
    const { request, tried } = edge;
    if (tried[0] === edge.contexts.all.length && tried[1] === edge.inputs.all.length) return true;
    const contexts = [...edge.contexts.all];
    const inputs = [...edge.inputs.all];
    edge.tried = [contexts.length, inputs.length];
    const describe = (reply: StepReply): string =>
      describeReply(request.context, reply, this.mayCrash(request.node));
    edge.expected ??= describe(edge.reply);
    for (const [index, form] of contexts.entries()) {
      for (const exact of inputs.slice(index < tried[0] ? tried[1] : 0)) {
        this.calls++;
        const reply = this.run(request, form, exact);
        if (describe(sortReply(reply)) !== edge.expected) return false;
        this.addResults(edge, form, reply);
      }
    }
    return true;
  }

  private run(request: StepRequest, form: Fields, exact: Json): StepReply {
    const { input } = request;
    if (input.from === undefined)
      return this.build.step({ ...request, context: withExact(form, exact) });
    return this.build.step({ ...request, context: form, input: withExact(input, exact) });
  }

  private addResults(edge: Edge, form: Fields, { changes, effects }: StepReply): void {
    const { node, context } = edge.request;
    if (effects.some(({ type }) => type === 'request' || type === 'exit')) return;
    const after = { ...form, ...changes };
    this.hidesChange ||= this.isUnseenChange(edge, form, after);
    this.table.getContexts(node, { ...context, ...edge.reply.changes }).add(after);
    for (const effect of effects) {
      const image = effect.type === 'persist' ? (effect.params ?? dropExact(after)) : null;
      if (image) this.table.getDisks(node, image).add(image[EXACT_FIELD] ?? null);
      for (const { to = '', type = '', payload = {} } of listMessages(effect)) {
        const message = { from: node, to: parseAddress(to).node, type, payload };
        this.table.getBodies(message).add(payload[EXACT_FIELD] ?? null);
      }
    }
  }
}
