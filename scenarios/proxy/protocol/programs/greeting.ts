/**
 * Handshaking master. It broadcasts a hello until every worker has replied. A worker can only
 * receive the hello once it has subscribed.
 *
 *   starting --> joining --> greeting --> hearing --all--> telling --> done
 *                               ^            |
 *                               +--silence---+
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart } from '../../../shared/program/index.ts';
import { ibroadcast, makeProxy, receive, type Message, type Result } from '../nodes/calls.ts';

export interface GreetingOptions {
  readonly starts: Range;
  /** Number of workers to wait for. */
  readonly workers: number;
  readonly tells: () => PartCall;
}

/**
 * Workers that have replied. The names come from the payloads, because the source of a reply to a
 * broadcast is only a type.
 */
type Memory = { readonly there: readonly string[] };

/** Time to wait for replies before repeating the hello. */
const HELLO_TIMEOUT = ms(200);

export function greeting({ starts, workers, tells }: GreetingOptions): Part {
  const hello = { component_type: 'worker', tag: 'hello', session_type: 'notification' } as const;
  const addSender = ({ there }: Memory, { value }: Result): readonly string[] => {
    const name = String((value as Message).payload);
    return there.includes(name) ? there : [...there, name];
  };
  return programPart<Memory, Result>({
    memory: { there: [] },
    begins: 'starting',
    timers: { starts },
    states: {
      starting: { waits: { starts: 'joining' } },
      joining: asks(makeProxy, 'greeting'),
      greeting: asks(() => ibroadcast(hello), 'hearing'),
      hearing: asks<Memory, Result>(
        () => receive(HELLO_TIMEOUT),
        { if: (_memory, { value }) => value === null, go: 'greeting' },
        { if: (memory, result) => addSender(memory, result).length === workers, go: 'telling' },
        { learns: (memory, result) => ({ there: addSender(memory, result) }), go: 'hearing' },
      ),
      telling: asks(() => tells(), 'done'),
      done: {},
    },
  });
}
