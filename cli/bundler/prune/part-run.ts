/** What one part may do as its file loads. The analysis skips the code that it cannot call. */
import type { AnyNode } from 'acorn';
import { ANY, EXISTS, isIdle, WHOLE, type Demand } from './demand/demand.ts';
import { Usage } from './demand/usage.ts';

/** The language calls these methods without naming them. */
const IMPLICIT_METHODS = /^(?:toString|valueOf|toJSON|next|return|then|\*)$/;

const REFLECTIVE_KEYS = /^(?:constructor|getPrototypeOf|__proto__|prototype|call|apply)$/;

export class PartRun extends Usage {
  readonly #parts = new Set<AnyNode>();
  readonly #keys = new Set<string>();
  /** The methods that the code has not named so far, with their keys. */
  readonly #methods = new Map<AnyNode, string>();
  /** The functions that the code has only passed on so far. */
  readonly #callbacks = new Set<AnyNode>();
  /** The values of other parts, which matter only for the functions and objects that they hold. */
  readonly #values = new Set<AnyNode>();

  /** Runs a further part. Returns false if that takes the steps beyond the limit. */
  add(part: AnyNode, maxSteps: number): boolean {
    this.#parts.add(part);
    super.runPart(part);
    // A spread calls every getter.
    if (part.type === 'SpreadElement') this.need(part.argument, WHOLE);
    while (this.finish(maxSteps)) if (!this.#resume()) return true;
    return false;
  }

  isOwn(node: AnyNode): boolean {
    const { getPlace } = this.project;
    const { part } = getPlace(node);
    return this.#parts.has(part) || (part.type !== 'Program' && this.isOwn(getPlace(part).parent));
  }

  /** Goes on with the code that has become reachable. Returns false if there is none. */
  #resume(): boolean {
    const { hasUnknownCalls, changes, calledPackages } = this.footprint;
    const callsAny = this.#keys.has(ANY) || calledPackages.size > 0;
    const methods = [...this.#methods].filter(([, key]) => callsAny || this.#keys.has(key));
    const nodes = [
      ...(hasUnknownCalls ? this.#callbacks : []),
      ...(hasUnknownCalls || changes !== 'none' ? this.#values : []),
    ];
    for (const [method] of methods) {
      this.#methods.delete(method);
      this.need(method, WHOLE);
    }
    for (const node of nodes) {
      this.#callbacks.delete(node);
      this.#values.delete(node);
      super.evaluate(node, EXISTS);
    }
    return methods.length + nodes.length > 0;
  }

  protected override runPart(): void {}

  protected override evaluate(node: AnyNode, demand: Demand): void {
    if ('params' in node) {
      if (demand.mode === 'call' || demand.mode === 'new') super.evaluate(node, demand);
      else if (demand.mode === 'whole') this.#callbacks.add(node);
    } else if (!this.project.getPlace(node).isOuter || this.isOwn(node)) {
      super.evaluate(node, demand);
    } else if (!isIdle(demand) || node.type === 'VariableDeclarator') this.#values.add(node);
  }

  protected override needMethod(method: AnyNode, key: string): void {
    this.footprint.hasCallbacks = true;
    if (IMPLICIT_METHODS.test(key)) this.need(method, WHOLE);
    else this.#methods.set(method, key);
  }

  protected override readKey(key: string): void {
    this.#keys.add(key);
    if (REFLECTIVE_KEYS.test(key)) this.footprint.isReflective = true;
    if (this.project.hasAccessor(key)) this.footprint.hasUnknownCalls = true;
  }
}
