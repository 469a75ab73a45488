/** Each claim of the KVS contract, holding and violated, on hand-written runs. */
import { describe, expect, it } from 'vitest';
import type { Judgement } from '../../checkers/claim.ts';
import type { Fact } from '../../trace/event.ts';
import { begins, crashes, ends, sends, states } from '../../testing/posted.ts';
import { event, judged, type Said } from '../../testing/told.ts';
import { contract } from './claims.ts';
import { PRIMARY } from './messages.ts';

describe('root-seq-never-decreases', () => {
  const adopts = (node: string, version: number, store = PRIMARY) =>
    states(node, { fact: 'adopted', store, version });

  it('holds if each root is newer than the previous one', () => {
    const told = [adopts('rank0', 1), adopts('rank0', 2), adopts('rank1', 1), adopts('rank1', 3)];
    expect(asked('root-seq-never-decreases', told)).toMatchObject({
      outcome: 'holds',
      premises: 4,
    });
  });

  it('is violated if a rank goes back or adopts a root twice', () => {
    for (const version of [1, 2]) {
      const told = [adopts('rank1', 2), adopts('rank0', 1), adopts('rank1', version)];
      expect(asked('root-seq-never-decreases', told)).toMatchObject(broken([0, 2]));
    }
  });

  it('allows a restarted rank or a recreated namespace to start over', () => {
    const restarted = [adopts('rank0', 2), crashes('rank0'), adopts('rank0', 1)];
    expect(asked('root-seq-never-decreases', restarted).outcome).toBe('holds');
    const madeAgain = [adopts('rank0', 2, 'x'), adopts('rank0', 1, 'x')];
    expect(asked('root-seq-never-decreases', madeAgain)).toMatchObject({ premises: 0 });
  });
});

