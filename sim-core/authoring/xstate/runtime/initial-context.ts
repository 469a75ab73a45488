/** The initial context of a role's machine. It is computed once, unless it can vary. */
import type { Fields } from '../../../base/text/fields.ts';
import { formatList } from '../../../base/text/format.ts';
import { classes, shareFunctions } from '../../program/classes.ts';
import { pack } from '../../program/data.ts';
import { blameMachine, UsageError } from '../../program/errors.ts';
import type { Definition } from '../../runtime/definition.ts';
import { CONSTANT_SOURCES, guards } from '../../runtime/environment/guards.ts';
import { refuseSpawn } from './actions.ts';
import { packContext } from './context.ts';
import type { Chart, MachineSource } from './definition.ts';
import { getNode, isActorName, withReferences } from './refs.ts';
import { isNothing, watchInputs, writeFields } from './missing-fields.ts';
import { NeededFields } from './needed-fields.ts';
import { listNested } from './nested-fields.ts';
import { INITIAL_MARKS, OutsideObjects } from './outside-objects.ts';
import { ReferenceReads } from './reference-reads.ts';

interface InitialContexts {
  /** By node. */
  readonly contexts: Record<string, Fields>;
  /** True if the context reads the clock or a random number. */
  readonly isVarying: boolean;
}

export function createContexts(
  definition: Definition,
  source: MachineSource,
  { machine }: Chart,
): InitialContexts {
  const { context = {} } = machine.config;
  const sources = guards.machine;
  let isVarying = false;
  const watch = (read: () => number) => (): number => ((isVarying = true), read());
  guards.machine = {
    now: watch(CONSTANT_SOURCES.now),
    random: watch(CONSTANT_SOURCES.random),
    isLoading: true,
  };
  try {
    const create =
      typeof context === 'function' && new ContextFunction(definition, source, context);
    const entries = [...source.inputs.keys()].map((self) => {
      const { created, listMarks } = create ? create.call(self) : { created: context };
      const packed = shareFunctions(() => packContext(created));
      if (listMarks) INITIAL_MARKS.set(packed, listMarks);
      return [self, packed] as const;
    });
    if (new Set(entries.map(([, one]) => Object.keys(one).sort().join())).size > 1)
      throw new UsageError('The context should have the same fields on every node.');
    return { contexts: Object.fromEntries(entries), isVarying };
  } catch (error) {
    throw blameMachine(error);
  } finally {
    guards.machine = sources;
  }
}

interface Created {
  readonly created: unknown;
  readonly listMarks?: () => readonly string[];
}

class ContextFunction {
  private readonly needs: NeededFields;
  private readonly reads: ReferenceReads;

  constructor(
    private readonly definition: Definition,
    private readonly source: MachineSource,
    private readonly create: (args: never) => unknown,
  ) {
    this.needs = new NeededFields(source, String(create), 'input');
    this.reads = new ReferenceReads(this.needs.whole);
  }

  /** Throws if the function needs a field that the node's input lacks. */
  call(self: string): Created {
    const { source, needs } = this;
    if (source.hasOldRules) return { created: this.evaluate(self) };
    const input: object = Object(source.inputs.get(self));
    const outside = new OutsideObjects(source, needs);
    const missing: string[] = [];
    const reports = new Map<object, (field: string) => void>([
      [input, (field) => missing.push(field)],
    ]);
    const { paths, fixed } = listNested(input);
    const objects = [[input, ''] as const, ...paths];
    for (const [object, path] of objects) {
      if (fixed.has(object)) outside.watchFixed(object, `input${path}`);
      else outside.add(object, `input${path}`);
      if (object !== input && !fixed.has(object) && needs.inner.some((field) => !(field in object)))
        reports.set(object, (field) => outside.missing.push(`input${path}.${field}`));
    }
    const created = outside.run([input], () => {
      // A context may keep these objects, so no proxy can tell which of them it copies.
      for (const [object] of objects) outside.noteCopy(object);
      return watchInputs(reports, () => this.evaluate(self));
    });
    const hasNothing = Object.values(created ?? {}).some(isNothing);
    const inside = outside.missing.filter((path) => needs.isNeededInside(path, () => true));
    const needed = new Set([
      ...missing.filter((field) => needs.isNeeded(field, hasNothing)).map((one) => `input.${one}`),
      ...inside,
    ]);
    if (needed.size > 0) throw refuseInput([...needed]);
    let marks: readonly string[] | undefined;
    return { created, listMarks: () => (marks ??= outside.listMarks(created)) };
  }

  private evaluate(self: string): unknown {
    const { definition, source, reads } = this;
    const { inputs, hasOldRules, ignore } = source;
    const input = inputs.get(self);
    const given = { data: { input }, sources: [self], sender: self };
    const references = {
      node: self,
      isName(text: string): boolean {
        if (hasOldRules) return inputs.has(getNode(text));
        const isName = inputs.has(text) || isActorName(definition, text);
        if (!isName) source.unknownNames.add(text);
        return isName;
      },
      check: (name: string, member: string) =>
        hasOldRules || reads.checkMember(name, member, given, ignore),
      findSnapshot: () => null,
    };
    if (!hasOldRules) reads.checkUses({}, references.isName);
    return withReferences(references, () =>
      Reflect.apply(this.create, undefined, [{ input, self, spawn: refuseSpawn }]),
    );
  }
}

function refuseInput(paths: readonly string[]): UsageError {
  const values = paths.map((path) => writeFields(path).slice('{ input: '.length, -2));
  const value = values.join(', ').replaceAll(' }, { ', ', ');
  return new UsageError(
    `The machine reads ${formatList(paths)}, which its input lacks. ` +
      `Give sim.machine the option input: ${value}. ` +
      'An optional field can be undefined there.',
  );
}

/** A step cannot store a new closure, so a field with one keeps the value of the declaration. */
export function renewContext(declared: object, created: object): object {
  const isData = ([field, value]: [string, unknown]): boolean => {
    try {
      pack(value, field);
      return true;
    } catch {
      return false;
    }
  };
  return { ...declared, ...Object.fromEntries(Object.entries(created).filter(isData)) };
}

/** A step may copy a function from the input, and it creates the context of a child machine. */
export function shareLaterFunctions({ inputs, charts }: MachineSource, line: number): void {
  const contexts = charts.map(({ machine }) => machine.config.context);
  for (const value of [...inputs.values(), ...contexts].flatMap((one) =>
    Object.values(one ?? {}),
  )) {
    try {
      shareFunctions(() => pack(value, ''));
    } catch {
      // The same error stops a step that does put this value in a context.
    }
  }
  // A function of the context may have captured the input.
  if (classes.table.has('0closure')) guards.keep(line, 'input', true, () => inputs);
}
