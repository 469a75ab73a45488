/** All models, including their state machines. */
import { abd } from './abd.ts';
import { changRoberts } from './chang-roberts.ts';
import { election } from './election.ts';
import { lamportMutex } from './lamport-mutex.ts';
import type { Model } from './define/model.ts';
import { paxosRegister } from './paxos-register.ts';
import { mcPaxos, paxos } from './paxos.ts';
import { transactionCommit } from './transaction-commit.ts';
import { twoPhase } from './two-phase.ts';
import { WIDE_MODELS } from './wide/all.ts';

export const MODELS: readonly Model[] = [
  transactionCommit,
  twoPhase,
  mcPaxos,
  paxos,
  changRoberts,
  election,
  abd,
  paxosRegister,
  lamportMutex,
  ...WIDE_MODELS,
];
