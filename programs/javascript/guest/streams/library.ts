/**
 * `node:stream`. It is Node's own code, from the package `readable-stream`, so it is the same on
 * every host. It loads on first use, because most programs need only `standard.ts`.
 */
import { refuse } from '../core/ending.ts';
import { host } from '../core/host.ts';
import { addStubs, refuseMembers } from '../core/stubs.ts';
import { ASYNC_DISPOSE } from '../core/symbols.ts';

type Library = typeof import('node:stream');

/** The default since Node 22. */
const HIGH_WATER_MARK = 65_536;

let library: Library | undefined;

export function loadStreams(): Library {
  return (library ??= complete(require('readable-stream/lib/stream.js')));
}

function complete(stream: Library): Library {
  stream.setDefaultHighWaterMark(false, HIGH_WATER_MARK);
  for (const name of ['Readable', 'Writable', 'Duplex'] as const)
    refuseMembers(name, stream[name], 'fromWeb() toWeb()');
  refuseMembers('Writable', stream.Writable, 'writeKnownBuffer()');
  Reflect.set(stream.Writable.prototype, ASYNC_DISPOSE, () => refuse('await using a Writable'));
  return addStubs('stream', stream, host.load('stream'));
}
