/** What a link has of the imported files. */
import type { AnyNode } from 'acorn';
import type { Project } from '../../../sim-core/authoring/source/usage/project.ts';
import { Locations } from './demand/locations.ts';

export class Selection {
  readonly project: Project;
  /** The parts in use, with the specifiers, declared names and calls of `require` in use. */
  kept: ReadonlySet<AnyNode> = new Set();
  /** What the other parts may have changed, as `config.key = 'abc'` does. */
  lost = new Locations();
  /** The unused members, values and bodies of functions within the parts in use. */
  readonly unread = new Set<AnyNode>();
  /** Those of them that are bodies. */
  readonly uncalled = new Set<AnyNode>();
  /** The strings whose characters are unused. */
  readonly unreadTexts = new Set<AnyNode>();

  constructor(project: Project) {
    this.project = project;
  }

  /** An unread part stays if it has an effect. */
  readonly isOmitted = (node: AnyNode): boolean => {
    const { part, file } = this.project.getPlace(node);
    if (file.isMain || node === file.program) return false;
    const isPart = part === node || node.type === 'ExportSpecifier';
    return isPart ? !this.kept.has(node) : this.unread.has(node);
  };
}
