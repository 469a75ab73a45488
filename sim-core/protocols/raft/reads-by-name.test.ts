import { describe, expect, it } from 'vitest';
import type { Read } from './reads.ts';
import * as reads from './reads.ts';
import { roundOf } from './reads-by-name.ts';
import type { Server } from './server.ts';
import { log, reply, server } from './testing/servers.ts';

const leader = server({
  currentTerm: 3,
  log: log('3'),
  commitIndex: 1,
  mistake: 'names rounds after reads',
});

describe('a round that is named after a read', () => {
  it('confirms that read and all that have waited longer', () => {
    const confirmed = answered(ask(leader, 'B#1', 'A#1', 'C#1'), 'A#1');
    expect(namesOf(reads.readableOf(confirmed))).toEqual(['B#1', 'A#1']);
  });

  it('confirms nothing if the read is no longer pending', () => {
    expect(reads.hasReadable(answered(ask(leader, 'B#1'), 'A#1'))).toBe(false);
  });

  it('takes the newest read’s name in every heartbeat', () => {
    const { reading = reads.NO_READS } = ask(leader, 'B#1', 'A#1');
    expect(roundOf(leader, reading)).toBe('A#1');
    expect(roundOf(leader, { ...reading, waiting: [] })).toBe(reading.round);
  });

  it('keeps a retried read in its position', () => {
    expect(namesOf(ask(leader, 'A#1', 'B#1', 'A#1').reading?.waiting ?? [])).toEqual([
      'A#1',
      'B#1',
    ]);
  });
});

/** Submits reads in turn. Each gets its read index before the next arrives. */
function ask(first: Server, ...names: readonly string[]): Server {
  return names.reduce((before, request) => {
    const [from = ''] = request.split('#');
    const query = { type: 'ClientQuery', from, request, query: null } as const;
    const taken = { ...before, ...reads.takeRead(before, query) };
    return { ...taken, ...reads.placeReads(taken) };
  }, first);
}

function answered(asked: Server, round: string): Server {
  return { ...asked, ...reads.acknowledge(asked, reply({ round })) };
}

function namesOf(waiting: readonly Read[]): readonly string[] {
  return waiting.map(({ request }) => request);
}
