/**
 * Side effects of code that runs as a file loads, but whose value nothing uses. Such code stays if
 * it may change something that the protocol reads. So `table.set('a', 1)` stays with `table`, and
 * `const url = new URL(secret)` goes.
 */
import type { AnyNode } from 'acorn';
import type { Footprint } from './demand/footprint.ts';
import { Locations } from './demand/locations.ts';
import type { Project } from '../../../sim-core/authoring/source/usage/project.ts';
import {
  isPlainStatement,
  type Imported,
} from '../../../sim-core/authoring/source/usage/source-file.ts';
import { PartRun } from './part-run.ts';

/**
 * In a copy of a library, each part can reach all the code, so the analysis would take quadratic
 * time. A part that needs more steps stays. After the total, each part gets only the minimum.
 */
const STEPS = { total: 100_000, most: 10_000, least: 200 };

interface Effect {
  readonly part: AnyNode;
  readonly isKnown: boolean;
  readonly footprint: Footprint;
  readonly changed: Locations;
  /** The values of other parts that it reads. */
  readonly data: readonly AnyNode[];
  /** What it loads by calling a function that has a `require`. */
  readonly loads: readonly Imported[];
}

export class Effects {
  readonly #project: Project;
  readonly parts: readonly AnyNode[];
  readonly #effects = new Map<AnyNode, Effect>();
  #stores: readonly Effect[] | undefined;
  #steps = 0;

  /** @param parts all that may run code as the files load */
  constructor(project: Project, parts: readonly AnyNode[]) {
    this.#project = project;
    this.parts = parts;
  }

  /** True if the protocol, which has this footprint, may behave differently without the part. */
  isNoticed(part: AnyNode, protocol: Footprint, isNeeded: (one: Imported) => boolean): boolean {
    const effect = this.#effects.get(part) ?? this.#analyse(part, true);
    this.#effects.set(part, effect);
    const { isKnown, footprint, changed, data, loads } = effect;
    if (!isKnown || changed.overlaps(protocol.reads) || loads.some(isNeeded)) return true;
    if (!isPlainStatement(part)) return false;
    const { calledPackages, throws } = footprint;
    // A statement calls a package for its effect, which may be on anything.
    const isLocal = callsOwnObject(part, this.#project);
    if ([...calledPackages].some((one) => (!one.isPure && !isLocal) || protocol.reads.has(one)))
      return true;
    // A check stays with the data that it checks.
    if (data.length === 0) return throws.some((one) => this.#project.getPlace(one).isOuter);
    return throws.length > 0 && data.some((one) => protocol.data.has(one));
  }

  /** Lists what the other parts may have changed. */
  listLost(kept: ReadonlySet<AnyNode>): Locations {
    const lost = new Locations();
    for (const [part, { changed }] of this.#effects) if (!kept.has(part)) lost.addAll(changed);
    return lost;
  }

  #analyse(part: AnyNode, includesStored: boolean): Effect {
    const run = new PartRun(this.#project);
    const { footprint } = run;
    const maxSteps = this.#steps < STEPS.total ? STEPS.most : STEPS.least;
    const isKnown =
      run.add(part, maxSteps) && (!includesStored || this.#addStored(run, part, maxSteps));
    this.#steps += run.steps;
    const loads = [...run.kept].flatMap((node) => {
      const { file, isOuter } = this.#project.getPlace(node);
      const specifier = isOuter ? undefined : file.requires.get(node);
      return specifier === undefined ? [] : [file.imports.get(specifier) ?? null];
    });
    const data = [...footprint.data].filter((one) => !run.isOwn(one));
    return { part, isKnown, footprint, changed: footprint.listChanged(), data, loads };
  }

  /** Another part may have put a function or an object into something that this run reads. */
  #addStored(run: PartRun, own: AnyNode, maxSteps: number): boolean {
    const { reads, escapes, hasUnknownCalls, trustsMembers, changes } = run.footprint;
    if (!hasUnknownCalls && !trustsMembers && changes === 'none') return true;
    this.#stores ??= this.parts.map((part) => this.#analyse(part, false)).filter(isStore);
    const rest = new Set(this.#stores.filter(({ part }) => part !== own));
    for (let size = -1; size !== rest.size;) {
      size = rest.size;
      for (const store of rest) {
        if (!store.changed.overlaps(reads)) continue;
        rest.delete(store);
        const { isKnown, part, footprint } = store;
        if (trustsMembers) Object.assign(run.footprint, { hasUnknownCalls: true, changes: 'all' });
        if (!isKnown || (footprint.hasCallbacks && !run.add(part, maxSteps))) return false;
        escapes.addAll(footprint.escapes);
        reads.addAll(footprint.escapes);
      }
    }
    return true;
  }
}

/** True for a statement such as `log.info('…')`, where the file has made `log` by a call. */
function callsOwnObject(statement: AnyNode, project: Project): boolean {
  const call = statement.type === 'ExpressionStatement' ? statement.expression : null;
  if (call?.type !== 'CallExpression' || call.callee.type !== 'MemberExpression') return false;
  const { file } = project.getPlace(statement);
  const [source] = file.variables.references.get(call.callee.object)?.variable?.sources ?? [];
  const init = source?.declaration.type === 'VariableDeclarator' ? source.declaration.init : null;
  return !!init && 'callee' in init && !file.requires.has(init);
}

function isStore({ changed, footprint }: Effect): boolean {
  return changed.size > 0 && (footprint.hasCallbacks || footprint.escapes.size > 0);
}
