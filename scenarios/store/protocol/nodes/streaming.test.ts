/** Tests stream chunks, and that no stream mixes two versions without reporting a conflict. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import { runTiny } from '../../../../sim-core/testing/tiny.ts';
import { playingClient, storeClient, storeServer, type AfterConflict } from '../index.ts';
import { invoke } from '../programs/calls.ts';
import { oneByOne } from '../programs/one-by-one.ts';
import { getStream, openStream } from './streaming.ts';

const entry = { content: 'abcdefg', version: 3 };

describe('a chunk of a stream', () => {
  const chunk = (token: number, offset: number) =>
    getStream(entry, { type: 'get_stream', alias: 'film', token, offset, buffer_size: 3 });

  it('fills the buffer, or is the rest of the entry', () => {
    expect([0, 3, 6].map((offset) => chunk(3, offset).returns)).toEqual(['abc', 'def', 'g']);
  });

  it('cannot start beyond the end', () => {
    expect(chunk(3, 7)).toEqual({ error: 'out_of_bounds' });
  });

  it('cannot come from another version, at any offset', () => {
    expect([0, 3, 7].map((offset) => chunk(2, offset).error)).toEqual(Array(3).fill('conflict'));
  });

  it('has the version at which its stream was opened', () => {
    expect(openStream(entry)).toEqual({ opens: { token: 3, entry_size: 7 } });
  });
});

describe('an entry that changes while it is streamed', () => {
  it('is never mixed by a player that stops or starts over on a conflict', async () => {
    await fc.assert(
      fc.property(anyPlayback, fc.constantFrom('stops', 'starts over'), (show, afterConflict) => {
        const { taken, contents, conflicts } = runPlayer(show, afterConflict);
        expect(taken.filter((content) => !contents.includes(content))).toEqual([]);
        if (afterConflict === 'starts over' || conflicts === 0) expect(taken).toHaveLength(1);
      }),
      { numRuns: 60 },
    );
  });

  it('is only mixed if the player got a conflict', async () => {
    const shows = (await fc.sample(anyPlayback, 60)).map((show) =>
      runPlayer(show, 'goes on where it was'),
    );
    const mixed = shows.filter(({ taken, contents }) =>
      taken.some((content) => !contents.includes(content)),
    );
    expect(mixed.length).toBeGreaterThan(5);
    expect(mixed.filter(({ conflicts }) => conflicts === 0)).toEqual([]);
  });
});

interface Playback {
  readonly seed: number;
  readonly bufferSize: number;
  /** The entry's successive values. */
  readonly contents: readonly string[];
}

/** Values have equal length and no common letter, so a mixture equals none of them. */
const anyPlayback: fc.Arbitrary<Playback> = fc.record({
  seed: fc.nat(),
  bufferSize: fc.integer({ min: 1, max: 6 }),
  contents: fc
    .record({ length: fc.integer({ min: 1, max: 9 }), count: fc.integer({ min: 1, max: 4 }) })
    .map(({ length, count }) =>
      ['a', 'b', 'c', 'd'].slice(0, count).map((one) => one.repeat(length)),
    ),
});

/** Returns the films that the player assembled and the number of conflicts it got. */
function runPlayer({ seed, bufferSize, contents }: Playback, afterConflict: AfterConflict) {
  const [film = '', ...cuts] = contents;
  const updates = cuts.map((content) => invoke({ type: 'update', alias: 'film', content }));
  const player = { alias: 'film', afterConflict, think: ms(10), show: ms(10), bufferSize };
  const latency = { shape: 'uniform', low: ms(1), high: ms(10) } as const;
  const { events } = runTiny({
    nodes: [
      playingClient('A', 'server', player),
      storeServer('server', { film }),
      ...(cuts.length > 0
        ? [storeClient('B', 'server', [oneByOne(updates, { think: ms(60), onSilence: 'go on' })])]
        : []),
    ],
    network: { links: 'ordered', rules: [{ type: 'latency', latency }] },
    seed,
  });
  const taken = events
    .filter(({ kind, type }) => kind === 'fact' && type === 'believes')
    .map(({ data }) => (data as { readonly value: string }).value);
  const conflicts = events.filter(({ kind, text }) => kind === 'end' && text.includes('conflict'));
  return { taken, contents, conflicts: conflicts.length };
}
