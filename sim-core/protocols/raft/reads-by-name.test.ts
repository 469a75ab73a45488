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

describe('a round that has the name of a read', () => {
  it('confirms that read and all that have waited for longer', () => {
    const confirmed = answered(ask(leader, 'B#1', 'A#1', 'C#1'), 'A#1');
    expect(namesOf(reads.readableOf(confirmed))).toEqual(['B#1', 'A#1']);
  });

  it('confirms nothing that is not waiting any more', () => {
    expect(reads.hasReadable(answered(ask(leader, 'B#1'), 'A#1'))).toBe(false);
  });

  it('is the newest read’s, in every heartbeat', () => {
    const { reading = reads.NO_READS } = ask(leader, 'B#1', 'A#1');
    expect(roundOf(leader, reading)).toBe('A#1');
    expect(roundOf(leader, { ...reading, waiting: [] })).toBe(reading.round);
  });

  it('leaves a read that is asked again in its place', () => {
    expect(namesOf(ask(leader, 'A#1', 'B#1', 'A#1').reading?.waiting ?? [])).toEqual([
      'A#1',
      'B#1',
    ]);
  });
});

/** Each is asked and gets its index before the next one comes. */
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
