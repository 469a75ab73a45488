/**
 * Refuses code that could take another branch than in XState, because a reference is a string
 * (`refs.ts`). Only the text of the machines tells a reference from a text with that value.
 */
import { ignoreReads } from '../../program/call-id-reads.ts';
import { UsageError } from '../../program/errors.ts';
import { writeIgnore } from '../../program/substitutes.ts';
import type { Definition } from '../../runtime/definition.ts';
import { isCollection, isReference, listEntries } from '../../runtime/faithful/entries.ts';
import { escapeName, listTestedHolders } from './field-reads.ts';
import { findAction } from './actions.ts';
import { type MachineFunction, type MachineSource, getMachine } from './definition.ts';
import { isUnavailable, refuseMember } from './refs.ts';
import { getMachineNeeds, type NeededFields } from './needed-fields.ts';
import { joinTokens, listHelpers, toPlainCode } from './plain-code.ts';
import { follow, FOUND, listReferenceFields, readTokens, SOURCES } from './reference-flow.ts';

const PATH = String.raw`\(*((?:[\w$]+\.)*[\w$]+)\)*`;

/** The same before an operator. In `count(context.parent).length`, the brackets are a call’s. */
const OPERAND = String.raw`(?<![\w$.])(?:(?<![)\]])\(+(?=[\w$.]+\))|(?![\w$.]+\)))${PATH}`;

const TYPE_TESTS = [
  String.raw`\btypeof ?${PATH}(?![\w$.)]|[=!]==?['"]undefined)`,
  String.raw`${OPERAND} ?instanceof\b`,
];

/** These are right for a list of references, so they do not apply to a variable. */
const OBJECT_USES = [
  String.raw`['"]in ?${PATH}(?![\w$.)])`,
  String.raw`\b(?:JSON\.stringify|Object\.(?:keys|values|entries))\(${PATH}[,)]`,
  String.raw`\{\.\.\.${PATH}[,}]`,
  String.raw`${OPERAND}\.length\b`,
];

/** A string in the function's data, with the nearest key that leads to it. */
interface Place {
  readonly key: string;
  readonly text: string;
  readonly isItem: boolean;
}

/** These are references, or no strings at all. */
const CERTAIN = [...SOURCES, 'event', 'context'];

/** What a function gets. */
export interface Given {
  readonly data: object;
  /** The names that `self`, its parent and the system's actors have. */
  readonly sources: readonly string[];
  readonly sender: string;
}

/** What one function does with references. */
export class ReferenceReads {
  private readonly code: string;
  /** The names that it gives to `system.get`. */
  private readonly found: readonly unknown[];
  /** The references that it treats as objects. */
  private readonly asObjects: readonly string[];
  /** By member, the holders that it tests and that may be texts. */
  private readonly doubts = new Map<string, readonly string[]>();

