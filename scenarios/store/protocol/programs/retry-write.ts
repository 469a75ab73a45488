/**
 * A program that writes its value to an entry and keeps trying after a timeout. It records its
 * conclusion as a fact: *believes* that its value is stored, or *noticed* that another client was
 * first.
 */
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits, type Path } from '../../../shared/program/index.ts';
import type { StoreResult } from '../nodes/messages.ts';
import { invoke, isOk, isUnknown } from './calls.ts';
import { backoffTimer, countFailure, shouldBackOff, type BackoffState } from './backoff.ts';

export interface RetryOptions {
  readonly alias: string;
  /** A value that no other client writes, so the program can recognise it. */
  readonly content: string;
  readonly write: 'put' | 'update';
  /** Reaction to a timeout: retry the write, or read the entry. */
  readonly onSilence: 'write again' | 'look';
  /** Maximum delay before the program starts. */
  readonly think: Micros;
}

/** Base delay between attempts after many timeouts. */
const BACKOFF = ms(50);

export function retryWrite({ alias, content, write, onSilence, think }: RetryOptions): Part {
  const writeIt = () => invoke({ type: write, alias, content });
  const get = () => invoke({ type: 'get', alias });
  const isMine = (_: unknown, result: StoreResult) => result.content === content;
  const mine: Path<BackoffState, StoreResult> = {
    states: () => ({ fact: 'believes', about: alias, value: content }),
    go: 'done',
  };
  const others: Path<BackoffState, StoreResult> = {
    states: (_, result): Fact => ({ fact: 'noticed', about: alias, value: result.content }),
    go: 'done',
  };
  const next = onSilence === 'look' ? 'looking' : 'writing';
  const needsBackoff = (backoff: BackoffState, result: StoreResult) =>
    isUnknown(backoff, result) && shouldBackOff(backoff);
  const onTimeout: readonly Path<BackoffState, StoreResult>[] = [
    { if: needsBackoff, learns: countFailure, go: 'resting' },
    { if: isUnknown, learns: countFailure, go: next },
  ];

  return programPart<BackoffState, StoreResult>({
    memory: {},
    // A write from before the restart has an unknown outcome, like one that timed out.
    restarted: () => (onSilence === 'look' ? countFailure({}) : {}),
    begins: 'thinking',
    timers: { think: { low: 0, high: think }, rest: backoffTimer(BACKOFF) },
    states: {
      thinking: { waits: { think: [{ if: mayHaveWritten, go: next }, 'writing'] } },
      writing: asks(writeIt, { ...mine, if: isOk }, ...onTimeout, others),
      looking: asks(get, { ...mine, if: isMine }, { ...others, if: isOk }, ...onTimeout, 'writing'),
      resting: waits('rest', next),
      done: {},
    },
  });
}

function mayHaveWritten({ vain = 0 }: BackoffState): boolean {
  return vain > 0;
}
