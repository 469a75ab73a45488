/** Keyboard shortcuts shown beside edits in menus. The key table defines the actual bindings. */
import type { Edit } from './offers/edit.ts';

const KEYS: Readonly<Record<string, string>> = {
  drop: 'Delete',
  crash: 'X',
  restart: 'X',
  partition: 'P',
};

export function getShortcut({ id }: Edit): string | null {
  return KEYS[id] ?? null;
}
