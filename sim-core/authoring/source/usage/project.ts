/** All files of a protocol, parsed and linked. */
import type { AnyNode } from 'acorn';
import { assert } from '../../../base/assert.ts';
import { MAIN } from '../../../spec/protocol-source.ts';
import { parseFile } from './parse.ts';
import { SourceFile, type Package, type Place } from './source-file.ts';

export interface InputFile {
  /** `MAIN` for the protocol's own file. */
  readonly name: string;
  readonly text: string;
  /** For each specifier, the name of a file, or a package. Any other import is absent. */
  readonly imports: ReadonlyMap<string, string | Package>;
}

export class Project {
  readonly files = new Map<string, SourceFile>();
  readonly #places = new Map<AnyNode, Place>();
  readonly #assignedKeys: ReadonlySet<string | null>;
  readonly #accessorKeys: ReadonlySet<string | null>;
  readonly #methodKeys: ReadonlySet<string | null>;

  constructor(inputs: readonly InputFile[]) {
    for (const { name, text } of inputs)
      this.files.set(name, new SourceFile(parseFile(name, text), name === MAIN, this.#places));
    for (const { name, imports } of inputs) {
      for (const [specifier, target] of imports) {
        const imported = typeof target === 'string' ? this.files.get(target) : target;
        this.files.get(name)?.imports.set(specifier, imported ?? null);
      }
    }
    const files = [...this.files.values()];
    this.#assignedKeys = new Set(files.flatMap(({ assignedKeys }) => [...assignedKeys]));
    this.#accessorKeys = new Set(files.flatMap(({ accessorKeys }) => [...accessorKeys]));
    this.#methodKeys = new Set(files.flatMap(({ methodKeys }) => [...methodKeys]));
  }

  readonly getPlace = (node: AnyNode): Place => {
    const place = this.#places.get(node);
    assert(place !== undefined, 'every node of a parsed file has a place');
    return place;
  };

  /** True if a member with this key may no longer have the value that its literal gave it. */
  isAssigned(key: string): boolean {
    return this.#assignedKeys.has(key);
  }

  /** True if a call of this method may run the project's code instead of the language's. */
  hasMethod(key: string): boolean {
    return this.#methodKeys.has(key);
  }

  hasAccessor(key: string): boolean {
    return this.#accessorKeys.has(key) || this.#accessorKeys.has(null);
  }
}
