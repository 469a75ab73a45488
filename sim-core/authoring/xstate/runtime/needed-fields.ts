/** Decides which missing fields a function of a machine needs. Its text is analysed only once. */
import { addsField } from './added-fields.ts';
import { COPY, listCopiedFields } from './copy-reads.ts';
import { escapeName, hasDefaultedCall, isQuoted, listContextReads } from './field-reads.ts';
import { isReadPassively, isTestedByCallee, listInnerFields } from './field-reads.ts';
import { listInnerReads, listTestedHolders, omitFallbacks, passesOn } from './field-reads.ts';
import { mayReadFrom, readsAnyUntested, readsUntested } from './field-reads.ts';
import { readCode } from './code.ts';
import { mayWrite } from './context.ts';
import type { MachineFunction, MachineSource } from './definition.ts';
import { listHelpers, toPlainCode } from './plain-code.ts';

/** Lightcone and libraries look for these in any object. */
const PROBED = /^(?:from|type|then|length|[_$].*)$/;

const ROOTS = ['context', 'event', 'input'];

const NO_HELPER = '(?:if|for|while|switch|return|function|String|Number|Boolean)';

/** The call of a helper, with an argument. A test runner may have renamed an imported one. */
const CALL = new RegExp(
  String.raw`(?:(?<![\w$.])|_import_\w*\.|\(0,[\w$]+\.)(?!${NO_HELPER}\()[\w$]+\)?\([^)]`,
);

interface ObjectReads {
  /** The fields that the code needs, if it reads them from the object. */
  readonly fields: readonly string[];
  readonly isPassedOn: boolean;
}

export class NeededFields {
  /** By owner and field. It is null if the text does not tell. */
  private readonly needs = new Map<string, boolean | null>();
  private readonly needsInside = new Map<string, boolean | null>();
  private readonly reads = new Map<string, ObjectReads>();
  readonly code: string;
  readonly helpers: string;
  /** The code with its helpers. */
  readonly whole: string;
  /** The fields that it reads untested from other objects than the context and the event. */
  readonly inner: readonly string[];
  /** Those of them that its helpers read. */
  readonly ofHelpers: readonly string[];
  /** The fields that it may read from a copy. */
  readonly ofCopies: readonly string[];
  /** By field, whether the code tests it. */
  readonly contextReads: ReadonlyMap<string, boolean>;
  /** The untested ones. */
  readonly ofContext: readonly string[];
  readonly makesCopy: boolean;
  readonly hasUnknownHelper: boolean;

  /** @param root the name of the object that comes from outside */
  constructor(
    private readonly source: MachineSource,
    text: string,
    private readonly root: 'event' | 'input',
  ) {
    const code = (this.code = toPlainCode(text));
    this.helpers = listHelpers(source, code).join(';');
    const whole = (this.whole = `${code};${this.helpers}`);
    this.inner = listInnerFields(whole);
    this.ofHelpers = this.inner.filter((field) => readsUntested(this.helpers, '', field));
    this.contextReads = listContextReads(whole);
    this.ofContext = [...this.contextReads].flatMap(([field, isTested]) => (isTested ? [] : field));
    this.makesCopy = COPY.test(whole);
    this.ofCopies = listCopiedFields(whole, this.helpers, this.inner).filter(this.canTrap);
    this.hasUnknownHelper = !source.isTextComplete && CALL.test(code);
  }

  /** False for most objects inside an event or a context, which then need no proxy. */
  mayMiss(object: object): boolean {
    return this.makesCopy || this.hasUnknownHelper || this.inner.some((one) => !(one in object));
  }

  /**
   * @param path such as `amount` or `output.id`
   * @param hasStoredNothing true if the function's result has undefined or NaN
   */
  isNeeded(path: string, hasStoredNothing: boolean): boolean {
    const [field = '', owner = this.root] = path.split('.').reverse();
    const { needs, code, helpers } = this;
    if (!needs.has(path)) {
      const own = !isTestedByCallee(code, helpers, field) && readsUntested(code, owner, field);
      needs.set(path, own ?? this.askHelpers(owner, field));
    }
    return this.needs.get(path) ?? hasStoredNothing;
  }

  /**
   * Judges a field of an inner object or of a copy. That may be a dictionary, so a text must name
   * the field.
   * @param isData true for a key that a helper with an unknown text may have looked up
   */
  isNeededInside(path: string, isData: (key: string) => boolean): boolean {
    if (!this.needsInside.has(path)) this.needsInside.set(path, this.readsInside(path));
    return this.needsInside.get(path) ?? !isData(splitPath(path).field);
  }

