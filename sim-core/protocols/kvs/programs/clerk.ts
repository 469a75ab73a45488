/**
 * The clerk, which serves the requests of `requests.ts`. A crash erases its memory, and it recovers
 * from the KVS.
 *
 *   starting --> opening --> idle <--------------------------+
 *                              | something to do             | nothing left
 *                              +--> (reading) --> serving ---+
 */
import { assert } from '../../../base/assert.ts';
import { ms } from '../../../base/time.ts';
import type { PartCall } from '../../../kernel/effects.ts';
import type { Part } from '../../../kernel/part.ts';
import {
  connectedProgram,
  answer,
  listen,
  serve,
  type HandleResult,
  type Msg,
  type Response,
} from '../../flux/index.ts';
import { asks, waits, type Path, type ProgramState } from '../../program/index.ts';
import * as kvs from '../calls.ts';
import { LOG, logged, LOOK, requestKey, responseKey, type Touching } from './requests.ts';

type Clerk = {
  /** Clients with pending requests, in order. */
  readonly todo: readonly string[];
  /**
   * Pending triggers: RPCs that need a response, or null for events. The first is the current one.
   */
  readonly looks: readonly (Msg | null)[];
  /** The RPC to respond to next. */
  readonly looked: Msg | null;
};

type Told = Response & { readonly future: string };
type Look = { readonly type: typeof LOOK; readonly msg?: Msg };
type Input = HandleResult | Told | Look;
type States = Readonly<Record<string, ProgramState<Clerk, Input>>>;

/** @param clients clients to watch, if each has its own key */
export function clerk(by: Touching, clients: readonly string[]): Part {
  return connectedProgram<Clerk, Input>({
    memory: { todo: [], looks: [], looked: null },
    begins: 'starting',
    opens: by === 'event' ? 'returning' : 'opening',
    // Pending requests are found again through the log or the watches.
    learns: () => ({ todo: [], looks: by === 'event' ? [null] : [] }),
    timers: { start: { low: ms(1), high: ms(5) } },
    states: { starting: waits('start', 'opening'), ...WAYS[by](clients) },
    always: {
      response: { learns: by === 'scattered' ? hearFrom : readOn },
      [LOOK]: { learns: called },
    },
  });
}

const WAYS: Readonly<Record<Touching, (clients: readonly string[]) => States>> = {
  scattered: watchesAll,
  'touch-point': watchesLog,
  event: () => isTold(() => listen(LOOK), {}),
  rpc: () => isTold(() => serve('clerk'), { asks: ({ looked }) => answerTo(looked) }),
};

function watchesAll(clients: readonly string[]): States {
  const heard = { response: { learns: hearFrom, go: 'serving' } };
  return {
    opening: {
      asks: clients.map((name) => () => kvs.watch(name, requestKey(name), ['WAITCREATE'])),
      on: heard,
    },
    idle: { on: heard },
    serving: serving(respond, { learns: serveNext, go: 'idle' }),
  };
}

function watchesLog(): States {
  return {
    // The existing log shows what has been served, so the clerk reads all of it before serving.
    opening: {
      asks: () => kvs.watch(LOG, LOG, ['WAITCREATE', 'WATCH_APPEND', 'WATCH_INITIAL_SENTINEL']),
      on: {
        response: [
          { if: ({ todo }, told) => isSentinel(told) && todo.length > 0, go: 'serving' },
          { if: (_clerk, told) => isSentinel(told), go: 'idle' },
          { learns: readAgain },
        ],
      },
    },
    idle: {
      on: {
        response: {
          if: (_clerk, told) => isRequest(kvs.textIn(told)),
          learns: readOn,
          go: 'serving',
        },
      },
    },
    serving: serving(respondAndLog, { learns: serveNext, go: 'idle' }),
  };
}

/** Creates the states of a clerk that reads the log only when triggered. */
function isTold(open: () => PartCall, tell: Path<Clerk, HandleResult>): States {
  const look = { [LOOK]: { learns: called, go: 'reading' } };
  const done: readonly Path<Clerk, HandleResult>[] = [
    { ...tell, if: ({ looks }) => looks.length > 1, learns: hasLooked, go: 'reading' },
    { ...tell, learns: hasLooked, go: 'idle' },
  ];
  const readLog = () => kvs.lookup(LOG);
  const asRead: readonly Path<Clerk, HandleResult>[] = [
    { if: (_clerk, { value }) => openIn(value).length > 0, learns: read, go: 'serving' },
    ...done,
  ];
  return {
    opening: { asks: open, on: look },
    idle: { on: look },
    reading: { asks: readLog, on: { result: asRead } },
    // Events published while the clerk was disconnected are lost.
    returning: { asks: [open, readLog], on: { result: asRead } },
    serving: serving(respondAndLog, ...done),
  };
}

/** Serves the pending requests one at a time. */
function serving(
  respond: (clerk: Clerk) => PartCall,
  ...done: readonly Path<Clerk, HandleResult>[]
) {
  return asks<Clerk, HandleResult>(
    respond,
    { if: ({ todo }) => todo.length > 1, learns: serveNext, go: 'serving' },
    ...done,
  );
}

function respond({ todo: [client = ''] }: Clerk): PartCall {
  return kvs.commit([kvs.put(responseKey(client), 'yes')]);
}

/** Writes the response and its log entry in one commit, so a crash cannot separate them. */
function respondAndLog({ todo: [client = ''] }: Clerk): PartCall {
  return kvs.commit([kvs.put(responseKey(client), 'yes'), logged(client, 'response')]);
}

function serveNext({ todo }: Clerk): Partial<Clerk> {
  return { todo: todo.slice(1) };
}

// Watch responses.

function hearFrom({ todo }: Clerk, { future }: Told): Partial<Clerk> {
  return { todo: [...todo, future] };
}

/** A sentinel is a watch response without text. */
function isSentinel(told: Told): boolean {
  return kvs.textIn(told) === '';
}

function isRequest(line: string): boolean {
  return line.endsWith(' request');
}

function readOn({ todo }: Clerk, told: Told): Partial<Clerk> {
  const line = kvs.textIn(told);
  return isRequest(line) ? { todo: [...todo, whoseIn(line)] } : {};
}

/** Replays a log line, so that requests served before a crash are not served again. */
function readAgain({ todo }: Clerk, told: Told): Partial<Clerk> {
  return { todo: openAfter(todo, kvs.textIn(told)) };
}

function openAfter(todo: readonly string[], line: string): readonly string[] {
  const client = whoseIn(line);
  return isRequest(line) ? [...todo, client] : todo.filter((one) => one !== client);
}

function whoseIn(line: string): string {
  return line.split(' ')[0] ?? '';
}

function openIn(log: HandleResult['value']): readonly string[] {
  return typeof log === 'string' ? log.trim().split('\n').reduce(openAfter, []) : [];
}

function read(_clerk: Clerk, { value }: HandleResult): Partial<Clerk> {
  return { todo: openIn(value) };
}

// Triggers.

function called({ looks }: Clerk, { msg }: Look): Partial<Clerk> {
  return { looks: [...looks, msg ?? null] };
}

function hasLooked({ looks: [looked = null, ...looks] }: Clerk): Partial<Clerk> {
  return { todo: [], looks, looked };
}

function answerTo(call: Msg | null): PartCall {
  assert(call !== null, 'the caller is waiting for a response');
  return answer(call);
}
