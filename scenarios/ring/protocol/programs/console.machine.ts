/**
 * Client of a live ring. It sends a user's commands to the record one at a time, and polls for the
 * results of its jobs. Each command is an operation, and the results are notes.
 */
import { getItem } from '../../../../sim-core/base/checked.ts';
import { formatList } from '../../../../sim-core/base/text/format.ts';
import { exactly } from '../../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { CommandInput, CommandSpecs } from '../../../../sim-core/kernel/parts/command-spec.ts';
import type { Begin, End, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import {
  begin,
  call,
  defineMachine,
  end,
  note,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import { defineNode, definePart, type NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import { raftLibrary } from '../../../raft/protocol/index.ts';
import type { ClientCommand, ClientResponse } from '../nodes/live-record.ts';
import type { RecordResponse } from '../nodes/messages.ts';

export type RingConsole = {
  /** The user's commands. The first is in progress. */
  readonly queue: readonly ClientCommand[];
  /** The client's jobs whose results it has not seen. */
  readonly awaited: readonly number[];
};

type Answer = RecordResponse<ClientCommand, ClientResponse>;
type Input = CommandInput | Answer | { readonly type: 'unanswered' };

const machine = defineMachine<RingConsole, Input>()('poll').createMachine({
  id: 'console',
  context: { queue: [], awaited: [] },
  initial: 'idle',
  on: { command: { actions: update(enqueue) } },
  states: {
    idle: {
      always: [
        { guard: when(hasCommand), target: 'requesting' },
        { guard: when(awaitsResults), target: 'resting' },
      ],
    },
    requesting: {
      entry: [begin(startOperation), call(sendCommand)],
      on: {
        answered: { target: 'idle', actions: [end(endOperation), update(awaitJobs), update(pop)] },
        unanswered: { target: 'idle', actions: [end(giveUp), update(pop)] },
      },
    },
    resting: {
      always: { guard: when(hasCommand), target: 'requesting' },
      after: { poll: 'polling' },
    },
    polling: {
      entry: call(poll),
      on: {
        answered: [
          {
            guard: when(hasResults),
            target: 'idle',
            actions: [note(describeResults), update(forgetJobs)],
          },
          { target: 'idle' },
        ],
        unanswered: 'idle',
      },
    },
  },
});

/** @param members every node that can be a member; the last is a spare at the start */
export function ringConsole(name: NodeId, members: readonly NodeId[]): NodeSpec {
  const commands = declareCommands(members);
  const timers = { poll: exactly(ms(200)) };
  const program = definePart({ name: 'program', machine, timers, durable: [], commands });
  const retries = { patience: ms(120), attempts: 3 };
  const library = raftLibrary({ servers: ['Record'], part: 'record', ...retries });
  return defineNode(name, 'clients', [program, library]);
}

function declareCommands(members: readonly NodeId[]): CommandSpecs {
  const member = (example = '') => [{ name: 'member', choices: members, example }];
  return {
    submit: { about: 'Submits a job', args: [] },
    batch: {
      about: 'Submits several jobs at once',
      args: [{ name: 'count', isInteger: true, example: '6' }],
    },
    add: { about: 'Adds a member to the ring', args: member(members.at(-1)) },
    remove: { about: 'Removes a member from the ring', args: member(members[0]) },
  };
}

function enqueue({ queue }: RingConsole, { name, args: [word = '1'] }: CommandInput) {
  // A link can hold a count that the live screen would refuse.
  const command: ClientCommand =
    name === 'add' || name === 'remove'
      ? { op: name, member: word }
      : { op: 'submit', count: Math.max(1, Number(word)) };
  return { queue: [...queue, command] };
}

function hasCommand({ queue }: RingConsole): boolean {
  return queue.length > 0;
}

function pop({ queue }: RingConsole): Partial<RingConsole> {
  return { queue: queue.slice(1) };
}

function sendCommand({ queue }: RingConsole): PartCall {
  return { part: 'client', type: 'command', payload: { command: getItem(queue, 0) } };
}

function startOperation({ queue: [command] }: RingConsole): Begin {
  if (command?.op === 'add' || command?.op === 'remove')
    return { operation: command.op, key: command.member, args: {} };
  const count = command?.op === 'submit' ? command.count : 1;
  return {
    operation: count === 1 ? 'submit' : 'batch',
    key: '',
    args: count === 1 ? {} : { count },
  };
}

function endOperation(_client: RingConsole, { response }: Answer): End {
  const { refusal, wanted, jobs = [] } = response;
  if (refusal !== undefined) return { outcome: 'fail', error: refusal };
  if (wanted) return { outcome: 'ok', value: `wanted list ${wanted.join(' ')}` };
  const value = jobs.length === 1 ? `job ${jobs[0]}` : `jobs ${jobs[0]} to ${jobs.at(-1)}`;
  return { outcome: 'ok', value };
}

function giveUp(): End {
  return { outcome: 'info', error: 'no reply from Record' };
}

// Results.

function awaitJobs({ awaited }: RingConsole, { response: { jobs = [] } }: Answer) {
  return { awaited: [...awaited, ...jobs] };
}

function awaitsResults({ awaited }: RingConsole): boolean {
  return awaited.length > 0;
}

function poll({ awaited: jobs }: RingConsole): PartCall {
  return { part: 'client', type: 'command', payload: { command: { op: 'results', jobs } } };
}

function hasResults(_client: RingConsole, { response: { results = [] } }: Answer): boolean {
  return results.length > 0;
}

function describeResults(_client: RingConsole, { response: { results = [] } }: Answer): string {
  const jobs = formatList(results.map(({ job, by }) => (by ? `${job} (${by})` : String(job))));
  return results.length === 1 ? `Job ${jobs} is done.` : `Jobs ${jobs} are done.`;
}

function forgetJobs({ awaited }: RingConsole, { response: { results = [] } }: Answer) {
  return { awaited: awaited.filter((job) => !results.some((result) => result.job === job)) };
}
