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

type Plain = string | Map<string, Plain>;

interface Write {
  readonly do: 'put' | 'append';
  readonly key: string;
  readonly value: string;
}

/** Result of a step: a value or an error name. */
export type Told = { readonly value: string | number | null } | { readonly error: string };

const OK: Told = { value: null };

export function plainStore() {
  let root = new Map<string, Plain>();
  let commits = 0;
  const remembered: Map<string, Plain>[] = [];

  function commit(change: (copy: Map<string, Plain>) => Told): Told {
    const copy = copyOf(root);
    const told = change(copy);
    if ('error' in told) return told;
    root = copy;
    commits++;
    return told;
  }
  return (step: Step): Told => {
    switch (step.do) {
      case 'put':
      case 'append':
        return commit((copy) => write(copy, step));
      case 'unlink':
        return commit((copy) => {
          directoryOf(copy, step.key, false)?.delete(nameOf(step.key));
          return OK;
        });
      case 'get':
        return read(root, step.key);
      case 'version':
        remembered.push(copyOf(root));
        return { value: commits };
      case 'get then':
        return read(remembered[step.which % remembered.length] ?? root, step.key);
    }
  };
}

function copyOf(directory: ReadonlyMap<string, Plain>): Map<string, Plain> {
  return new Map(
    [...directory].map(([name, held]) => [name, held instanceof Map ? copyOf(held) : held]),
  );
}

function write(copy: Map<string, Plain>, { do: how, key, value }: Write): Told {
  const directory = directoryOf(copy, key, true);
  const before = directory?.get(nameOf(key));
  if (how === 'append' && before instanceof Map) return { error: 'EISDIR' };
  directory?.set(nameOf(key), how === 'append' ? `${before ?? ''}${value}` : value);
  return OK;
}

function read(root: Map<string, Plain>, key: string): Told {
  const found = directoryOf(root, key, false)?.get(nameOf(key));
  if (found === undefined) return { error: 'ENOENT' };
  return found instanceof Map ? { error: 'EISDIR' } : { value: found };
}

/** Returns a key's parent directory. For a write it is created, replacing any value on the path. */
function directoryOf(root: Map<string, Plain>, key: string, makes: boolean) {
  let directory = root;
  for (const name of key.split('.').slice(0, -1)) {
    const next = directory.get(name);
    if (next instanceof Map) {
      directory = next;
      continue;
    }
    if (!makes) return undefined;
    const made = new Map<string, Plain>();
    directory.set(name, made);
    directory = made;
  }
  return directory;
}

function nameOf(key: string): string {
  return key.split('.').at(-1) ?? '';
}
