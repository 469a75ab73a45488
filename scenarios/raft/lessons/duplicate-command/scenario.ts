/** Duplicate command scenario. A client acquires and releases a lock over a lossy network. */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { safety } from '../../protocol/claims/claims.ts';
import { appliedTwice, refusedByOwnLock } from '../../protocol/claims/client-claims.ts';
import { aCommandCommits } from '../../protocol/claims/commit-claims.ts';
import { lock, raftClient, raftServer } from '../../protocol/index.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { datagrams, losses, serverNames, DEFAULT_TIMES } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { submitsOnce, CHAIN, smallCluster } from '../minimal-model.ts';

const SESSIONS: Readonly<Record<string, boolean>> = { 'no-session': false, session: true };

const ACQUIRE = { op: 'acquire', owner: 'A' };
const RELEASE = { op: 'release', owner: 'A' };

/** A's default timeout, in milliseconds. */
const DEFAULT_TIMEOUT = 100;

/** By default, one in this many of A's messages is lost. */
const DEFAULT_LOSS_ONE_IN = 10;

export const scenario: Scenario = { lesson, question, build, minimalModel: buildMinimalModel };

function build(variant: string, parameters: Parameters): Cluster {
  const sessions = lookUp(SESSIONS, variant);
  const servers = serverNames(3);
  const options = { ...DEFAULT_TIMES, servers, machine: lock(), sessions };
  const { patience = DEFAULT_TIMEOUT, lost = DEFAULT_LOSS_ONE_IN } = parameters;
  const client = {
    servers,
    commands: [ACQUIRE, RELEASE, ACQUIRE, RELEASE, ACQUIRE, RELEASE],
    think: { low: ms(20), high: ms(100) },
    patience: ms(patience),
    key: 'lock',
  };
  return {
    nodes: [raftClient('A', client), ...servers.map((name) => raftServer(name, options))],
    network: datagrams(losses('A', ratio(1, lost))),
    script: [],
    claims: selectClaims(lesson, variant, [
      refusedByOwnLock(),
      appliedTwice(),
      aCommandCommits(),
      ...safety(),
    ]),
    // A request may be lost several times before it is executed.
    ends: ms(
      2000 +
        10 * Math.max(0, patience - DEFAULT_TIMEOUT) +
        500 * Math.max(0, DEFAULT_LOSS_ONE_IN - lost),
    ),
  };
}

/**
 * Minimal model. A acquires the lock and may time out once, then retries at the old leader or a new
 * one.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return smallCluster(build(variant, {}), {
    ...CHAIN,
    clients: [submitsOnce('A', ['S1', 'S2'], ACQUIRE, { key: 'lock', patience: ms(100) })],
    timeouts: { 'client/patience': 1 },
  });
}
