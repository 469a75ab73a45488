/**
 * How the text of a machine's code reads a field. Types are erased, so only a test or a default
 * tells an optional field from one that the protocol forgot. All code is plain (`plain-code.ts`).
 */

interface Use {
  /** `order` in `event.order.amount`. It is empty for a variable or a key. */
  readonly holder: string;
  /** `event.order` in `event.order.amount`, if it starts at the context or the event. */
  readonly chain: string;
  readonly isTested: boolean;
  /** True if the value is only compared for equality, stored or returned. */
  readonly isPassive: boolean;
}

/** Returns a pattern that matches the name. */
export function escapeName(name: string): string {
  return name.replace(/[^\p{L}\p{N}_]/gu, '\\$&').replaceAll('\\-', '-');
}

/**
 * True if the code reads the field without a test or a default, and null if it does not name it.
 * The context's field of that name does not count.
 * @param owner the usual name of the field's object, such as `event`
 * @param chain the path of that object, so that a test of another one does not count
 */
export function readsUntested(
  code: string,
  owner: string,
  field: string,
  chain = '',
): boolean | null {
  const isOfContext = listTakenFields(code, 'context').includes(field);
  const all = listUses(code, field);
  const isNamed = chain !== '' && all.some((one) => one.chain === chain);
  const uses = all
    .filter((one) => !isNamed || mayBeOf(one, chain))
    .filter(({ holder }) =>
      holder === '' ? !isOfContext : holder === owner || !['context', 'state'].includes(holder),
    );
  const holders = uses.map(({ holder }) => holder).filter((one) => one !== '');
  if (holders.length === 0) {
    const pattern = String.raw`[{,]\s*${escapeName(field)}(?![\w$])[^{}();]*\}[\w$\s,:{}]*`;
    const isTaken = new RegExp(String.raw`${pattern}(?:=[^=>]|\)\s*(?:=>|\{))`).test(code);
    return isTaken && uses.length > 0 ? !isTestedIn(uses, ['']) : null;
  }
  return (holders.includes(owner) ? [owner] : holders).some((one) => !isTestedIn(uses, [one, '']));
}

/** Returns the fields of the context that the code names, each with whether it is tested. */
export function listContextReads(code: string): Map<string, boolean> {
  const taken = listTakenFields(code, 'context');
  const fields = [...listMembers(code, 'context'), ...taken];
  const isTested = (field: string): boolean =>
    isTestedIn(listUses(code, field), ['context', '']) || isQuoted(code, field);
  return new Map(fields.map((field) => [field, isTested(field)]));
}

export function isQuoted(code: string, field: string): boolean {
  return [`'${field}'`, `"${field}"`].some((one) => code.includes(one));
}

/** XState's arguments, and fields that a library looks for in any object. */
const NOT_INNER = /^(?:context|event|input|self|system|enqueue|check|length|size)$/;