  /** @param code the function's plain code, with its helpers */
  constructor(
    code: string,
    private readonly fields: ReadonlySet<string> = new Set(SOURCES),
  ) {
    const tokens = readTokens(code);
    const flow = follow(tokens, new Set(fields));
    this.code = joinTokens(tokens);
    this.found = [...code.matchAll(/\bsystem\.get\(['"]([\w$]+)/g)].map(([, name]) => name);
    const all = new Set([...flow.fields, ...flow.variables]);
    const list = (patterns: readonly string[], names: ReadonlySet<string>): string[] =>
      patterns
        .flatMap((pattern) => [...this.code.matchAll(new RegExp(pattern, 'g'))])
        .map(([, path = '']) => path.slice(path.lastIndexOf('.') + 1))
        .filter((name) => names.has(name));
    this.asObjects = [...list(TYPE_TESTS, all), ...list(OBJECT_USES, fields)];
  }

  /** Throws if the function, with this data, treats a reference as an object. */
  checkUses(data: object, isName: (text: string) => boolean): void {
    const { asObjects, fields, code } = this;
    if (asObjects.length === 0) return;
    const held = listPlaces(data).filter(({ key, text }) => fields.has(key) && isName(text));
    const isGiven = /\bself\b|\$found/.test(code) || held.some(({ key }) => this.has(key));
    const name = asObjects.find((one) =>
      fields.has(one) && !SOURCES.includes(one)
        ? held.some(({ key, isItem }) => key === one && !isItem)
        : isGiven,
    );
    if (name === undefined) return;
    throw new UsageError(
      `The machine examines “${name === FOUND ? 'system.get(…)' : name}” as an object, but here ` +
        'a reference to an actor is a string. Test only whether it is set, or compare its id.',
    );
  }

  /**
   * Throws if the function may have tested this member of a mere text. A field that some code fills
   * with a reference may also get a text, so only the sources themselves are certain.
   */
  checkMember(text: string, member: string, given: Given, ignore: readonly unknown[]): void {
    if (isUnavailable(member) && this.has(`.${member}`)) throw refuseMember(text, member);
    const isOpen = (holder: string): boolean => !ignore.includes(`${holder}.${member}`);
    const doubts = this.listDoubts(member).filter(isOpen);
    if (doubts.length === 0) return;
    const keys = listPlaces(given.data).flatMap((one) => (one.text === text ? [one.key] : []));
    const isSender = text === given.sender && keys.includes('from');
    if (isSender) keys.splice(keys.indexOf('from'), 1);
    // A variable may stand for any field that the code names.
    const hasVariable = doubts.some((one) => !this.has(`.${one}`));
    const named = keys.filter((key) => this.has(key));
    const suspect = named.find((key) => doubts.includes(key) || (hasVariable && isOpen(key)));
    // Unless the data or a source explains the read, the text is a constant or a parameter.
    const isExplained =
      named.some((key) => !isOpen(key) || this.has(`${key}.${member}`)) ||
      (isSender && this.has('from')) ||
      this.found.includes(text) ||
      (given.sources.includes(text) && /\b(?:self|system)\b|\$found/.test(this.code));
    const unseen = doubts.find((one) => this.isOutsideData(`${one}.${member}`));
    const holder =
      suspect ?? unseen ?? (isExplained && !isStored(this.code, text) ? undefined : doubts[0]);
    if (holder === undefined) return;
    throw new UsageError(
      `The machine tests ${holder}.${member} of “${text}”. That is an actor’s name, so it may be ` +
        `a reference, which has this member, or a text, which does not. If it is a reference, ` +
        `give sim.machine the option ${writeIgnore([...ignore, `${holder}.${member}`])}. ` +
        'Otherwise use another text, or rename the node.',
    );
  }

  private listDoubts(member: string): readonly string[] {
    const doubts =
      this.doubts.get(member) ??
      listTestedHolders(this.code, member).filter((one) => !CERTAIN.includes(one));
    this.doubts.set(member, doubts);
    return doubts;
  }

  /** True for `user.id` in `params.user.id`, and false in `event.user.id`. */
  private isOutsideData(words: string): boolean {
    const start = String.raw`(?<![\w$.])(?!(?:context|event)\.)(?:[\w$]+\.)+`;
    return new RegExp(String.raw`${start}${escapeName(words)}(?![\w$])`).test(this.code);
  }

  /** True if the code has these words. */
  private has(words: string): boolean {
    const start = words.startsWith('.') ? '' : String.raw`(?<![\w$])`;
    return new RegExp(String.raw`${start}${escapeName(words)}(?![\w$])`).test(this.code);
  }
}

/** True if the code has this string, other than in a comparison. */
function isStored(code: string, text: string): boolean {
  const literal = String.raw`(?<![=!]=|case)['"]${escapeName(text)}['"](?![=!]=)`;
  return new RegExp(literal).test(code);
}

const FIELDS = new WeakMap<Definition, ReadonlySet<string>>();
const READS = new WeakMap<NeededFields, ReferenceReads>();

export function getReferenceReads(definition: Definition, code: NeededFields): ReferenceReads {
  const known = READS.get(code);
  if (known) return known;
  const list = (one: MachineSource): string[] => [
    ...getMachineNeeds(one).codes.map((text) =>
      /\b(?:self|system)\b/.test(text) ? [text, ...listHelpers(one, text)].join(';') : text,
    ),
    ...[...new Set(one.functions.flatMap(listAssignments))].map(toPlainCode),
    ...one.charts.map(({ machine: { config } }) =>
      typeof config.context === 'function' ? toPlainCode(String(config.context)) : '',
    ),
  ];
  const fields =
    FIELDS.get(definition) ??
    listReferenceFields(
      definition.roles.map(getMachine).flatMap((machine) => (machine ? list(machine) : [])),
    );
  FIELDS.set(definition, fields);
  const reads = new ReferenceReads(code.whole, fields);
  READS.set(code, reads);
  return reads;
}

/** The text of a function in `assign({ parent: … })` lacks its field. */
function listAssignments(called: MachineFunction): string[] {
  const action = called.kind === 'action' ? findAction(called.chart, called.code) : null;
  return Object.entries(action?.assignment ?? {}).flatMap(([field, code]) =>
    typeof code === 'function' ? [`{${field}:${String(code)}}`] : [],
  );
}

function listPlaces(data: object): Place[] {
  const places: Place[] = [];
  const objects = new Map<object, string>([[data, '']]);
  // The loop also reaches the objects that it adds.
  for (const [object, outer] of objects) {
    const isItem = Array.isArray(object) || isCollection(object);
    for (const [name, value] of ignoreReads(() => listEntries(object))) {
      const key = isItem ? outer : String(name);
      for (const one of isItem ? [name, value] : [value]) {
        if (typeof one === 'string') places.push({ key, text: one, isItem });
        else if (isReference(one) && !objects.has(one)) objects.set(one, key);
      }
    }
  }
  return places;
}