  /** Tells what the text may do with the object at this path. */
  findReads(path: string): ObjectReads {
    const known = this.reads.get(path);
    if (known) return known;
    const { whole } = this;
    const name = getLastName(path);
    const isPassedOn = passesOn(whole, name);
    const mayRead = (field: string): boolean =>
      mayReadFrom(whole, field, isPassedOn ? path : null, name);
    const isNeeded = (field: string): boolean =>
      !this.source.ignore.includes(`${path}.${field}`) &&
      this.isNeededInside(`${path}.${field}`, () => true);
    const fields = this.inner.filter((one) => this.canTrap(one) && mayRead(one) && isNeeded(one));
    this.reads.set(path, { fields, isPassedOn });
    return { fields, isPassedOn };
  }

  /** `'amount' in object` would find the accessor for that field, as a proxy would find `set`. */
  private readonly canTrap = (field: string): boolean =>
    !isQuoted(this.whole, field) && !/^(?:get|set|has|writable|enumerable|apply)$/.test(field);

  private readsInside(path: string): boolean | null {
    const { chain, field } = splitPath(path);
    const holder = chain.slice(chain.lastIndexOf('.') + 1);
    const { code, whole } = this;
    const name = escapeName(field);
    const owner = escapeName(holder);
    const has = (pattern: string): boolean => new RegExp(pattern).test(whole);
    if (isTestedByCallee(whole, this.helpers, field)) return false;
    if (has(String.raw`\b${owner}(?:\??\.|\[['"])${name}(?![\w$])`))
      return readsUntested(whole, holder, field, chain) === true;
    const isTested = listTestedHolders(whole, field, chain).some((one) => !ROOTS.includes(one));
    const isLookup = has(String.raw`\b${owner}(?:\?\.)?\[`);
    if (isTested || isLookup) return false;
    if (readsUntested(code, holder, field) === null && hasDefaultedCall(code, holder)) return false;
    if (this.inner.includes(field)) return true;
    return this.hasUnknownHelper && !PROBED.test(field) ? null : false;
  }

  /** Judges a field that another function has read. */
  askHelpers(owner: string, field: string): boolean | null {
    const { code, source } = this;
    if (hasDefaultedCall(code, owner)) return null;
    const isLookup = new RegExp(String.raw`\b${owner}(?:\?\.)?\[`).test(code);
    const own = readsUntested(this.helpers, owner, field);
    if (own !== null || isLookup || PROBED.test(field)) return own;
    if (!source.isTextComplete || isQuoted(code + this.helpers, field)) return true;
    return readsUntested(getRest(source).replace(code, ''), '', field);
  }
}

const RESTS = new WeakMap<object, { readonly count: number; readonly code: string }>();

/** Returns the protocol's code without the machine's functions, which may still grow in number. */
function getRest({ functions, text }: MachineSource): string {
  const known = RESTS.get(functions);
  if (known?.count === functions.length) return known.code;
  const own = [...new Set(functions.map(readCode))];
  const code = toPlainCode(own.reduce((rest, one) => (one ? rest.replace(one, '0') : rest), text));
  RESTS.set(functions, { count: functions.length, code });
  return code;
}

/** The fields of the context that a function needs, and that no code of its machine sets. */
class NeededContext {
  private readonly needs = new Map<string, boolean>();
  private readonly hasHelper: boolean;

  constructor(
    private readonly source: MachineSource,
    private readonly called: MachineFunction,
    private readonly fields: NeededFields,
  ) {
    this.hasHelper = /[(,]context[,)]/.test(fields.code);
  }

  /** Judges the fields that are missing in ordinary calls, as those of other objects are. */
  prepare(): void {
    if (this.hasHelper) for (const field of this.fields.ofHelpers) this.isNeeded(field);
  }

