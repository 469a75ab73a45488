/** Each claim of the KVS contract, holding and violated, on hand-written runs. */
import { describe, expect, it } from 'vitest';
import type { Judgement } from '../../../../sim-core/checkers/claims/claim.ts';
import type { Fact } from '../../../../sim-core/trace/event.ts';
import {
  begins,
  crashes,
  ends,
  sends,
  reports,
} from '../../../../sim-core/testing/events/request-events.ts';
import {
  event,
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { contract } from './claims.ts';
import { PRIMARY } from '../nodes/messages.ts';

describe('root-seq-never-decreases', () => {
  const adopts = (node: string, version: number, store = PRIMARY) =>
    reports(node, { fact: 'adopted', store, version });

  it('holds if each root is newer than the previous one', () => {
    const events = [adopts('rank0', 1), adopts('rank0', 2), adopts('rank1', 1), adopts('rank1', 3)];
    expect(check('root-seq-never-decreases', events)).toMatchObject({
      outcome: 'holds',
      premises: 4,
    });
  });

  it('is violated if a rank goes back or adopts a root twice', () => {
    for (const version of [1, 2]) {
      const events = [adopts('rank1', 2), adopts('rank0', 1), adopts('rank1', version)];
      expect(check('root-seq-never-decreases', events)).toMatchObject(violatedAt([0, 2]));
    }
  });

  it('allows a restarted rank or a recreated namespace to start over', () => {
    const restarted = [adopts('rank0', 2), crashes('rank0'), adopts('rank0', 1)];
    expect(check('root-seq-never-decreases', restarted).outcome).toBe('holds');
    const recreated = [adopts('rank0', 2, 'x'), adopts('rank0', 1, 'x')];
    expect(check('root-seq-never-decreases', recreated)).toMatchObject({ premises: 0 });
  });
});

describe('each-commit-name-answered-once', () => {
  const name = 'each-commit-name-answered-once';
  const commits = [begins('A', 'A#1', 'commit', 'k'), sends('A', 'rank1', 'A#1')];
  const answers = sends('rank1', 'A', 'A#1');

  it('holds with one response, even an error', () => {
    const events = [...commits, sends('rank1', 'rank0', 'A#1'), answers, ends('A', 'A#1', 'fail')];
    expect(check(name, events)).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('is violated by two responses, or by none in a run that was not cut short', () => {
    expect(check(name, commits)).toMatchObject(violatedAt([0]));
    expect(check(name, commits, true).outcome).toBe('unknown');
    const twice = [...commits, answers, answers];
    expect(check(name, twice)).toMatchObject(violatedAt([0, 2, 3]));
    expect(check(name, twice, true).outcome).toBe('violated');
  });

  it('covers asynchronous commits', () => {
    const started = [sends('A', 'rank1', 'A#1'), committed('A#1', 1)];
    expect(check(name, started).sentence).toBe("A's commit got no response.");
    expect(check(name, [...started, answers])).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('ignores a client that crashed or lost its broker', () => {
    for (const gone of [crashes('A'), event('linkDown', { node: 'A', peer: 'rank1' })]) {
      expect(check(name, [...commits, gone]).outcome).toBe('holds');
      expect(check(name, [gone, ...commits]).outcome).toBe('violated');
    }
  });
});

describe('read-your-writes', () => {
  const writes = commit('A#1', 2);

  it('holds for the written version and later ones', () => {
    for (const version of [2, 3]) {
      const events = [...writes, ...lookup('A#2', version)];
      expect(check('read-your-writes', events)).toMatchObject({ outcome: 'holds', premises: 1 });
    }
  });

  it('is violated by a lookup or a new watch that reads an older version', () => {
    for (const reads of [lookup('A#2', 1), watch('A#2', 1)]) {
      expect(check('read-your-writes', [...writes, ...reads]).outcome).toBe('violated');
    }
  });

  it('ignores a watch that started before the write', () => {
    const [sent, ...answered] = watch('A#2', 1);
    const events = [...(sent ? [sent] : []), ...writes, ...answered];
    expect(check('read-your-writes', events)).toMatchObject({ outcome: 'holds', premises: 0 });
  });

  it('ignores explicit versions and other namespaces', () => {
    for (const store of [null, 'x']) {
      const events = [...writes, ...lookup('A#2', 0, store)];
      expect(check('read-your-writes', events)).toMatchObject({ outcome: 'holds', premises: 0 });
    }
  });
});

describe('monotonic-reads', () => {
  it('treats lookups and watches the same', () => {
    for (const first of [lookup('A#1', 2), watch('A#1', 2)]) {
      const verdict = check('monotonic-reads', [...first, ...lookup('A#2', 2)]);
      expect(verdict).toMatchObject({ outcome: 'holds', premises: 1 });
      for (const second of [lookup('A#2', 1), watch('A#2', 1)]) {
        expect(check('monotonic-reads', [...first, ...second]).outcome).toBe('violated');
      }
    }
  });

  it('is checked per client', () => {
    const events = [...lookup('A#1', 2), ...lookup('B#1', 1)];
    expect(check('monotonic-reads', events)).toMatchObject({ outcome: 'holds', premises: 0 });
  });
});

describe('wait-version-never-early', () => {
  const waits = (actual: number, store?: string) => [
    event('begin', {
      node: 'A',
      type: 'wait_version',
      request: 'A#1',
      data: { process: 0, key: '.', args: { rootseq: 3 } },
    }),
    reads('A#1', actual, store),
    ends('A', 'A#1'),
  ];

  it('holds if the rank has that version or a later one', () => {
    for (const actual of [3, 4]) {
      const verdict = check('wait-version-never-early', waits(actual));
      expect(verdict).toMatchObject({ outcome: 'holds', premises: 1 });
    }
  });

  it('is violated if the rank is still behind', () => {
    expect(check('wait-version-never-early', waits(2))).toMatchObject(violatedAt([0, 2]));
    expect(check('wait-version-never-early', waits(2, 'x'))).toMatchObject({ premises: 0 });
  });
});

describe('watch-stream-in-commit-order', () => {
  const events = (...versions: readonly number[]) => [
    watchStart(),
    ...versions.map((version) => notification(version, 'x')),
  ];

  it('holds if the watch never goes back', () => {
    const verdict = check('watch-stream-in-commit-order', events(1, 2, 2, 5));
    expect(verdict).toMatchObject({ outcome: 'holds', premises: 4 });
  });

  it('is violated by an older version after a newer one', () => {
    const verdict = check('watch-stream-in-commit-order', events(1, 3, 2));
    expect(verdict).toMatchObject({ outcome: 'violated', witness: [2, 3] });
  });
});

describe('append-stream-is-a-prefix', () => {
  const name = 'append-stream-is-a-prefix';
  const log = [
    committed('B#1', 1, 'a'),
    committed('B#2', 3, 'ab'),
    committed('B#3', 4, 'x', 'other'),
  ];

  it('holds if the chunks form a prefix of the value', () => {
    const events = [...log, watchStart(true), notification(4, 'a'), notification(4, 'b')];
    expect(check(name, events)).toMatchObject({ outcome: 'holds', premises: 2 });
  });

  it('is violated by other chunks, even in a version that wrote another key', () => {
    const duplicated = [...log, watchStart(true), notification(4, 'a'), notification(4, 'a')];
    expect(check(name, duplicated)).toMatchObject(violatedAt([1, 5]));
    expect(check(name, duplicated).sentence).toBe('A.1 was sent aa, but log was ab.');
  });

  it('compares with the value in the reported version', () => {
    const early = [...log, watchStart(true), notification(1, 'ab')];
    expect(check(name, early)).toMatchObject(violatedAt([0, 4]));
  });

  it('ignores other namespaces and values written as part of a directory', () => {
    const elsewhere = committed('B#4', 4, 'q', 'log', 'x');
    expect(check(name, [...log, elsewhere, watchStart(true), notification(4, 'ab')]).outcome).toBe(
      'holds',
    );
    const above = reports('rank0', {
      fact: 'committed',
      store: PRIMARY,
      key: 'logs',
      version: 5,
      value: { type: 'dir', data: {} },
    });
    const within = [committed('B#1', 1, 'a', 'logs.log'), above, watchStart(true, 'logs.log')];
    expect(check(name, [...within, notification(5, 'new', 'logs.log')]).outcome).toBe('holds');
  });
});

/** Returns the verdict of the named contract claim on a run. */
function check(name: string, events: readonly EventBuilder[], cut = false): Judgement {
  const claim = contract().find((one) => one.name === name);
  if (!claim) throw new Error(`The contract has no claim ${name}`);
  return judgeEvents(claim, events, cut);
}

function violatedAt(witness: readonly number[]) {
  return { outcome: 'violated', witness };
}

function requestFact(request: string, { fact, ...data }: Fact): EventBuilder {
  return event('fact', { node: 'rank0', type: fact, request, data });
}

function committed(
  request: string,
  version: number,
  value = 'x',
  key = 'log',
  store = PRIMARY,
): EventBuilder {
  return requestFact(request, { fact: 'committed', store, key, version, value });
}

/** @param store null where the client named the version */
function reads(request: string, version: number, store: string | null = PRIMARY): EventBuilder {
  const read = { fact: 'read', key: 'log', version } as const;
  return requestFact(request, store === null ? read : { ...read, store });
}

function commit(request: string, version: number): EventBuilder[] {
  return [begins('A', request, 'commit', 'log'), committed(request, version), ends('A', request)];
}

/** A blocking lookup. */
function lookup(request: string, version: number, store?: string | null): EventBuilder[] {
  const [node = ''] = request.split('#');
  return [begins(node, request, 'lookup'), reads(request, version, store), ends(node, request)];
}

/** An asynchronous watch, up to its first response. */
function watch(request: string, version: number): EventBuilder[] {
  const arrives = event('deliver', { node: 'A', peer: 'rank0', request });
  return [sends('A', 'rank0', request), reads(request, version), arrives];
}

function watchStart(pieces = false, key = 'log'): EventBuilder {
  const watches = { fact: 'watches', watcher: 'A.1', store: PRIMARY, keys: { key } } as const;
  return reports('rank0', { ...watches, after: 1, ...(pieces ? { pieces } : {}) });
}

function notification(version: number, value: string, key = 'log'): EventBuilder {
  return reports('rank0', { fact: 'observed', watcher: 'A.1', key, version, value, response: 1 });
}
