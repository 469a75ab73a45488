import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonical, type Json } from '../../base/json.ts';
import type { Instant } from '../../base/time.ts';
import { anyHistory, SMALL } from '../../testing/histories/any-history.ts';
import { byDepth } from '../../testing/depth.ts';
import { MemoryChecker } from '../../testing/memory-checker.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { checkLinearizability } from './linearizability.ts';
import { linearizableMemory } from './linearizable-memory.ts';
import { linearizable } from './linearizable.ts';
import { replayClaim } from '../claims/memory.ts';
import { toAnyModel, MODELS } from '../models/all.ts';
import { register } from '../models/register.ts';

const WORDS = { name: 'linearizable', kind: 'always', sentence: '', source: '' } as const;

describe.each(MODELS)('the online monitor for a $name', (model) => {
  it.each([
    ['many calls with unknown outcomes', { ...SMALL, losses: 20 }],
    ['one key', SMALL],
    ['three keys', { ...SMALL, keys: 3, operations: { min: 6, max: 9 } }],
  ] as const)('agrees with the offline checker: %s', async (_, style) => {
    const outcomes = new Set<string>();
    const property = fc.property(anyHistory(model, style), ({ history, initial }) => {
      const claim = linearizable(WORDS, model, { initial });
      const memory = linearizableMemory(model, { initial });
      const events = toEvents(history);
      const { outcome } = replayClaim(claim, memory, events, false);
      const { answer } = checkLinearizability(model, history, { initial });
      expect(outcome).toBe(answer === 'linearizable' ? 'holds' : 'violated');
      expect(new MemoryChecker(claim, memory).findProblem(events, false)).toBeNull();
      outcomes.add(outcome);
    });
    await fc.assert(property, { numRuns: byDepth(60, 200) });
    expect(outcomes).toEqual(new Set(['holds', 'violated']));
  });
});

describe('the monitor state for a register', () => {
  const model = toAnyModel(register);
  const getState = (...history: readonly Call[]) => {
    const claim = linearizable(WORDS, model);
    return replayClaim(claim, linearizableMemory(model, {}), toEvents(history), true).state;
  };
  const write = (node: string, value: number, begun: number, ended: number): Call => {
    const told = { outcome: 'ok', value: null, error: '' } as const;
    return { node, name: 'write', key: 'x', args: { value }, begun, ended, ...told };
  };

  it('excludes overwritten values', () => {
    expect(getState(write('A', 1, 0, 1), write('B', 2, 2, 3))).toEqual(
      getState(write('A', 2, 0, 1)),
    );
  });

  it('records which values an open read could have seen', () => {
    const read: Call = { ...write('B', 0, 0, Infinity), name: 'read', args: {}, outcome: 'info' };
    const after = (value: number) => getState(read, write('A', value, 1, 2), write('A', 3, 3, 4));
    expect(after(1)).not.toEqual(after(2));
  });

  it('includes both values of two concurrent writes, whichever began first', () => {
    const concurrentState = getState(write('A', 1, 0, 2), write('B', 2, 1, 3));
    expect(getState(write('A', 1, 1, 3), write('B', 2, 0, 2))).toEqual(concurrentState);
    expect(getState(write('A', 1, 0, 1), write('B', 2, 2, 3))).not.toEqual(concurrentState);
  });
});

type Call = Omit<HistoryOperation, 'process' | 'request' | 'point'>;

/** Half of the calls with an unknown outcome end at once with `info`. The rest stay open. */
function toEvents(history: readonly Call[]): TraceEvent[] {
  const events = history.flatMap((call, n) => {
    const { node, name, key, args, begun, ended, outcome, value, error } = call;
    const told = (kind: 'begin' | 'end', index: number, why: string, data: Json): TraceEvent => ({
      index,
      at: 0 as Instant,
      kind,
      node,
      part: '',
      peer: '',
      peerPart: '',
      type: name,
      cause: -1,
      n,
      copy: 0,
      request: '',
      why,
      data,
      text: canonical(data),
    });
    const begin = told('begin', begun, '', { process: 0, key, args });
    if (outcome === 'info' && n % 2 === 0) return [begin];
    return [begin, told('end', outcome === 'info' ? begun : ended, outcome, { value, error })];
  });
  return events.sort((a, b) => a.index - b.index).map((event, index) => ({ ...event, index }));
}
