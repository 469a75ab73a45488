/**
 * Visible rows of a tree. Only expanded branches produce rows, and a long list shows only its start
 * and its changed items. The cost therefore depends on what is visible, not on the size of the
 * context.
 */
import { CLASS } from '../../../../sim-core/conventions/packed.ts';
import type { DifferenceBranch } from '../../../model/trace-index/difference.ts';
import { formatData } from '../../../model/text/format-data.ts';

export interface ContextRow {
  /** Names from the root, each preceded by a slash. */
  readonly path: string;
  readonly level: number;
  readonly branch: DifferenceBranch;
  /** Null if the row cannot be expanded. */
  readonly open: boolean | null;
  /** Number of hidden list items, in a "… more" row. Otherwise 0. */
  readonly more: number;
  readonly place: number;
  readonly of: number;
}

/** Branches that the user expanded or collapsed, and how often each long list was extended. */
export interface ExpandedPaths {
  readonly [path: string]: boolean;
}

export interface ListLengths {
  readonly [path: string]: number;
}

/** Number of list items shown initially, and added by each extension. */
export const INITIAL_ITEMS = 40;
const MORE = 200;

/** Returns the rows below the root. The root itself has no row. */
export function buildRows(
  root: DifferenceBranch,
  opened: ExpandedPaths,
  lengths: ListLengths,
): readonly ContextRow[] {
  const rows: ContextRow[] = [];
  addBranches({ branch: root, path: '', level: 0 });
  return rows;

  function addBranches({
    branch,
    path,
    level,
  }: Pick<ContextRow, 'branch' | 'path' | 'level'>): void {
    const branches = branch.branches.filter(({ name }) => name !== CLASS);
    const limit = INITIAL_ITEMS + MORE * (lengths[path] ?? 0);
    const beginning = branches.slice(0, limit);
    const changed = branches.slice(limit).filter(({ became }) => became !== 'same');
    const listed = [...beginning, ...changed.slice(0, MORE)];
    listed.forEach((each, place) => {
      const row = {
        path: `${path}/${each.name}${each.became === 'removed' ? '−' : ''}`,
        level: level + 1,
        branch: each,
        more: 0,
        place: place + 1,
        of: branches.length,
      };
      const open = isOpen(row.path, each, opened);
      rows.push({ ...row, open });
      if (open) addBranches(row);
    });
    const more = branches.length - listed.length;
    if (more > 0) {
      const end = { place: listed.length + 1, of: branches.length };
      rows.push({ path: `${path}/…`, level: level + 1, branch, open: null, more, ...end });
    }
  }
}

/**
 * Returns whether a branch is expanded, or null if it cannot be expanded, such as a short,
 * unchanged value. A changed value is expanded by default.
 */
function isOpen(path: string, branch: DifferenceBranch, opened: ExpandedPaths): boolean | null {
  if (branch.branches.length === 0) return null;
  const changed = branch.became === 'changed';
  if (!changed && isShort(branch)) return null;
  return opened[path] ?? changed;
}

/** Maximum length of a value that is shown on one line. */
const SHORT = 28;

function isShort({ value, branches }: DifferenceBranch): boolean {
  return branches.length <= SHORT && formatData(value).length <= SHORT;
}
