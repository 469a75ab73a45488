/**
 * A service with an instant method, `jobs.count`, and a slow one, `jobs.report`. The variants
 * differ in where the work is done. Like other modules, the service receives every heartbeat.
 *
 *   inline         ready --report: works on it--> ready
 *   in slices      ready --report--> ready --next slice--> ready ...     others come in between
 *   asynchronous   ready --report / rpc worker.report--> ready --response--> ready
 */
import type { AnyStateMachine } from 'xstate';
import { address } from '../../../../../sim-core/base/names.ts';
import type { Micros } from '../../../../../sim-core/base/time.ts';
import {
  call,
  defineMachine,
  fact,
  setTimer,
  update,
  when,
} from '../../../../../sim-core/kernel/parts/machine.ts';
import type { KeyedTimer, PartCall } from '../../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../../sim-core/kernel/parts/facts.ts';
import {
  definePart,
  type Part,
  type PartInput,
} from '../../../../../sim-core/kernel/parts/part.ts';
import { respond, rpc, subscribe } from '../nodes/api.ts';
import type { ModuleRequest, Msg, PublishedEvent, Response } from '../nodes/messages.ts';
import { PULSE } from './heartbeat.ts';

export type WorkingStyle = 'inline' | 'slices' | 'asynchronous';

/** Duration of one slice. */
const SLICE = 10_000;

/** Creates the service's parts, each on its own thread. */
export function workingService(working: WorkingStyle, work: Micros): readonly Part[] {
  const options = { slices: Math.max(1, Math.ceil(work / SLICE)) };
  const common = { name: 'jobs', durable: [], thread: 'jobs', options };
  const takes = (micros: Micros) => ({ low: micros, high: micros });
  switch (working) {
    case 'inline':
      return [
        definePart({
          ...common,
          machine: inline,
          timers: {},
          service: { 'jobs.report': takes(work) },
        }),
      ];
    case 'slices':
      return [
        definePart({
          ...common,
          machine: sliced,
          timers: { slice: takes(0) },
          service: { slice: takes(SLICE) },
        }),
      ];
    case 'asynchronous':
      return [
        definePart({ ...common, machine: asynchronous, timers: {} }),
        definePart({
          name: 'worker',
          durable: [],
          thread: 'worker',
          machine: worker,
          timers: {},
          service: { 'worker.report': takes(work) },
        }),
      ];
  }
}

type Jobs = {
  readonly self: string;
  /** Number of slices per report. */
  readonly slices: number;
  /**
   * Number of reports requested so far. A report's number is also the matchtag of its request to
   * the worker.
   */
  readonly asked: number;
  /** Unfinished reports, in request order. */
  readonly open: readonly { readonly n: number; readonly msg: Msg }[];
  /** Slices that the first unfinished report still needs. */
  readonly left: number;
};

type Request = ModuleRequest<'jobs.report' | 'jobs.count' | 'worker.report'>;
type Pulse = PublishedEvent<typeof PULSE>;

const { createMachine } = defineMachine<Jobs, Request | Pulse | Response>()('slice');

/** @param on transitions, by input type */
function service(id: 'jobs' | 'worker', on: object): AnyStateMachine {
  // Cast because XState infers a machine's type from a literal, and `on` is not one.
  return (createMachine as unknown as (definition: object) => AnyStateMachine)({
    id,
    context: ({ input: { self, opened } }: { readonly input: PartInput }): Jobs => {
      const slices = Number(opened['slices'] ?? 0);
      return { self: address(self.node, self.part), slices, asked: 0, open: [], left: slices };
    },
    entry: id === 'jobs' ? call(() => subscribe(PULSE)) : [],
    initial: 'ready',
    states: { ready: { on } },
  });
}

const jobs = {
  'jobs.count': { actions: call(count) },
  [PULSE]: { actions: fact(observeHeartbeat) },
};

const inline = service('jobs', { ...jobs, 'jobs.report': { actions: call(report) } });

const sliced = service('jobs', {
  ...jobs,
  'jobs.report': [
    { guard: when(isBusy), actions: update(addReport) },
    { actions: [update(addReport), setTimer(nextSlice)] },
  ],
  slice: [
    { guard: when(isUnfinished), actions: [update(countSlice), setTimer(nextSlice)] },
    { guard: when(isLast), actions: [call(sendFirstReport), update(finish)] },
    { actions: [call(sendFirstReport), update(finish), setTimer(nextSlice)] },
  ],
});

const asynchronous = service('jobs', {
  ...jobs,
  'jobs.report': { actions: [update(addReport), call(delegateToWorker)] },
  response: { actions: [call(forwardResponse), update(removeReport)] },
});

const worker = service('worker', { 'worker.report': { actions: call(report) } });

function count(_jobs: Jobs, { msg }: Request): PartCall {
  return respond(msg, { payload: { count: 7 } });
}

function report(_jobs: Jobs, { msg }: Request): PartCall {
  return respond(msg, { payload: REPORT });
}

const REPORT = { report: '7 jobs, in all detail' };

/** Records the heartbeat, on which a real module would do its housekeeping. */
function observeHeartbeat({ self }: Jobs, { seq }: Pulse): Fact {
  return { fact: 'observed', watcher: self, key: PULSE, version: seq, value: seq, response: seq };
}

function addReport({ asked, open }: Jobs, { msg }: Request): Partial<Jobs> {
  return { asked: asked + 1, open: [...open, { n: asked + 1, msg }] };
}

// Sliced variant. The reactor handles queued messages after each slice.

function isBusy({ open }: Jobs): boolean {
  return open.length > 0;
}

function nextSlice(): KeyedTimer {
  return { name: 'slice', key: '' };
}

function isUnfinished({ left }: Jobs): boolean {
  return left > 1;
}

function countSlice({ left }: Jobs): Partial<Jobs> {
  return { left: left - 1 };
}

function isLast({ open }: Jobs): boolean {
  return open.length === 1;
}

function sendFirstReport({ open: [first] }: Jobs): PartCall[] {
  return first ? [respond(first.msg, { payload: REPORT })] : [];
}

function finish({ slices, open }: Jobs): Partial<Jobs> {
  return { open: open.slice(1), left: slices };
}

// Asynchronous variant. A worker does the work, and its response is an ordinary message.

function delegateToWorker({ asked }: Jobs): PartCall {
  return rpc({ matchtag: asked, topic: 'worker.report' });
}

function forwardResponse({ open }: Jobs, { matchtag, errnum, payload }: Response): PartCall[] {
  const asked = open.filter(({ n }) => n === matchtag);
  return asked.map(({ msg }) => respond(msg, { errnum, payload }));
}

function removeReport({ open }: Jobs, { matchtag }: Response): Partial<Jobs> {
  return { open: open.filter(({ n }) => n !== matchtag) };
}
