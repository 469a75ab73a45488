/**
 * Histories of the maximum size, shaped so that a naive checker would take quadratic time. A test
 * checks their verdicts, and the benchmark times them.
 */
import type { Json } from '../../base/json.ts';
import type { Judgement } from '../../checkers/claims/claim.ts';
import { judgeHistory } from '../../checkers/linearizability/linearizable.ts';
import { MAX_EVENTS, parseHistory } from '../../formats/exchange/history-file.ts';

type Event = { readonly [field: string]: Json };

/** Each function builds its history, parses it as a file and checks it. */
export const JUDGE_LARGE = {
  unknownOutcomes(): Judgement {
    return checkEvents(
      'queue',
      upTo(MAX_EVENTS, (n) => [invoke(n, 'enqueue', { value: n })]),
    );
  },
  allOpenAtOnce(): Judgement {
    const begun = upTo(MAX_EVENTS / 2, (n) => [invoke(n, 'write', { value: n % 3 })]);
    const ended = upTo(MAX_EVENTS / 2, (process) => [{ process, type: 'ok' }]);
    return checkEvents('register', [...begun, ...ended]);
  },
  readOfNothingWritten(): Judgement {
    const writes = upTo(MAX_EVENTS - 2, (n) => [invoke(n, 'write', { value: n % 3 })]);
    return checkEvents('register', [...writes, ...read('R', 7)]);
  },
  lastCallWrong(): Judgement {
    const rounds = upTo(MAX_EVENTS / 4 - 1, (n) => [...write('A', n % 3), ...read('B', n % 3)]);
    return checkEvents('register', [...rounds, ...write('A', 0), ...read('B', 1)]);
  },
  clientsThatNeverReturn(): Judgement {
    const clients = Math.floor(MAX_EVENTS / 3);
    const lost = upTo(clients, (n) => [invoke(n, 'enqueue', { value: n })]);
    const calls = upTo(clients, (n) => [
      invoke('A', 'enqueue', { value: `A${n}` }),
      { process: 'A', type: 'ok' },
    ]);
    return checkEvents('queue', [...lost, ...calls]);
  },
};

function checkEvents(model: string, events: readonly Event[]): Judgement {
  const text = JSON.stringify({ format: 'lightcone-history', version: 1, model, events });
  const parsed = parseHistory(text);
  if (!parsed.ok) throw new Error(parsed.error);
  return judgeHistory(parsed.value.model, parsed.value.operations);
}

function upTo(end: number, events: (n: number) => readonly Event[]): Event[] {
  return Array.from({ length: end }, (_, n) => events(n)).flat();
}

function invoke(process: Json, operation: string, args: Event): Event {
  return { process, type: 'invoke', operation, args };
}

function write(process: string, value: Json): Event[] {
  return [invoke(process, 'write', { value }), { process, type: 'ok' }];
}

function read(process: string, value: Json): Event[] {
  return [invoke(process, 'read', {}), { process, type: 'ok', value }];
}
