/**
 * Test service with one method for each RPC style in RFC 6: immediate, deferred and out of order,
 * streaming, and cancellable.
 *
 *     echo.say {words}      {words}, immediately
 *     echo.hold {words}     the same, deferred until `echo.release`, in reverse order
 *     echo.count {to}       1, 2 ... and ENODATA; EPROTO if no stream is expected
 *     echo.watch {}         a response for each event `tick`, until it is cancelled
 */
import { call, defineMachine, update, when } from '../../../../../sim-core/kernel/parts/machine.ts';
import type { PartCall } from '../../../../../sim-core/kernel/parts/effects.ts';
import { definePart, type Part } from '../../../../../sim-core/kernel/parts/part.ts';
import { ERRNO, respond, getSender, subscribe, type ModuleRequest, type Msg } from '../index.ts';
import { hasFlag, type PublishedEvent } from '../nodes/messages.ts';

type Echo = {
  readonly held: readonly { readonly msg: Msg; readonly words: string }[];
  readonly watchers: readonly Msg[];
};

interface Words {
  readonly words: string;
}

type Input =
  | ModuleRequest<'echo.say' | 'echo.hold', Words>
  | ModuleRequest<'echo.release' | 'echo.watch' | 'echo.disconnect'>
  | ModuleRequest<'echo.count', { readonly to: number }>
  | ModuleRequest<'echo.cancel', { readonly matchtag: number }>
  | PublishedEvent<'tick'>;

const echo = defineMachine<Echo, Input>()();

export function echoService(): Part {
  const machine = echo.createMachine({
    id: 'echo',
    context: { held: [], watchers: [] },
    entry: call(() => subscribe('tick')),
    on: {
      'echo.say': { actions: call(say) },
      'echo.hold': { actions: update(hold) },
      'echo.release': { actions: [call(releaseAll), update(clearHeld)] },
      'echo.count': [
        { guard: when(isStreaming), actions: call(count) },
        { actions: call((_echo: Echo, { msg }) => respond(msg, { errnum: ERRNO.EPROTO })) },
      ],
      'echo.watch': { actions: update(watch) },
      'echo.cancel': { actions: [call(respondCancelled), update(removeWatcher)] },
      'echo.disconnect': { actions: update(removeClientWatchers) },
      tick: { actions: call(notifyWatchers) },
    },
  });
  return definePart({ name: 'echo', machine, timers: {}, durable: [] });
}

function say(
  _echo: Echo,
  { msg, words }: ModuleRequest<'echo.say' | 'echo.hold', Words>,
): PartCall {
  return respond(msg, { payload: { words } });
}

function hold({ held }: Echo, { msg, words }: ModuleRequest<'echo.say' | 'echo.hold', Words>) {
  return { held: [...held, { msg, words }] };
}

function releaseAll({ held }: Echo, { msg }: ModuleRequest<string>): PartCall[] {
  const responses = held
    .toReversed()
    .map((one) => respond(one.msg, { payload: { words: one.words } }));
  return [...responses, respond(msg)];
}

function clearHeld(_echo: Echo): Partial<Echo> {
  return { held: [] };
}

function isStreaming(_echo: Echo, { msg }: ModuleRequest<string>): boolean {
  return hasFlag('streaming', msg);
}

function count(
  _echo: Echo,
  { msg, to }: ModuleRequest<'echo.count', { readonly to: number }>,
): PartCall[] {
  const numbers = Array.from({ length: to }, (_, n) => respond(msg, { payload: { n: n + 1 } }));
  return [...numbers, respond(msg, { errnum: ERRNO.ENODATA })];
}

function watch({ watchers }: Echo, { msg }: ModuleRequest<string>): Partial<Echo> {
  return { watchers: [...watchers, msg] };
}

function notifyWatchers({ watchers }: Echo): PartCall[] {
  return watchers.map((msg) => respond(msg, { payload: { tick: true } }));
}

type Cancel = ModuleRequest<'echo.cancel', { readonly matchtag: number }>;

function respondCancelled({ watchers }: Echo, cancel: Cancel): PartCall[] {
  const found = watchers.filter((msg) => isCancelTarget(msg, cancel));
  return found.map((msg) => respond(msg, { errnum: ERRNO.ECANCELED }));
}

function removeWatcher({ watchers }: Echo, cancel: Cancel): Partial<Echo> {
  return { watchers: watchers.filter((msg) => !isCancelTarget(msg, cancel)) };
}

/** A matchtag is unique only per sender (RFC 6). */
function isCancelTarget(msg: Msg, cancel: Cancel): boolean {
  return msg.matchtag === cancel.matchtag && getSender(msg) === getSender(cancel.msg);
}

function removeClientWatchers({ watchers }: Echo, { msg }: ModuleRequest<string>): Partial<Echo> {
  return { watchers: watchers.filter((one) => getSender(one) !== getSender(msg)) };
}
