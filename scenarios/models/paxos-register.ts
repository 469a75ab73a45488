/**
 * Paxos as a write-once register, ported from Stateright's `examples/paxos.rs`. Each server is an
 * acceptor, and leads a ballot for the first Put that it receives. A server handles messages to
 * itself immediately.
 *
 *     client  -- Put --+-------------------------------------------------+-- PutOk
 *     leader  ---------+- Prepare .. Prepared -- Accept .. Accepted -----+-- Decided
 */
import {
  broadcast,
  defineMachine,
  reply,
  send,
  update,
  when,
} from '../../sim-core/kernel/parts/machine.ts';
import { PORTED_FAULT_MODEL } from './define/fault-model.ts';
import type { Model, NodeSet } from './define/model.ts';
import { NOT_ENABLED } from './define/not-enabled.ts';
import { isBefore, createRegisterModel, REGISTER_GUIDE, STATERIGHT } from './register-clients.ts';
import type { ServerConfig, Get, Put, Stamp } from './register-clients.ts';

type Proposal = { readonly id: string; readonly requester: string; readonly value: string };
type Vote = { readonly ballot: Stamp; readonly proposal: Proposal };

type Server = {
  readonly ballot: Stamp;
  readonly proposal: Proposal | null;
  readonly prepares: { readonly [server: string]: Vote | null };
  readonly accepts: NodeSet;
  readonly accepted: Vote | null;
};

type Internal<Type> = { readonly type: Type; readonly from: string; readonly ballot: Stamp };
type Prepared = Internal<'Prepared'> & { readonly lastAccepted: Vote | null };
type Voting = (Internal<'Accept'> | Internal<'Decided'>) & Vote;
type Input = Put | Get | Internal<'Prepare'> | Prepared | Internal<'Accepted'> | Voting;

export const paxosRegister: Model = {
  id: 'models/paxos-register',
  title: 'Paxos register',
  about: 'A write-once Paxos register, with two clients that put and then get.',
  source: `Lamport, Paxos Made Simple (2001); examples/paxos.rs in ${STATERIGHT}`,
  faultModel: PORTED_FAULT_MODEL,
  variants: [
    {
      id: 'as-published',
      about: 'A leader proposes the value of the newest vote that it has seen.',
    },
    {
      id: 'proposes-its-own',
      about: 'A leader always proposes its client’s value.',
      violates: 'linearizable',
    },
  ],
  size: { of: 'servers', usual: 3 },
  published: { states: 16_668, by: 'Stateright, examples/paxos.rs' },
  guide: {
    ...REGISTER_GUIDE,
    labels: {
      messages: { Accept: ['Accept {proposal.value}'], Decided: ['Decided {proposal.value}'] },
    },
  },
  build: (variant, size = 3) =>
    createRegisterModel(size, (cluster) =>
      serverMachine(cluster, variant === 'as-published' ? newestProposal : ownProposal),
    ),
};

function serverMachine({ self, peers: to, majority }: ServerConfig, choose: typeof newestProposal) {
  const lead = ({ ballot, accepted }: Server, { id, from, value }: Put): Partial<Server> => ({
    ballot: [ballot[0] + 1, self],
    proposal: { id, requester: from, value },
    prepares: { [self]: accepted },
  });
  const propose = (me: Server): Partial<Server> => {
    const proposal = choose(me);
    const accepted = proposal && { ballot: me.ballot, proposal };
    return { proposal, accepted, accepts: { ...me.accepts, [self]: true } };
  };
  const prepare = ({ ballot }: Server) => ({ to, type: 'Prepare', payload: { ballot } });
  const announce = (type: Voting['type']) =>
    broadcast(({ ballot, proposal }: Server) => ({ to, type, payload: { ballot, proposal } }));
  const completes = (field: 'prepares' | 'accepts') =>
    when((me: Server, message: Internal<string>) => {
      return isForCurrentBallot(me, message) && Object.keys(me[field]).length + 1 === majority;
    });
  return defineMachine<Server, Input>()().createMachine({
    context: { ballot: [0, ''], proposal: null, prepares: {}, accepts: {}, accepted: null },
    on: {
      Put: NOT_ENABLED,
      Get: NOT_ENABLED,
      Prepare: NOT_ENABLED,
      Prepared: NOT_ENABLED,
      Accept: NOT_ENABLED,
      Accepted: NOT_ENABLED,
      Decided: NOT_ENABLED,
    },
    initial: 'undecided',
    states: {
      undecided: {
        on: {
          Put: { guard: when(hasNoProposal), actions: [update(lead), broadcast(prepare)] },
          Prepare: { guard: when(isHigher), actions: [update(promise), reply(prepared)] },
          Prepared: [
            {
              guard: completes('prepares'),
              actions: [update(recordPrepared), update(propose), announce('Accept')],
            },
            { guard: when(isForCurrentBallot), actions: update(recordPrepared) },
          ],
          Accept: { guard: when(isNotLower), actions: [update(accept), reply(acceptedReply)] },
          Accepted: [
            {
              guard: completes('accepts'),
              target: 'decided',
              actions: [update(countAccept), announce('Decided'), send(putOk)],
            },
            { guard: when(isForCurrentBallot), actions: update(countAccept) },
          ],
          Decided: { target: 'decided', actions: update(accept) },
        },
      },
      decided: { on: { Get: { actions: reply(getOk) } } },
    },
  });
}

function newestProposal({ prepares, proposal }: Server): Proposal | null {
  const votes = Object.values(prepares).filter((vote) => vote !== null);
  const last = votes.find((one) => !votes.some((other) => isBefore(one.ballot, other.ballot)));
  return last?.proposal ?? proposal;
}

function ownProposal({ proposal }: Server): Proposal | null {
  return proposal;
}

function hasNoProposal({ proposal }: Server): boolean {
  return proposal === null;
}

function isHigher({ ballot }: Server, message: Internal<string>): boolean {
  return isBefore(ballot, message.ballot);
}

function isNotLower({ ballot }: Server, message: Internal<string>): boolean {
  return !isBefore(message.ballot, ballot);
}

function isForCurrentBallot(me: Server, message: Internal<string>): boolean {
  return isNotLower(me, message) && !isHigher(me, message);
}

function promise(_: Server, { ballot }: Internal<'Prepare'>): Partial<Server> {
  return { ballot };
}

function prepared({ ballot, accepted }: Server) {
  return { type: 'Prepared', payload: { ballot, lastAccepted: accepted } };
}

function recordPrepared({ prepares }: Server, { from, lastAccepted }: Prepared): Partial<Server> {
  return { prepares: { ...prepares, [from]: lastAccepted } };
}

function accept(_: Server, { ballot, proposal }: Voting): Partial<Server> {
  return { ballot, accepted: { ballot, proposal } };
}

function acceptedReply({ ballot }: Server) {
  return { type: 'Accepted', payload: { ballot } };
}

function countAccept({ accepts }: Server, { from }: Internal<'Accepted'>): Partial<Server> {
  return { accepts: { ...accepts, [from]: true } };
}

function putOk({ proposal }: Server) {
  if (proposal === null) return [];
  return { to: `${proposal.requester}/client`, type: 'PutOk', payload: { id: proposal.id } };
}

function getOk({ accepted }: Server, { id }: Get) {
  return { type: 'GetOk', payload: { id, value: accepted?.proposal.value ?? null } };
}