  /** False for almost every call, which then needs no proxy. */
  mayLack(context: object): boolean {
    const { hasHelper, fields } = this;
    const isLacking = (field: string): boolean => !(field in context) && this.isNeeded(field);
    if (hasHelper && (fields.hasUnknownHelper || fields.ofHelpers.some(isLacking))) return true;
    return (hasHelper && /['"]/.test(fields.code)) || fields.ofContext.some(isLacking);
  }

  isNeeded(field: string): boolean {
    const { needs, fields, hasHelper } = this;
    const isRead = (): boolean =>
      fields.contextReads.has(field)
        ? fields.ofContext.includes(field)
        : hasHelper && fields.askHelpers('context', field) === true;
    const isNeeded = needs.get(field) ?? (isRead() && this.isUnset(field));
    needs.set(field, isNeeded);
    return isNeeded;
  }

  private isUnset(field: string): boolean {
    const { source, called } = this;
    return !source.ignore.includes(`context.${field}`) && !mayWrite(source, called.chart, field);
  }
}

/** What all the functions of a role's machine read from the objects that it stores. */
export class MachineNeeds {
  private readonly words: ReadonlySet<string>;
  private readonly wanted: ReadonlySet<string>;
  private readonly hasUnknownHelper: boolean;
  private readonly answers = new Map<string, boolean>();
  readonly readsInside: boolean;

  /** The plain code of each function and of each helper. */
  readonly codes: readonly string[];

  constructor(private readonly source: MachineSource) {
    const own = [...new Set(source.functions.map(readCode))].map(toPlainCode);
    this.codes = [...own, ...listHelpers(source, own.join(';'))];
    const whole = this.codes.join(';');
    this.words = new Set(whole.match(/[\w$]+/g));
    this.wanted = new Set(listInnerReads(whole).map(({ field }) => field));
    this.hasUnknownHelper = !source.isTextComplete && CALL.test(whole);
    this.readsInside = this.hasUnknownHelper || this.wanted.size > 0;
  }

  readonly isNamed = (key: string): boolean => this.words.has(key);

  /** Returns null if the object has every field that the machine may need. */
  toMark(object: object, path: string): string | null {
    const keys = Object.keys(object);
    const present = keys.filter((key) => this.wanted.has(key)).sort();
    const isComplete = present.length === this.wanted.size && !this.hasUnknownHelper;
    return isComplete ? null : `${path}{${present.join()}}${keys.length}`;
  }

  /** True if the reader only keeps an old value, and no function needs a field of that name. */
  isOnlyKept(reader: NeededFields, path: string): boolean {
    const { field } = splitPath(path);
    const isNeeded = (code: string): boolean =>
      code.includes(field) && readsAnyUntested(omitFallbacks(code, field), field);
    const isKept = (): boolean =>
      omitFallbacks(reader.code, field) !== reader.code && !this.codes.some(isNeeded);
    return this.remember(`kept ${field} ${reader.code}`, isKept);
  }

  /** True if the machine itself adds the field to this object, and the reader can do without. */
  isAddedLater(reader: NeededFields, path: string): boolean {
    const { chain, field } = splitPath(path);
    const { source } = this;
    const holder = chain.startsWith('context.') ? getLastName(chain) : null;
    const adds = (one: MachineFunction): boolean =>
      addsField(getNeeds(source, one).event.whole, holder, field);
    const isAdded = (): boolean =>
      isReadPassively(reader.whole, field, chain) && source.functions.some(adds);
    return this.remember(`added ${path} ${reader.code}`, isAdded);
  }

  private remember(key: string, decide: () => boolean): boolean {
    if (!this.answers.has(key)) this.answers.set(key, decide());
    return this.answers.get(key) === true;
  }
}

function splitPath(path: string): { chain: string; field: string } {
  const dot = path.lastIndexOf('.');
  return { chain: path.slice(0, dot), field: path.slice(dot + 1) };
}

/** Returns `items` for `context.items[]`. */
function getLastName(path: string): string {
  return splitPath(path).field.replaceAll('[]', '');
}

export interface Needs {
  readonly event: NeededFields;
  readonly context: NeededContext;
}

const NEEDS = new WeakMap<MachineFunction, Needs>();

/** Many functions of a machine have the same text. */
const BY_TEXT = new WeakMap<object, Map<string, NeededFields>>();

export function getNeeds(source: MachineSource, called: MachineFunction): Needs {
  const known = NEEDS.get(called);
  if (known) return known;
  const byText = BY_TEXT.get(source.functions) ?? new Map<string, NeededFields>();
  const text = readCode(called);
  const event = byText.get(text) ?? new NeededFields(source, text, 'event');
  BY_TEXT.set(source.functions, byText.set(text, event));
  const needs = { event, context: new NeededContext(source, called, event) };
  NEEDS.set(called, needs);
  return needs;
}

/** False if the function's missing fields do not matter. */
export function isChecked({ hasOldRules }: MachineSource, { kind }: MachineFunction): boolean {
  return !hasOldRules && kind !== 'unused input' && kind !== 'params';
}

const MACHINE_NEEDS = new WeakMap<object, MachineNeeds>();

/** Call this only after the machine has been described. */
export function getMachineNeeds(source: MachineSource): MachineNeeds {
  const { functions } = source;
  const known = MACHINE_NEEDS.get(functions);
  if (known) return known;
  const needs = new MachineNeeds(source);
  MACHINE_NEEDS.set(functions, needs);
  return needs;
}
