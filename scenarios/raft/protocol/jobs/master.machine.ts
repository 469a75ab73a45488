/**
 * The Master submits a job and monitors the workers. If a worker is silent for too long, the Master
 * suspects a crash, possibly wrongly, and records that in the log. The log then decides who owns
 * the job.
 *
 *                begin / add              alive: resets the silence timer
 *     starting --------------> watching
 *                                         silence / suspect: its jobs are open again
 *                                         answered: another worker is notified of the work
 *
 * A notification can be lost, and a restart erases what the Master knew. So the Master also reviews
 * the workers regularly: it suspects the silent ones again, and notifies all of them.
 */
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import {
  call,
  defineMachine,
  fact,
  send,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { KeyedTimer, Outgoing, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { JobCommand, SuspectResponse } from './index.ts';

export interface MasterProgram {
  readonly job: string;
  /** The workers, in the order in which the Master notifies them of work. */
  readonly workers: readonly NodeId[];
}

export type Master = {
  /** Workers that are suspected to have crashed. */
  readonly suspected: readonly NodeId[];
  /** The number of heartbeats from each worker since the last review. */
  readonly heartbeats: { readonly [worker: NodeId]: number };
};

/** A review is due after this many heartbeats from one worker. */
const REVIEW_AFTER = 40;

interface ReplyEvent {
  readonly type: 'answered';
  readonly command: JobCommand;
  readonly response: object;
}

interface Heartbeat {
  readonly type: 'alive';
  readonly from: NodeId;
}

interface SilenceTimeout {
  readonly type: 'silence';
  readonly key: NodeId;
}

const master = defineMachine<Master, ReplyEvent | Heartbeat | SilenceTimeout>()('begin');

export function masterMachine({ job, workers }: MasterProgram) {
  const next = ({ suspected }: Master) => workers.filter((one) => !suspected.includes(one))[0];
  const hasNext = (context: Master, { command, response }: ReplyEvent) => {
    return next(context) !== undefined && (command.op === 'add' || isReopened(response));
  };
  const notifyWorker = (context: Master): Outgoing => {
    return { to: address(next(context) ?? '', 'work'), type: 'work' };
  };
  const watchNext = (context: Master): KeyedTimer => ({
    name: 'silence',
    key: next(context) ?? '',
  });
  const add = (): PartCall => submit({ op: 'add', job });
  const suspectSilent = ({ suspected, heartbeats }: Master): PartCall[] =>
    workers
      .filter((one) => suspected.includes(one) || !heartbeats[one])
      .map((worker) => submit({ op: 'suspect', worker }));
  const notifyAll = (): Outgoing[] =>
    workers.map((one) => ({ to: address(one, 'work'), type: 'work' }));
  const noteAlive = [update(clearSuspicion), setTimer(watchWorker)];
  return master.createMachine({
    id: 'master',
    context: { suspected: [], heartbeats: {} },
    initial: 'starting',
    on: {
      alive: [
        {
          guard: when(isReviewDue),
          actions: [...noteAlive, call(suspectSilent), send(notifyAll), update(endReview)],
        },
        { actions: [...noteAlive, update(countHeartbeat)] },
      ],
      silence: { actions: [fact(noticedSilence), update(markSuspected), call(suspect)] },
      answered: { guard: when(hasNext), actions: [send(notifyWorker), setTimer(watchNext)] },
    },
    states: {
      starting: { after: { begin: { target: 'watching', actions: call(add) } } },
      watching: {},
    },
  });
}

function submit(command: JobCommand): PartCall {
  return { part: 'client', type: 'command', payload: { command } };
}

function isReopened(response: object): boolean {
  return 'reopened' in response && (response as SuspectResponse).reopened.length > 0;
}

function watchWorker(_master: Master, { from }: Heartbeat): KeyedTimer {
  return { name: 'silence', key: from };
}

function clearSuspicion({ suspected }: Master, { from }: Heartbeat): Partial<Master> {
  return { suspected: suspected.filter((one) => one !== from) };
}

function countHeartbeat({ heartbeats }: Master, { from }: Heartbeat): Partial<Master> {
  return { heartbeats: { ...heartbeats, [from]: (heartbeats[from] ?? 0) + 1 } };
}

function isReviewDue({ heartbeats }: Master, { from }: Heartbeat): boolean {
  return heartbeats[from] === REVIEW_AFTER - 1;
}

function endReview(): Partial<Master> {
  return { heartbeats: {} };
}

function noticedSilence(_master: Master, { key }: SilenceTimeout): Fact {
  return { fact: 'noticed', about: key, value: 'silent' };
}

function markSuspected({ suspected }: Master, { key }: SilenceTimeout): Partial<Master> {
  return { suspected: [...suspected.filter((one) => one !== key), key] };
}

function suspect(_master: Master, { key }: SilenceTimeout): PartCall {
  return submit({ op: 'suspect', worker: key });
}
