/**
 * How the text of a machine's code reads a field. Types are erased, so only a test or a default
 * tells an optional field from one that the protocol forgot.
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

/** Returns the paths that the code reads through a copy of the object, such as `order.amount`. */
export function listCopiedPaths(code: string, owner: string): string[][] {
  const source = String.raw`${owner}(?<path>(?:\.[\w$]+)*)`;
  const rest = String.raw`\.\.\.(?<copy>[\w$]+)\s*\}`;
  const patterns = [
    String.raw`${rest}\s*=\s*${source}`,
    String.raw`\b${owner}\s*:\s*\{[^{}]*${rest}`,
    String.raw`(?<copy>[\w$]+)\s*=\s*\{\s*\.\.\.${source}[\s,]*\}`,
    String.raw`(?<copy>[\w$]+)\s*=\s*(?:structuredClone\(|Object\.assign\(\{\},)\s*${source}\)`,
  ];
  const text = code.replaceAll(/\$guards\.checkValue\(([\w$.]+)\)/g, '$1');
  return patterns
    .flatMap((pattern) => [...text.matchAll(new RegExp(pattern, 'g'))])
    .flatMap(({ groups: { copy = '', path = '' } = {} }) =>
      [...listMembers(text, copy), ...listTakenFields(text, copy)].map((field) => [
        ...path.split('.').slice(1),
        field,
      ]),
    );
}

const VALUE = String.raw`\s*(?=function\b|(?:\([^()]*\)|[\w$]+)\s*=>)`;

/** Each matches the start of a named function. A method counts only if the code calls it. */
const FUNCTIONS = [
  { pattern: String.raw`\bfunction\s+([\w$]+)`, isMethod: false, endsWithBrace: true },
  { pattern: String.raw`\b(?:const|let|var)\s+([\w$]+)\s*=${VALUE}`, isMethod: false },
  { pattern: String.raw`\b([\w$]+)\([^()]*\)\s*\{`, isMethod: true, endsWithBrace: true },
  { pattern: String.raw`\b([\w$]+):${VALUE}`, isMethod: true },
];

/** Returns the functions in the text that the code names, directly or through each other. */
export function findHelpers(code: string, text: string): string {
  const declared = FUNCTIONS.flatMap(({ pattern, ...kind }) =>
    [...text.matchAll(new RegExp(pattern, 'g'))].map(({ index, 1: name = '' }) => ({
      ...kind,
      index,
      name,
    })),
  );
  const found = new Set([code]);
  // The loop also reaches the functions that it adds.
  for (const caller of found) {
    const words = new Set(caller.match(/[\w$]+/g));
    for (const { index, name, isMethod, endsWithBrace = false } of declared)
      if (words.has(name) && (!isMethod || caller.includes(`.${name}(`)))
        found.add(readFunction(text.slice(index), endsWithBrace));
  }
  return [...found].slice(1).join(';');
}

/** Returns the function with which the text starts. */
function readFunction(text: string, endsWithBrace: boolean): string {
  let depth = 0;
  for (const { index, 0: mark } of text.matchAll(/[{}()[\];,]|\n\s*(?:const|let|function)\b/g)) {
    if ('{(['.includes(mark)) depth++;
    else if ('})]'.includes(mark)) depth--;
    const isEnd = endsWithBrace ? mark === '}' : !'})]'.includes(mark);
    if (depth < 0 || (depth === 0 && isEnd)) return text.slice(0, index + 1);
  }
  return text;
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

function flatten(code: string): string {
  return code.replaceAll(CHECK, ' ').replaceAll(/[()\s]+/g, ' ');
}

function listUses(code: string, field: string): Use[] {
  const text = flatten(code);
  const operand = String.raw`(?:([\w$]+)(?:\??\.|\[['"]))*${escapeName(field)}(?:['"]\])?`;
  const uses = new RegExp(String.raw`(?<![\w$.'"])${operand}(?![\w$])`, 'g');
  return [...text.matchAll(uses)].map(({ index, 0: use, 1: holder = '' }) => ({
    holder,
    isTested: isTest(text.slice(Math.max(0, index - 10), index), text.slice(index + use.length)),
  }));
}

function isTestedIn(uses: readonly Use[], holders: readonly string[]): boolean {
  return uses.some(({ holder, isTested }) => isTested && holders.includes(holder));
}

function isTest(before: string, after: string): boolean {
  if (/\b(?:const|let|var) $/.test(before)) return false;
  if (/^ ?(?:\?[?.]|=[^=>]|[=!]==? ?(?:undefined|null|void 0|true|false)\b)/.test(after))
    return true;
  if (/(?:!|\b(?:typeof|Boolean|isArray)) ?$/.test(before)) return true;
  const isOperand = /(?:[-+*/%<]|[^=]>|[=!<>]=) ?$/.test(before);
  if (isOperand || /^ ?[-+*/%<>=!.[]/.test(after)) return false;
  return /^ ?(?:\?|&&|\|\|)/.test(after) || /\bif $/.test(before);
}
