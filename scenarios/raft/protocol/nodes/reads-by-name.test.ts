import { describe, expect, it } from 'vitest';
import type { PendingRead } from './reads.ts';
import * as reads from './reads.ts';
import { getRound } from './reads-by-name.ts';
import type { Server } from './server.ts';
import { log, reply, server } from '../testing/servers.ts';

const leader = server({
  currentTerm: 3,
  log: log('3'),
  commitIndex: 1,
  mistake: 'names rounds after reads',
});

describe('a round that is named after a read', () => {
  it('confirms that read and all that have waited longer', () => {
    const confirmed = confirm(submit(leader, 'B#1', 'A#1', 'C#1'), 'A#1');
    expect(getRequestIds(reads.getReadable(confirmed))).toEqual(['B#1', 'A#1']);
  });

  it('confirms nothing if the read is no longer pending', () => {
    expect(reads.hasReadable(confirm(submit(leader, 'B#1'), 'A#1'))).toBe(false);
  });

  it('takes the newest read’s name in every heartbeat', () => {
    const { reading = reads.NO_READS } = submit(leader, 'B#1', 'A#1');
    expect(getRound(leader, reading)).toBe('A#1');
    expect(getRound(leader, { ...reading, waiting: [] })).toBe(reading.round);
  });

  it('keeps a retried read in its position', () => {
    expect(getRequestIds(submit(leader, 'A#1', 'B#1', 'A#1').reading?.waiting ?? [])).toEqual([
      'A#1',
      'B#1',
    ]);
  });
});

/** Submits reads in turn. Each gets its read index before the next arrives. */
function submit(first: Server, ...names: readonly string[]): Server {
  return names.reduce((before, request) => {
    const [from = ''] = request.split('#');
    const query = { type: 'ClientQuery', from, request, query: null } as const;
    const taken = { ...before, ...reads.queueRead(before, query) };
    return { ...taken, ...reads.assignReadIndex(taken) };
  }, first);
}

function confirm(before: Server, round: string): Server {
  return { ...before, ...reads.acknowledge(before, reply({ round })) };
}

function getRequestIds(waiting: readonly PendingRead[]): readonly string[] {
  return waiting.map(({ request }) => request);
}
