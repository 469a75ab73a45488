/**
 * How the text of a machine's code reads a field. Types are erased, so only a test or a default
 * tells an optional field from one that the protocol forgot. All code is plain (`plain-code.ts`).
 */

interface Use {
  /** `order` in `event.order.amount`. It is empty for a variable or a key. */
  readonly holder: string;
  readonly isTested: boolean;
}

/** Matches the calls that the compiler has put around a value. */
const CHECK = /\$guards\.checkValue/g;

/** Returns a pattern that matches the name. */
export function escapeName(name: string): string {
  return name.replace(/[^\p{L}\p{N}_]/gu, '\\$&').replaceAll('\\-', '-');
}

/**
 * True if the code reads the field without a test or a default, and null if it does not name it.
 * The context's field of that name does not count.
 * @param owner the usual name of the field's object, such as `event`
 */
export function readsUntested(code: string, owner: string, field: string): boolean | null {
  const isOfContext = listTakenFields(code, 'context').includes(field);
  const uses = listUses(code, field).filter(({ holder }) =>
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
  const reads = listInnerReads(code).filter((one) => readsUntested(code, one.holder, one.field));
  return [...new Set(reads.map(({ field }) => field))];
}

/** Returns the objects whose field the code tests. The name is empty for a pattern's variable. */
export function listTestedHolders(code: string, field: string): string[] {
  return listUses(code, field).flatMap(({ holder, isTested }) => (isTested ? [holder] : []));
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
const last = { code: '', flat: '' };

function flatten(code: string): string {
  if (code !== last.code) {
    const flat = readBrackets(code.replaceAll(CHECK, ' ')).replaceAll(/[()\s]+/g, ' ');
    Object.assign(last, { code, flat });
  }
  return last.flat;
}

const CONDITION = /(?:\b(?:if|while)|\.(?:filter|find\w*|some|every))$/;
const ENDS_WITH_PATH = /(?:&&|\|\||=>|^)[ (]*[\w$.?]+\)*$/;

/**
 * Turns `list[i].n` and `list.at(i).n` into paths with `$item`, and moves `i` to the end. The last
 * operand of a condition or a predicate gets an `&&`, as the others have.
 */
function readBrackets(code: string): string {
  const [outer, moved]: [string[], string[]] = [[], []];
  let text = '';
  for (const { 0: part, index } of code.matchAll(/[()[\]]|[^()[\]]+/g)) {
    if (part === '(' || part === '[') {
      outer.push(text);
      text = part;
    } else if (part === ')' || part === ']') {
      const before = outer.pop() ?? '';
      const [dot] = /^\??\./.exec(code.slice(index + 1, index + 3)) ?? [];
      if (CONDITION.test(before.slice(-20)) && ENDS_WITH_PATH.test(text)) text += '&&';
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

function listUses(code: string, field: string): Use[] {
  const text = flatten(code);
  const operand = String.raw`(?:([\w$]+)(?:\??\.|\[['"]))*${escapeName(field)}(?:['"]\])?`;
  const uses = new RegExp(String.raw`(?<![\w$.'"])${operand}(?![\w$])`, 'g');
  return [...text.matchAll(uses)].map(({ index, 0: use, 1: holder = '' }) => {
    const [before, after] = [
      text.slice(Math.max(0, index - 60), index),
      text.slice(index + use.length),
    ];
    const variable = findVariable(before, after);
    const isRenamed =
      variable !== undefined && variable !== field && isVariableTested(text, variable);
    return { holder, isTested: isRenamed || isTest(before, after) };
  });
}

/** Returns `name` for the field in `const name = user.nick` and `{ nick: name } = user`. */
function findVariable(before: string, after: string): string | undefined {
  if (/^ ?[;,]/.test(after)) return /\b(?:const|let|var) ([\w$]+)= ?$/.exec(before)?.[1];
  return /[{,]$/.test(before) ? /^:([\w$]+)(?:=[^=>]|[\w$,:]*\}+ ?=)/.exec(after)?.[1] : undefined;
}

function isVariableTested(text: string, name: string): boolean {
  const uses = new RegExp(String.raw`(?<![\w$.'"])${escapeName(name)}(?![\w$])`, 'g');
  return [...text.matchAll(uses)].some(({ index }) =>
    isTest(text.slice(Math.max(0, index - 20), index), text.slice(index + name.length)),
  );
}

function isTestedIn(uses: readonly Use[], holders: readonly string[]): boolean {
  return uses.some(({ holder, isTested }) => isTested && holders.includes(holder));
}

function isTest(before: string, after: string): boolean {
  if (/\b(?:const|let|var) $/.test(before)) return false;
  if (/^ ?(?:\?[?.]|=[^=>]|[=!]==? ?(?:undefined|null|void 0|true|false)\b)/.test(after))
    return true;
  if (/(?:!|\b(?:typeof|Boolean|isArray|(?:undefined|null|void 0) ?[=!]==?)) ?$/.test(before))
    return true;
  const isOperand = /(?:[-+*/%<]|[^=]>|[=!<>]=) ?$/.test(before);
  if (isOperand || /^ ?[-+*/%<>=!.[]/.test(after)) return false;
  return /^ ?(?:\?|&&|\|\|)/.test(after) || /\bif $/.test(before);
}
