/**
 * Reference model of the KVS for a single client: a nested map and a list of snapshots, without
 * hashes, ranks or events. A client that waits for each response must get the same results from the
 * real KVS.
 */
export type Step =
  | Write
  | { readonly do: 'unlink' | 'get'; readonly key: string }
  /** Saves the current version for later reads. */
  | { readonly do: 'version' }
  /** Reads from a saved version. */
  | { readonly do: 'get then'; readonly key: string; readonly which: number };

type PlainNode = string | Map<string, PlainNode>;

interface Write {
  readonly do: 'put' | 'append';
  readonly key: string;
  readonly value: string;
}

/** Result of a step: a value or an error name. */
export type StepResult = { readonly value: string | number | null } | { readonly error: string };

const OK: StepResult = { value: null };

export function plainStore() {
  let root = new Map<string, PlainNode>();
  let commits = 0;
  const remembered: Map<string, PlainNode>[] = [];

  function commit(change: (copy: Map<string, PlainNode>) => StepResult): StepResult {
    const copy = copyTree(root);
    const result = change(copy);
    if ('error' in result) return result;
    root = copy;
    commits++;
    return result;
  }
  return (step: Step): StepResult => {
    switch (step.do) {
      case 'put':
      case 'append':
        return commit((copy) => write(copy, step));
      case 'unlink':
        return commit((copy) => {
          findDirectory(copy, step.key, false)?.delete(getBaseName(step.key));
          return OK;
        });
      case 'get':
        return read(root, step.key);
      case 'version':
        remembered.push(copyTree(root));
        return { value: commits };
      case 'get then':
        return read(remembered[step.which % remembered.length] ?? root, step.key);
    }
  };
}

function copyTree(directory: ReadonlyMap<string, PlainNode>): Map<string, PlainNode> {
  return new Map(
    [...directory].map(([name, held]) => [name, held instanceof Map ? copyTree(held) : held]),
  );
}

function write(copy: Map<string, PlainNode>, { do: operation, key, value }: Write): StepResult {
  const directory = findDirectory(copy, key, true);
  const before = directory?.get(getBaseName(key));
  if (operation === 'append' && before instanceof Map) return { error: 'EISDIR' };
  directory?.set(getBaseName(key), operation === 'append' ? `${before ?? ''}${value}` : value);
  return OK;
}

function read(root: Map<string, PlainNode>, key: string): StepResult {
  const found = findDirectory(root, key, false)?.get(getBaseName(key));
  if (found === undefined) return { error: 'ENOENT' };
  return found instanceof Map ? { error: 'EISDIR' } : { value: found };
}

/**
 * Returns a key's parent directory. With `create`, missing directories are created and replace any
 * value on the path.
 */
function findDirectory(root: Map<string, PlainNode>, key: string, create: boolean) {
  let directory = root;
  for (const name of key.split('.').slice(0, -1)) {
    const next = directory.get(name);
    if (next instanceof Map) {
      directory = next;
      continue;
    }
    if (!create) return undefined;
    const created = new Map<string, PlainNode>();
    directory.set(name, created);
    directory = created;
  }
  return directory;
}

function getBaseName(key: string): string {
  return key.split('.').at(-1) ?? '';
}
