/**
 * The clerk, a service that serves the requests of `requests.ts`. A crash erases its memory, and it
 * recovers from the KVS.
 *
 *   starting --> opening --> idle <--------------------------+
 *                              | something to do             | nothing left
 *                              +--> (reading) --> serving ---+
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import {
  connectedProgram,
  respondToRequest,
  listen,
  serve,
  type HandleResult,
  type Msg,
  type Response,
} from '../flux/index.ts';
import { asks, waits, type Path, type ProgramState } from '../../../shared/program/index.ts';
import * as kvs from '../nodes/calls.ts';
import {
  LOG,
  appendToLog,
  LOOK,
  requestKey,
  responseKey,
  type RequestTrigger,
} from './requests.ts';

type Clerk = {
  /** Clients with pending requests, in order. */
  readonly todo: readonly string[];
  /** Clients whose requests the watch has shown. A retry may log a request twice. */
  readonly known: readonly string[];
  /**
   * Pending triggers: RPCs that need a response, or null for events. The first is the current one.
   */
  readonly looks: readonly (Msg | null)[];
  /** The RPC to respond to next. */
  readonly looked: Msg | null;
};

type FutureResponse = Response & { readonly future: string };
type Trigger = { readonly type: typeof LOOK; readonly msg?: Msg };
type Input = HandleResult | FutureResponse | Trigger;
type States = Readonly<Record<string, ProgramState<Clerk, Input>>>;

/** @param clients clients to watch, if each has its own key */
export function clerk(by: RequestTrigger, clients: readonly string[]): Part {
  return connectedProgram<Clerk, Input>({
    memory: { todo: [], known: [], looks: [], looked: null },
    begins: 'starting',
    opens: by === 'event' ? 'returning' : 'opening',
    // Pending requests are found again through the log or the watches.
    learns: () => ({ todo: [], known: [], looks: by === 'event' ? [null] : [] }),
    timers: { start: { low: ms(1), high: ms(5) } },
    states: { starting: waits('start', 'opening'), ...STATES_BY_TRIGGER[by](clients) },
    always: {
      response: { learns: by === 'scattered' ? addRequest : readNewLine },
      [LOOK]: { learns: addTrigger },
    },
  });
}

const STATES_BY_TRIGGER: Readonly<Record<RequestTrigger, (clients: readonly string[]) => States>> =
  {
    scattered: watchEachKey,
    'touch-point': watchLog,
    event: () => readOnTrigger(() => listen(LOOK), {}),
    rpc: () =>
      readOnTrigger(() => serve('clerk'), { asks: ({ looked }) => respondToCaller(looked) }),
  };

function watchEachKey(clients: readonly string[]): States {
  const onRequest = { response: { learns: addRequest, go: 'serving' } };
  return {
    opening: {
      asks: clients.map((name) => () => kvs.watch(name, requestKey(name), ['WAITCREATE'])),
      on: onRequest,
    },
    idle: { on: onRequest },
    serving: serving(respond, { learns: serveNext, go: 'idle' }),
  };
}

function watchLog(): States {
  return {
    // The existing log shows what has been served, so the clerk reads all of it before serving.
    opening: {
      asks: () => kvs.watch(LOG, LOG, ['WAITCREATE', 'WATCH_APPEND', 'WATCH_INITIAL_SENTINEL']),
      on: {
        response: [
          { if: ({ todo }, response) => isSentinel(response) && todo.length > 0, go: 'serving' },
          { if: (_clerk, response) => isSentinel(response), go: 'idle' },
          { learns: replayLine },
        ],
      },
    },
    idle: {
      on: {
        response: {
          if: (clerk, response) => isNewRequest(clerk, kvs.getText(response)),
          learns: readNewLine,
          go: 'serving',
        },
      },
    },
    serving: serving(respondAndLog, { learns: serveNext, go: 'idle' }),
  };
}

/** Creates the states of a clerk that reads the log only when triggered. */
function readOnTrigger(open: () => PartCall, onDone: Path<Clerk, HandleResult>): States {
  const look = { [LOOK]: { learns: addTrigger, go: 'reading' } };
  const done: readonly Path<Clerk, HandleResult>[] = [
    { ...onDone, if: ({ looks }) => looks.length > 1, learns: finishTrigger, go: 'reading' },
    { ...onDone, learns: finishTrigger, go: 'idle' },
  ];
  const readLog = () => kvs.lookup(LOG);
  const afterRead: readonly Path<Clerk, HandleResult>[] = [
    { if: (_clerk, { value }) => findPending(value).length > 0, learns: read, go: 'serving' },
    ...done,
  ];
  return {
    opening: { asks: open, on: look },
    idle: { on: look },
    reading: { asks: readLog, on: { result: afterRead } },
    // Reads the log after a reconnect, because events published in the meantime are lost.
    returning: { asks: [open, readLog], on: { result: afterRead } },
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
  return kvs.commit([kvs.put(responseKey(client), 'yes'), appendToLog(client, 'response')]);
}

function serveNext({ todo }: Clerk): Partial<Clerk> {
  return { todo: todo.slice(1) };
}

// Watch responses.

function addRequest({ todo }: Clerk, { future }: FutureResponse): Partial<Clerk> {
  return { todo: [...todo, future] };
}

/** A sentinel is a watch response without text. */
function isSentinel(response: FutureResponse): boolean {
  return kvs.getText(response) === '';
}

function isRequest(line: string): boolean {
  return line.endsWith(' request');
}

type Requests = Pick<Clerk, 'todo' | 'known'>;

function isNewRequest({ known }: Requests, line: string): boolean {
  return isRequest(line) && !known.includes(getClient(line));
}

function readNewLine(clerk: Clerk, response: FutureResponse): Partial<Clerk> {
  const line = kvs.getText(response);
  return isRequest(line) ? applyLogLine(clerk, line) : {};
}

/** Replays a log line, so that requests served before a crash are not served again. */
function replayLine(clerk: Clerk, response: FutureResponse): Partial<Clerk> {
  return applyLogLine(clerk, kvs.getText(response));
}

function applyLogLine(requests: Requests, line: string): Requests {
  const { todo, known } = requests;
  const client = getClient(line);
  if (isNewRequest(requests, line)) return { todo: [...todo, client], known: [...known, client] };
  return { todo: isRequest(line) ? todo : todo.filter((other) => other !== client), known };
}

function getClient(line: string): string {
  return line.split(' ')[0] ?? '';
}

function findPending(log: HandleResult['value']): readonly string[] {
  const lines = typeof log === 'string' ? log.trim().split('\n') : [];
  return lines.reduce<Requests>(applyLogLine, { todo: [], known: [] }).todo;
}

function read(_clerk: Clerk, { value }: HandleResult): Partial<Clerk> {
  return { todo: findPending(value) };
}

// Triggers.

function addTrigger({ looks }: Clerk, { msg }: Trigger): Partial<Clerk> {
  return { looks: [...looks, msg ?? null] };
}

function finishTrigger({ looks: [looked = null, ...looks] }: Clerk): Partial<Clerk> {
  return { todo: [], looks, looked };
}

function respondToCaller(call: Msg | null): PartCall {
  assert(call !== null, 'the caller is waiting for a response');
  return respondToRequest(call);
}
