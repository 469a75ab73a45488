/** Test driver for one server's state machine: feeds it inputs and returns its effects. */
import { assert } from '../../../../sim-core/base/assert.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Effect, Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { standardStepper, type Input } from '../../../../sim-core/kernel/parts/stepper.ts';
import { raftServer, register, type RaftOptions } from '../index.ts';
import type { Server } from '../nodes/server.ts';

export interface DrivenServer {
  /** Handles an input and returns its effects. */
  take(input: Input): readonly Effect[];
  readonly server: Server;
  readonly state: Json;
  readonly part: Part;
}

/** Starts S1 of three servers with the given disk contents. */
export function startServer(
  options: Partial<RaftOptions>,
  disk: Payload | null = null,
): DrivenServer {
  const [part] = raftServer('S1', {
    servers: ['S1', 'S2', 'S3'],
    electionTimeout: { low: ms(150), high: ms(300) },
    heartbeat: ms(50),
    machine: register(),
    ...options,
  }).parts;
  assert(part !== undefined, 'a server has one part');
  const { machine } = part;
  const stepper = standardStepper();
  const partInput = {
    self: { node: 'S1', part: 'raft' },
    peers: [],
    restored: disk,
    key: '',
    opened: {},
  };
  let { state } = stepper.start(machine, partInput);
  return {
    part,
    take(input) {
      const stepped = stepper.step(machine, state, input);
      ({ state } = stepped);
      return stepped.effects;
    },
    get server() {
      return state.context as Server;
    },
    get state() {
      return state.value as Json;
    },
  };
}

/** Returns S1 as leader of S2 and S3 in term 1, with its no-op committed. */
export function startLeader(options: Partial<RaftOptions>): DrivenServer {
  const driven = startServer(options);
  elect(driven);
  acknowledge(driven, { matchIndex: 1, round: driven.server.reading?.round });
  return driven;
}

/** Fires the server's election timer and delivers S2's vote. */
export function elect(driven: DrivenServer): void {
  driven.take({ type: 'electionTimeout', key: '' });
  const term = driven.server.currentTerm;
  driven.take({ type: 'PreVoteReply', from: 'S2', term, nextTerm: term + 1, voteGranted: true });
  const won = { from: 'S2', term: driven.server.currentTerm, voteGranted: true };
  driven.take({ type: 'RequestVoteReply', ...won });
}

interface AckFields {
  readonly from?: string;
  readonly term?: number;
  readonly matchIndex: number;
  readonly round?: number | undefined;
}

/** Delivers a successful AppendEntries reply, by default from S2. */
export function acknowledge(driven: DrivenServer, accepted: AckFields): readonly Effect[] {
  const defaults = { from: 'S2', term: 1, success: true, conflict: null };
  return driven.take({ type: 'AppendEntriesReply', ...defaults, ...accepted });
}

/** Returns the replies to clients. */
export function clientReplies(effects: readonly Effect[]): readonly SentMessage[] {
  return sentBy(effects).filter(({ type }) => type === 'ClientReply');
}

/** Returns all sent messages and replies, in order. */
export function sentBy(effects: readonly Effect[]): readonly SentMessage[] {
  return effects.flatMap((effect): readonly SentMessage[] => {
    if (effect.type === 'send') return effect.params;
    if (effect.type !== 'reply') return [];
    return [effect.params].flat().map((reply) => ({ to: '', ...reply }));
  });
}

interface SentMessage {
  readonly to: string;
  readonly type: string;
  readonly payload?: Payload;
}
