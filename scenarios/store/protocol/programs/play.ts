/**
 * A film player. It streams a film, shows each chunk as it arrives, and treats everything shown as
 * the film. Its reaction to `conflict` is configurable.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits } from '../../../shared/program/index.ts';
import type { StreamCall, StreamResult } from '../nodes/stream.machine.ts';

export interface Player {
  readonly alias: string;
  readonly afterConflict: AfterConflict;
  /** Maximum delay before opening the film. `show` is the maximum time to show a chunk. */
  readonly think: Micros;
  readonly show: Micros;
}

export type AfterConflict =
  | 'stops'
  /** "It may set the offset to the previous position if need be" (manual, "Streaming"). */
  | 'goes on where it was'
  | 'starts over';

type Memory = {
  /** All chunks shown so far, concatenated. */
  readonly shown: string;
};

export function play({ alias, afterConflict, think, show }: Player): Part {
  const open = () => ask({ type: 'open_stream', alias });
  const get = () => ask({ type: 'get_stream' });
  const close = () => ask({ type: 'close_stream' });
  const seek = ({ shown }: Memory) => ask({ type: 'set_stream_offset', offset: shown.length });

  const filmComplete = (memory: Memory, { content }: StreamResult): Fact => {
    return { fact: 'believes', about: alias, value: memory.shown + (content ?? '') };
  };
  const isGone = (): Fact => ({ fact: 'noticed', about: alias, value: null });
  const resumes = afterConflict === 'goes on where it was';

  return programPart<Memory, StreamResult>({
    memory: { shown: '' },
    begins: 'thinking',
    timers: { think: { low: 0, high: think }, show: { low: 0, high: show } },
    states: {
      thinking: waits('think', 'opening'),
      opening: asks(open, { if: isOk, go: 'reading' }, { if: isUnknown, go: 'opening' }, 'done'),
      reading: asks(
        get,
        { if: isAtEnd, states: filmComplete, learns: add, go: 'closing' },
        { if: isOk, learns: add, go: 'showing' },
        { if: isUnknown, go: 'reading' },
        { states: isGone, go: afterConflict === 'stops' ? 'closing' : 'closingForAnother' },
      ),
      showing: waits('show', 'reading'),
      closing: asks(close, 'done'),
      closingForAnother: asks(close, resumes ? 'reopening' : { learns: forget, go: 'opening' }),
      reopening: asks(
        open,
        { if: isOk, go: 'seeking' },
        { if: isUnknown, go: 'reopening' },
        'done',
      ),
      seeking: asks(seek, { if: isOk, go: 'reading' }, 'closing'),
      done: {},
    },
  });
}

function ask({ type, ...payload }: StreamCall): PartCall {
  return { part: 'stream', type, payload };
}

function isOk(_memory: Memory, { outcome }: StreamResult): boolean {
  return outcome === 'ok';
}

function isUnknown(_memory: Memory, { outcome }: StreamResult): boolean {
  return outcome === 'info';
}

function isAtEnd(_memory: Memory, { outcome, current_offset, entry_size }: StreamResult): boolean {
  return outcome === 'ok' && current_offset === entry_size;
}

function add({ shown }: Memory, { content }: StreamResult): Partial<Memory> {
  return { shown: shown + (content ?? '') };
}

function forget(): Partial<Memory> {
  return { shown: '' };
}