const MEMBERS = /([\w$]*)(?:(?<!\.)\??\.|\[['"])(?=([\w$]+)(?![\w$(]))/g;
const TAKEN = /[{,]()(?=([\w$]+)[\w$,:]*\})/g;

/** Returns what the code may read, except the fields of the context and the event. */
export function listInnerReads(code: string): { holder: string; field: string }[] {
  const reads = new Map<string, { holder: string; field: string }>();
  for (const [, holder = '', field = ''] of [...code.matchAll(MEMBERS), ...code.matchAll(TAKEN)])
    if (!/^(?:context$|event$|[$A-Z])/.test(holder) && !NOT_INNER.test(field))
      reads.set(`${holder}.${field}`, { holder, field });
  return [...reads.values()];
}

/** Returns the fields of those reads that are untested. */
export function listInnerFields(code: string): string[] {
  const isUntested = ({ holder, field }: { holder: string; field: string }): boolean => {
    const chains = listUses(code, field).flatMap((one) => (one.holder === holder ? one.chain : []));
    return [...new Set(['', ...chains])].some((one) => readsUntested(code, holder, field, one));
  };
  const reads = listInnerReads(code).filter(isUntested);
  return [...new Set(reads.map(({ field }) => field))];
}

/** Returns the objects whose field the code tests. The name is empty for a pattern's variable. */
export function listTestedHolders(code: string, field: string, chain = ''): string[] {
  const uses = listUses(code, field).filter((one) => one.isTested && mayBeOf(one, chain));
  return uses.map(({ holder }) => holder);
}

function mayBeOf(use: Use, chain: string): boolean {
  return chain === '' || use.chain === '' || use.chain === chain;
}

/** @param chain the object's path, or null if only code that names it as `holder` can read it */
export function mayReadFrom(
  code: string,
  field: string,
  chain: string | null,
  holder: string,
): boolean {
  const isAlias = (use: Use): boolean => chain !== null && mayBeOf(use, chain);
  return listUses(code, field).some((use) => use.holder === holder || isAlias(use));
}

/** True if each read of the field makes sense on undefined, unlike arithmetic or an order. */
export function isReadPassively(code: string, field: string, chain: string): boolean {
  const isOther = (use: Use): boolean => use.holder === 'event' || !mayBeOf(use, chain);
  return listUses(code, field).every((use) => use.isTested || use.isPassive || isOther(use));
}

/** True if the code has an untested read of the field, from whatever object. */
export function readsAnyUntested(code: string, field: string): boolean {
  return listUses(code, field).some(({ holder }) => readsUntested(code, holder, field));
}

/** Leaves out the last operand of `phone: event.phone ?? context.form.phone`. */
export function omitFallbacks(code: string, field: string): string {
  const read = String.raw`[\w$.?]+\.${escapeName(field)}`;
  const fallback = String.raw`((?:[{,]${escapeName(field)}:|\}\)=>)${read})(?:\?\?|\|\|)${read}`;
  return code.replaceAll(new RegExp(`${fallback}(?=[,;}]|$)`, 'g'), '$1??0');
}

/** True if the code takes the object of that name as a whole, and not only its fields. */
export function passesOn(code: string, name: string): boolean {
  const whole = String.raw`(?<![\w$])${escapeName(name)}(?![\w$]|\??\.[\w$]+(?![\w$(])|:[^{])`;
  return new RegExp(whole).test(code);
}

/** True for `add(event.by)`, if the helper tests that parameter or has a default for it. */
export function isTestedByCallee(code: string, helpers: string, field: string): boolean {
  const calls = String.raw`([\w$]+)\)?\(((?:[^(),]+,)*)[\w$.?]+\.${escapeName(field)}[,)]`;
  return [...code.matchAll(new RegExp(calls, 'g'))].some(([, name = '', earlier = '']) => {
    const head = String.raw`(?:^|;)${escapeName(name)}[=:]?(?:function)?\(?([^()>]*)`;
    const helper = new RegExp(head).exec(helpers);
    if (helper === null) return false;
    const { 1: parameters = '', index } = helper;
    const [variable] =
      /^[\w$]+/.exec(parameters.split(',')[earlier.split(',').length - 1] ?? '') ?? [];
    return variable !== undefined && isVariableTested(flatten(helpers.slice(index)), variable);
  });
}

/** True for `read(event) ?? 0`. */
export function hasDefaultedCall(code: string, owner: string): boolean {
  return new RegExp(String.raw`\b${escapeName(owner)} ?(?:\?\?|\|\|)`).test(flatten(code));
}

function listMembers(code: string, owner: string): string[] {
  const pattern = new RegExp(String.raw`(?<![\w$])${escapeName(owner)} ?\??\.([\w$]+)`, 'g');
  return [...flatten(code).matchAll(pattern)].map(([, field = '']) => field);
}

/** Returns the fields in `owner: { a, b }` and `{ a, b } = owner`. */
function listTakenFields(code: string, owner: string): string[] {
  const name = escapeName(owner);
  const pattern = String.raw`\b${name} ?: ?\{([^{}]*)\}|\{([^{}]*)\} ?= ?${name}(?![\w$.?[])`;
  return [...flatten(code).matchAll(new RegExp(pattern, 'g'))]
    .flatMap(([, inner, outer = '']) => (inner ?? outer).split(','))
    .flatMap((item) => /^ ?([\w$]+)/.exec(item)?.[1] ?? []);
}

/** The same code is asked about many fields in a row. */
const last = { code: '', flat: '', uses: new Map<string, readonly Use[]>() };

function flatten(code: string): string {
  if (code !== last.code) {
    const flat = readBrackets(markTests(code)).replaceAll(/[()\s]+/g, ' ');
    Object.assign(last, { code, flat, uses: new Map() });
  }
  return last.flat;
}

const TESTS_ITEM = String.raw`(?:!!)?\1(?:!==?(?:null|undefined|void 0))?`;
const TYPE_TESTS = String.raw`Defined|Present|No[nt](?:Null|Nil|Undefined)\w*|String|Number|Truthy`;
const IS_SET = [
  String.raw`\(?([\w$]+)\)?=>(?:${TESTS_ITEM}|typeof \1[!=]==?['"]\w+['"])`,
  String.raw`Boolean|(?:[\w$]+\.)?is(?:${TYPE_TESTS})`,
];
const KEEPS_PRESENT = new RegExp(String.raw`^\.filter\((?:${IS_SET.join('|')})\)`);
const ITEMS = /(?<=[[,])[\w$.?]+(?=,|$)/g;
const CONDITION = /(?:! ?|\b(?:if|while|Boolean)|\.(?:filter|find\w*|some|every))$/;
const ENDS_WITH_PATH = /(?:&&|\|\||=>|^)[ (]*[\w$.?]+\)*$/;

const PREDICATE = String.raw`\.(?:filter|find\w*|some|every)\(`;

/** `filter(isDone)`, `filter(module.isDone)` or `filter((item) => isDone(item))`. */
const NAMED_PREDICATE = new RegExp(
  String.raw`${PREDICATE}(?:\(?[\w$]+\)?=>)?(?:[\w$]+\.)?([\w$]+)(?:\([\w$]+\))?\)`,
  'g',
);

/**
 * Keeps the tests that only brackets or a caller show. The operand in `sum + (item.n || 0)` gets a
 * comma before it, and a field that a predicate returns gets an `&&`.
 */
function markTests(code: string): string {
  const isMapped = (name = ''): boolean =>
    new RegExp(String.raw`\.(?:map|flatMap)\((?:[\w$]+\.)?${escapeName(name)}\)`).test(code);
  const names = [...code.matchAll(NAMED_PREDICATE)].filter(([, name]) => !isMapped(name));
  const starts = names.map(([, name = '']) => String.raw`(?<![\w$.])${escapeName(name)}=?`);
  const head = String.raw`(?:${[PREDICATE, ...starts].join('|')})(?:function)?\(?[\w$,]+\)?`;
  const returned = String.raw`${head}(?:=>|(?:=>)?\{return )[\w$.?]+(?=[;}]|$)`;
  return code
    .replaceAll(/(?<=[-+*/%<>=])(?<!=>|[^=!<>]=)\(+(?=[\w$.?]+\)?(?:\|\||&&|\?[^.]))/g, '$&,')
    .replaceAll(new RegExp(returned, 'g'), '$&&&');
}

/**
 * Turns `list[i].n` and `list.at(i).n` into paths with `$item`, and moves `i` to the end. The last
 * operand of a condition or a predicate gets an `&&`, as the others have. So do the items of a
 * list before `.filter(Boolean)`.
 */
function readBrackets(code: string): string {
  const outer: string[] = [];
  const moved: string[] = [];
  let text = '';
  for (const { 0: part, index } of code.matchAll(/[()[\]]|[^()[\]]+/g)) {
    if (part === '(' || part === '[') {
      outer.push(text);
      text = part;
    } else if (part === ')' || part === ']') {
      const before = outer.pop() ?? '';
      const [dot] = /^\??\./.exec(code.slice(index + 1, index + 3)) ?? [];
      const isFiltered = KEEPS_PRESENT.test(code.slice(index + 1, index + 80));
      const isCondition =
        CONDITION.test(before.slice(-20)) && (dot === undefined || !/! ?$/.test(before.slice(-2)));
      if (isFiltered && part === ']') text = text.replaceAll(ITEMS, '$&&&');
      else if (isCondition || (isFiltered && /\.(?:map|flatMap)$/.test(before.slice(-8))))
        text += ENDS_WITH_PATH.test(text) ? '&&' : '';
      const isChain = /[\w$\]]$/.test(before);
      const path = isChain ? undefined : /^\(+([\w$.]+)\)*$/.exec(text)?.[1];
      if (dot === undefined || /^\[['"]\w+['"]$/.test(text)) text = before + text + part;
      else if (path !== undefined) text = before + path;
      else {
        moved.push(text.slice(1) + dot);
        text = `${before}${isChain ? '.' : ''}$item`;
      }
    } else text += part;
  }
  return [outer.join('') + text, ...moved].join(';');
}

function listUses(code: string, field: string): readonly Use[] {
  const text = flatten(code);
  const uses = last.uses.get(field) ?? findUses(code, text, field);
  last.uses.set(field, uses);
  return uses;
}

function findUses(code: string, text: string, field: string): Use[] {
  const operand = String.raw`(?:([\w$]+)(?:\??\.|\[['"]))*${escapeName(field)}(?:['"]\])?`;
  const uses = new RegExp(String.raw`(?<![\w$.'"])${operand}(?![\w$])`, 'g');
  return [...text.matchAll(uses)].map(({ index, 0: use, 1: holder = '' }) => {
    const before = text.slice(Math.max(0, index - 60), index);
    const after = text.slice(index + use.length);
    const variable = findVariable(before, after);
    const isRenamed =
      variable !== undefined && variable !== field && isVariableTested(text, variable);
    const isTested = isRenamed || isTest(before, after);
    const places = variable === undefined ? [[before, after] as const] : listPlaces(text, variable);
    const isPassive = places.every(([left, right]) => isPassiveUse(left, right));
    return { holder, chain: findChain(code, use), isTested, isPassive };
  });
}

/** Also finds `context.order` for `order.amount` after `{ order } = context`. */
function findChain(code: string, use: string): string {
  const [, chain = '', first = ''] =
    /^((\w+)(?:\.\w+)*)\.[\w$]+$/.exec(use.replaceAll('?', '')) ?? [];
  const roots = ['context', 'event'];
  if (chain === '' || roots.includes(first)) return chain;
  const owners = roots.filter((root) => listTakenFields(code, root).includes(first));
  const isRenamed = code.includes(`${first}:`);
  return owners.length === 1 && !isRenamed ? `${owners[0]}.${chain}` : '';
}

/** Returns `name` for the field in `const name = user.nick` and `{ nick: name } = user`. */
function findVariable(before: string, after: string): string | undefined {
  if (/^ ?[;,]/.test(after)) return /\b(?:const|let|var) ([\w$]+)= ?$/.exec(before)?.[1];
  return /[{,]$/.test(before) ? /^:([\w$]+)(?:=[^=>]|[\w$,:]*\}+ ?=)/.exec(after)?.[1] : undefined;
}

function isVariableTested(text: string, name: string): boolean {
  return listPlaces(text, name).some(([before, after]) => isTest(before, after));
}

/** Returns the text around each use of a variable. */
function listPlaces(text: string, name: string): [before: string, after: string][] {
  const uses = new RegExp(String.raw`(?<![\w$.'"])${escapeName(name)}(?![\w$])`, 'g');
  return [...text.matchAll(uses)].map(({ index }) => [
    text.slice(Math.max(0, index - 20), index),
    text.slice(index + name.length),
  ]);
}

function isPassiveUse(before: string, after: string): boolean {
  if (/(?:[-+*/%<]|[^=]>|[<>]=|\.map [\w$]+ ?=>) ?$/.test(before)) return false;
  if (/^ ?[-+*/%<>]/.test(after)) return false;
  if (/(?:[=!]=|\b(?:switch|includes|has|const|let|var)) ?$/.test(before)) return true;
  const isWhole = /(?:=>|\breturn|&&|\|\||[?:{,]) ?$/.test(before);
  return /^ ?[=!]=/.test(after) || (isWhole && /^ ?(?:[,;:}]|$)/.test(after));
}

function isTestedIn(uses: readonly Use[], holders: readonly string[]): boolean {
  return uses.some(({ holder, isTested }) => isTested && holders.includes(holder));
}

function isTest(before: string, after: string): boolean {
  if (/\b(?:const|let|var) $/.test(before)) return false;
  if (/^ ?(?:\?[?.]|=[^=>]|[=!]==? ?(?:undefined|null|void 0|true|false)\b)/.test(after))
    return true;
  if (before.endsWith('!')) return true;
  // The text has a space for the bracket of `!(event.n > 1)`.
  if (/(?:!|\bBoolean) ?$/.test(before)) return !/^ ?(?:[-+*/%<>]|[=!]=)/.test(after);
  if (/\b(?:typeof|isArray|(?:undefined|null|void 0) ?[=!]==?) ?$/.test(before)) return true;
  const isOperand = /(?:[-+*/%<]|[^=]>|[=!<>]=) ?$/.test(before);
  if (isOperand || /^ ?[-+*/%<>=!.[]/.test(after)) return false;
  return /^ ?(?:\?|&&|\|\|)/.test(after) || /\bif $/.test(before);
}