describe('each-commit-name-answered-once', () => {
  const name = 'each-commit-name-answered-once';
  const commits = [begins('A', 'A#1', 'commit', 'k'), sends('A', 'rank1', 'A#1')];
  const answers = sends('rank1', 'A', 'A#1');

  it('holds with one response, even an error', () => {
    const told = [...commits, sends('rank1', 'rank0', 'A#1'), answers, ends('A', 'A#1', 'fail')];
    expect(asked(name, told)).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('is violated by two responses, or by none in a run that was not cut short', () => {
    expect(asked(name, commits)).toMatchObject(broken([0]));
    expect(asked(name, commits, true).outcome).toBe('unknown');
    const twice = [...commits, answers, answers];
    expect(asked(name, twice)).toMatchObject(broken([0, 2, 3]));
    expect(asked(name, twice, true).outcome).toBe('violated');
  });

  it('covers fences and asynchronous commits', () => {
    const fence = [begins('A', 'A#1', 'fence', 'up'), sends('A', 'rank1', 'A#1')];
    expect(asked(name, fence).sentence).toBe("A's fence of up got no response.");
    const started = [sends('A', 'rank1', 'A#1'), makes('A#1', 1)];
    expect(asked(name, started).sentence).toBe("A's commit got no response.");
    expect(asked(name, [...started, answers])).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('ignores a client that crashed or lost its broker', () => {
    for (const gone of [crashes('A'), event('linkDown', { node: 'A', peer: 'rank1' })]) {
      expect(asked(name, [...commits, gone]).outcome).toBe('holds');
      expect(asked(name, [gone, ...commits]).outcome).toBe('violated');
    }
  });
});

describe('read-your-writes', () => {
  const writes = commit('A#1', 2);

  it('holds for the written version and later ones', () => {
    for (const version of [2, 3]) {
      const told = [...writes, ...lookup('A#2', version)];
      expect(asked('read-your-writes', told)).toMatchObject({ outcome: 'holds', premises: 1 });
    }
  });

  it('is violated by a lookup or a new watch that reads an older version', () => {
    for (const reads of [lookup('A#2', 1), watch('A#2', 1)]) {
      expect(asked('read-your-writes', [...writes, ...reads]).outcome).toBe('violated');
    }
  });

  it('ignores a watch that started before the write', () => {
    const [sent, ...answered] = watch('A#2', 1);
    const told = [...(sent ? [sent] : []), ...writes, ...answered];
    expect(asked('read-your-writes', told)).toMatchObject({ outcome: 'holds', premises: 0 });
  });

  it('ignores explicit versions and other namespaces', () => {
    for (const store of [null, 'x']) {
      const told = [...writes, ...lookup('A#2', 0, store)];
      expect(asked('read-your-writes', told)).toMatchObject({ outcome: 'holds', premises: 0 });
    }
  });
});

describe('monotonic-reads', () => {
  it('treats lookups and watches the same', () => {
    for (const first of [lookup('A#1', 2), watch('A#1', 2)]) {
      const kept = asked('monotonic-reads', [...first, ...lookup('A#2', 2)]);
      expect(kept).toMatchObject({ outcome: 'holds', premises: 1 });
      for (const second of [lookup('A#2', 1), watch('A#2', 1)]) {
        expect(asked('monotonic-reads', [...first, ...second]).outcome).toBe('violated');
      }
    }
  });

  it('is checked per client', () => {
    const told = [...lookup('A#1', 2), ...lookup('B#1', 1)];
    expect(asked('monotonic-reads', told)).toMatchObject({ outcome: 'holds', premises: 0 });
  });
});

describe('wait-version-never-early', () => {
  const waits = (had: number, store?: string) => [
    event('begin', {
      node: 'A',
      type: 'wait_version',
      request: 'A#1',
      data: { process: 0, key: '.', args: { rootseq: 3 } },
    }),
    reads('A#1', had, store),
    ends('A', 'A#1'),
  ];

  it('holds if the rank has that version or a later one', () => {
    for (const had of [3, 4]) {
      const verdict = asked('wait-version-never-early', waits(had));
      expect(verdict).toMatchObject({ outcome: 'holds', premises: 1 });
    }
  });

  it('is violated if the rank is still behind', () => {
    expect(asked('wait-version-never-early', waits(2))).toMatchObject(broken([0, 2]));
    expect(asked('wait-version-never-early', waits(2, 'x'))).toMatchObject({ premises: 0 });
  });
});

describe('watch-stream-in-commit-order', () => {
  const told = (...versions: readonly number[]) => [
    follows(),
    ...versions.map((version) => tells(version, 'x')),
  ];

  it('holds if the watch never goes back', () => {
    const verdict = asked('watch-stream-in-commit-order', told(1, 2, 2, 5));
    expect(verdict).toMatchObject({ outcome: 'holds', premises: 4 });
  });

  it('is violated by an older version after a newer one', () => {
    const verdict = asked('watch-stream-in-commit-order', told(1, 3, 2));
    expect(verdict).toMatchObject({ outcome: 'violated', witness: [2, 3] });
  });
});

describe('append-stream-is-a-prefix', () => {
  const name = 'append-stream-is-a-prefix';
  const log = [makes('B#1', 1, 'a'), makes('B#2', 3, 'ab'), makes('B#3', 4, 'x', 'other')];

  it('holds if the chunks form a prefix of the value', () => {
    const told = [...log, follows(true), tells(4, 'a'), tells(4, 'b')];
    expect(asked(name, told)).toMatchObject({ outcome: 'holds', premises: 2 });
  });

  it('is violated by other chunks, even in a version that wrote another key', () => {
    const doubled = [...log, follows(true), tells(4, 'a'), tells(4, 'a')];
    expect(asked(name, doubled)).toMatchObject(broken([1, 5]));
    expect(asked(name, doubled).sentence).toBe('A.1 received aa, but log was ab.');
  });

  it('compares with the value in the reported version', () => {
    const early = [...log, follows(true), tells(1, 'ab')];
    expect(asked(name, early)).toMatchObject(broken([0, 4]));
  });

  it('ignores other namespaces and values written as part of a directory', () => {
    const elsewhere = makes('B#4', 4, 'q', 'log', 'x');
    expect(asked(name, [...log, elsewhere, follows(true), tells(4, 'ab')]).outcome).toBe('holds');
    const above = states('rank0', {
      fact: 'committed',
      store: PRIMARY,
      key: 'logs',
      version: 5,
      value: { type: 'dir', data: {} },
    });
    const within = [makes('B#1', 1, 'a', 'logs.log'), above, follows(true, 'logs.log')];
    expect(asked(name, [...within, tells(5, 'new', 'logs.log')]).outcome).toBe('holds');
  });
});

/** Returns the verdict of the named contract claim on a run. */
function asked(name: string, told: readonly Said[], cut = false): Judgement {
  const claim = contract().find((one) => one.name === name);
  if (!claim) throw new Error(`The contract has no claim ${name}`);
  return judged(claim, told, cut);
}

function broken(witness: readonly number[]) {
  return { outcome: 'violated', witness };
}

function about(request: string, { fact, ...said }: Fact): Said {
  return event('fact', { node: 'rank0', type: fact, request, data: said });
}

function makes(request: string, version: number, value = 'x', key = 'log', store = PRIMARY): Said {
  return about(request, { fact: 'committed', store, key, version, value });
}

/** @param store null where the client named the version */
function reads(request: string, version: number, store: string | null = PRIMARY): Said {
  const read = { fact: 'read', key: 'log', version } as const;
  return about(request, store === null ? read : { ...read, store });
}

function commit(request: string, version: number): Said[] {
  return [begins('A', request, 'commit', 'log'), makes(request, version), ends('A', request)];
}

/** A blocking lookup. */
function lookup(request: string, version: number, store?: string | null): Said[] {
  const [node = ''] = request.split('#');
  return [begins(node, request, 'lookup'), reads(request, version, store), ends(node, request)];
}

/** An asynchronous watch, up to its first response. */
function watch(request: string, version: number): Said[] {
  const arrives = event('deliver', { node: 'A', peer: 'rank0', request });
  return [sends('A', 'rank0', request), reads(request, version), arrives];
}

function follows(pieces = false, key = 'log'): Said {
  const watches = { fact: 'watches', watcher: 'A.1', store: PRIMARY, keys: { key } } as const;
  return states('rank0', { ...watches, after: 1, ...(pieces ? { pieces } : {}) });
}

function tells(version: number, value: string, key = 'log'): Said {
  return states('rank0', { fact: 'observed', watcher: 'A.1', key, version, value, response: 1 });
}
