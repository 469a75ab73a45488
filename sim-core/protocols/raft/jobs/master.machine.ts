/**
 * The Master submits a job and monitors the workers. If a worker is silent for too long, the Master
 * suspects a crash, possibly wrongly, and records that in the log. The log then decides who owns
 * the job.
 *
 *                begin / add              alive: resets the silence timer
 *     starting --------------> watching
 *                                         silence / suspect: its jobs are open again
 *                                         answered: another worker is notified of the work
 */
import { address, type NodeId } from '../../../base/names.ts';
import {
  call,
  defineMachine,
  fact,
  send,
  setTimer,
  update,
  when,
} from '../../../kernel/machine.ts';
import type { KeyedTimer, Outgoing, PartCall } from '../../../kernel/effects.ts';
import type { Fact } from '../../../kernel/facts.ts';
import type { JobCommand, SuspectResponse } from './jobs.ts';

export interface MasterProgram {
  readonly job: string;
  /** The workers, in the order in which the Master notifies them of work. */
  readonly workers: readonly NodeId[];
}

export type Master = {
  /** Workers that are suspected to have crashed. */
  readonly suspected: readonly NodeId[];
};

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
  return master.createMachine({
    id: 'master',
    context: { suspected: [] },
    initial: 'starting',
    on: {
      alive: { actions: [update(clearSuspicion), setTimer(watchWorker)] },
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

function noticedSilence(_master: Master, { key }: SilenceTimeout): Fact {
  return { fact: 'noticed', about: key, value: 'silent' };
}

function markSuspected({ suspected }: Master, { key }: SilenceTimeout): Partial<Master> {
  return { suspected: [...suspected.filter((one) => one !== key), key] };
}

function suspect(_master: Master, { key }: SilenceTimeout): PartCall {
  return submit({ op: 'suspect', worker: key });
}
