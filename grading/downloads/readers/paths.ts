/** Parts of a path that has forward slashes. An archive counts as a folder. */

/** Returns '' for a file at the top. */
export function getFolder(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}

export function getName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** The name without its extension. */
export function getStem(path: string): string {
  return getName(path).replace(/(?<=.)\.[^.]*$/, '');
}

export function listFolders(path: string): readonly string[] {
  return path.split('/').slice(0, -1);
}

/** Lists the paths of the folders around a file, from the outermost. */
export function listAncestors(path: string): readonly string[] {
  return listFolders(path).map((_, depth, names) => names.slice(0, depth + 1).join('/'));
}

export function resolvePath(folder: string, relative: string): string {
  const names = relative.startsWith('/') || folder === '' ? [] : folder.split('/');
  for (const name of relative.split('/')) {
    if (name === '..') names.pop();
    else if (name !== '.' && name !== '') names.push(name);
  }
  return names.join('/');
}

/** Counts the names at the start that all lists have in common. */
export function countShared(lists: readonly (readonly string[])[]): number {
  const [first = []] = lists;
  const differing = first.findIndex((name, depth) => lists.some((one) => one[depth] !== name));
  return differing < 0 ? first.length : differing;
}
