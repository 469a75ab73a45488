/** Decides which missing fields a function of a machine needs. Its text is analysed only once. */
import { findHelpers, hasDefaultedCall, isQuoted } from './field-reads.ts';
import { listContextReads, listCopiedPaths, readsUntested } from './field-reads.ts';
import { readCode } from './machine-code.ts';
import { mayWrite } from './machine-context.ts';
import type { MachineFunction, MachineSource } from './machine-definition.ts';
import { isPlainObject } from './missing-fields.ts';

/** Lightcone and libraries look for these in any object. */
const PROBED = /^(?:from|type|then|length|[_$].*)$/;

export class NeededFields {
  /** By owner and field. It is null if the text does not tell. */
  private readonly needs = new Map<string, boolean | null>();
  private readonly copied: readonly string[][];
  private helpers: string | undefined;

  /** @param root the name of the object that comes from outside */
  constructor(
    private readonly source: MachineSource,
    readonly code: string,
    private readonly root: 'event' | 'input',
  ) {
    this.copied = code.includes(root) ? listCopiedPaths(code, root) : [];
  }

  /**
   * @param path such as `amount` or `output.id`
   * @param hasStoredNothing true if the function's result has undefined or NaN
   */
  isNeeded(path: string, hasStoredNothing: boolean): boolean {
    const [field = '', owner = this.root] = path.split('.').reverse();
    if (!this.needs.has(path))
      this.needs.set(path, readsUntested(this.code, owner, field) ?? this.askHelpers(owner, field));
    return this.needs.get(path) ?? hasStoredNothing;
  }

  /** Nothing watches a copy, so this reads the fields of each copy from the original. */
  readCopied(object: unknown): void {
    for (const path of this.copied)
      path.reduce((one, key) => (isPlainObject(one) ? Reflect.get(one, key) : null), object);
  }

  /** Judges a field that another function has read. */
  askHelpers(owner: string, field: string): boolean | null {
    const { code, source } = this;
    if (hasDefaultedCall(code, owner)) return null;
    const isLookup = new RegExp(String.raw`\b${owner}(?:\?\.)?\[`).test(code);
    if (source.text === null) return isLookup || PROBED.test(field) ? null : true;
    this.helpers ??= findHelpers(code, source.text);
    const own = readsUntested(this.helpers, owner, field);
    if (own !== null || isLookup || PROBED.test(field)) return own;
    if (isQuoted(code + this.helpers, field)) return true;
    const rest = [code, ...source.functions.flatMap((one) => readCode(one) || [])].reduce(
      (text, one) => text.replace(one, ''),
      source.text,
    );
    return readsUntested(rest, '', field);
  }
}

/** The fields of the context that a function needs, and that no code of its machine sets. */
class NeededContext {
  private readonly needs = new Map<string, boolean>();
  private readonly unset: readonly string[];
  private readonly hasHelper: boolean;

  constructor(
    private readonly source: MachineSource,
    private readonly called: MachineFunction,
    private readonly fields: NeededFields,
  ) {
    for (const [field, isTested] of listContextReads(fields.code))
      this.needs.set(field, !isTested && this.isUnset(field));
    this.unset = [...this.needs.keys()].filter((field) => this.needs.get(field));
    // A guard cannot store the proxy that watches its context.
    this.hasHelper = called.kind === 'guard' && /[(,]\s*context\s*[,)]/.test(fields.code);
  }

  /** False for almost every call, which then needs no proxy. */
  mayLack(context: object): boolean {
    return this.hasHelper || this.unset.some((field) => !(field in context));
  }

  isNeeded(field: string): boolean {
    const { needs, fields, hasHelper } = this;
    const isNeeded =
      needs.get(field) ??
      (hasHelper && this.isUnset(field) && fields.askHelpers('context', field) === true);
    needs.set(field, isNeeded);
    return isNeeded;
  }

  private isUnset(field: string): boolean {
    const { source, called } = this;
    return !source.ignore.includes(`context.${field}`) && !mayWrite(source, called.chart, field);
  }
}

export interface Needs {
  readonly event: NeededFields;
  readonly context: NeededContext;
}

const NEEDS = new WeakMap<MachineFunction, Needs>();

/** Returns null if the function's missing fields do not matter. */
export function getNeeds(source: MachineSource, called: MachineFunction): Needs | null {
  if (source.hasOldRules || called.kind === 'unused input' || called.kind === 'params') return null;
  const known = NEEDS.get(called);
  if (known) return known;
  const event = new NeededFields(source, readCode(called), 'event');
  const needs = { event, context: new NeededContext(source, called, event) };
  NEEDS.set(called, needs);
  return needs;
}
