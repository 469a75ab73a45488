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
import { call, chartOf, fact, send, setTimer, update, when } from '../../../kernel/chart.ts';
import type { KeyedTimer, Outgoing, PartCall } from '../../../kernel/effects.ts';
import type { Fact } from '../../../kernel/facts.ts';
import type { JobCommand, Reopened } from './jobs.ts';

export interface MasterProgram {
  readonly job: string;
  /** The workers, in the order in which the Master notifies them of work. */
  readonly workers: readonly NodeId[];
}

export type Master = {
  /** Workers that are suspected to have crashed. */
  readonly suspected: readonly NodeId[];
};

interface Answered {
  readonly type: 'answered';
  readonly command: JobCommand;
  readonly response: object;
}

interface Alive {
  readonly type: 'alive';
  readonly from: NodeId;
}

interface Silence {
  readonly type: 'silence';
  readonly key: NodeId;
}

const master = chartOf<Master, Answered | Alive | Silence>()('begin');

export function masterChart({ job, workers }: MasterProgram) {
  const next = ({ suspected }: Master) => workers.filter((one) => !suspected.includes(one))[0];
  const hasNext = (context: Master, { command, response }: Answered) => {
    return next(context) !== undefined && (command.op === 'add' || isReopened(response));
  };
  const tell = (context: Master): Outgoing => {
    return { to: address(next(context) ?? '', 'work'), type: 'work' };
  };
  const listen = (context: Master): KeyedTimer => ({ name: 'silence', key: next(context) ?? '' });
  const add = (): PartCall => ask({ op: 'add', job });
  return master.createMachine({
    id: 'master',
    context: { suspected: [] },
    initial: 'starting',
    on: {
      alive: { actions: [update(trust), setTimer(listenTo)] },
      silence: { actions: [fact(silent), update(distrust), call(suspect)] },
      answered: { guard: when(hasNext), actions: [send(tell), setTimer(listen)] },
    },
    states: {
      starting: { after: { begin: { target: 'watching', actions: call(add) } } },
      watching: {},
    },
  });
}

function ask(command: JobCommand): PartCall {
  return { part: 'client', type: 'command', payload: { command } };
}

function isReopened(response: object): boolean {
  return 'reopened' in response && (response as Reopened).reopened.length > 0;
}

function listenTo(_master: Master, { from }: Alive): KeyedTimer {
  return { name: 'silence', key: from };
}

function trust({ suspected }: Master, { from }: Alive): Partial<Master> {
  return { suspected: suspected.filter((one) => one !== from) };
}

function silent(_master: Master, { key }: Silence): Fact {
  return { fact: 'noticed', about: key, value: 'silent' };
}

function distrust({ suspected }: Master, { key }: Silence): Partial<Master> {
  return { suspected: [...suspected.filter((one) => one !== key), key] };
}

function suspect(_master: Master, { key }: Silence): PartCall {
  return ask({ op: 'suspect', worker: key });
}
