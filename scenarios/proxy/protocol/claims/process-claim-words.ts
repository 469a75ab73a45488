/** Descriptions of the claims about process startup, exit and rejoining. */
import type { ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';

const SOURCE = 'MARO v0.3, proxy.py';

export const GIVES_UP: ClaimInfo = {
  name: 'gives-up',
  kind: 'never',
  sentence: 'A process does not find its peers and gives up.',
  source: `${SOURCE}, _get_peers_list: InformationUncompletedError, 1003`,
};

export const MASTER_EXITS: ClaimInfo = {
  name: 'master-exits',
  kind: 'never',
  sentence: 'The master’s process exits because of a worker’s message.',
  source: 'MARO v0.3, zmq_driver.py, send: exit code 64 if there is no socket for the peer',
};

export const WORKER_EXITS: ClaimInfo = {
  name: 'worker-exits',
  kind: 'never',
  sentence: 'A worker’s process exits because of its own reply.',
  source: 'MARO v0.3, proxy.py, reply: it mutates the received message',
};

export const STARTS_WITH_FEWER: ClaimInfo = {
  name: 'starts-with-fewer',
  kind: 'never',
  sentence: 'The master starts with fewer workers than it needs, and gets no error.',
  source: `${SOURCE}, _get_peers_list: it counts the peers and then reads their names`,
};

export const ALL_ARE_REGISTERED: ClaimInfo = {
  name: 'all-are-registered',
  kind: 'eventually',
  sentence: 'Every process registers in Redis.',
  source: 'guards against the other claims holding vacuously',
};

export const LOOP_ENDS: ClaimInfo = {
  name: 'loop-ends',
  kind: 'never',
  sentence: 'The worker’s loop ends with an exception.',
  source: 'MARO, dist_decorator.py, launch: it has no try block',
};

export const TASK_LOST: ClaimInfo = {
  name: 'task-lost',
  kind: 'never',
  sentence: 'A task is sent, but no worker ever starts it.',
  source: `${SOURCE}, _rejoin: peers are compared with Redis every 10 s, and before a send`,
};

export const EXECUTED_TWICE: ClaimInfo = {
  name: 'executed-twice',
  kind: 'never',
  sentence: 'A task is done twice.',
  source: 'if a reply is missing, the program has to retry',
};

export const OUT_OF_ORDER: ClaimInfo = {
  name: 'out-of-order',
  kind: 'never',
  sentence: 'A worker starts a task before one that was sent to it earlier.',
  source: 'MARO, Distributed Communication: the underlying driver is pluggable',
};

export const WORKER_IS_ONLINE: ClaimInfo = {
  name: 'worker-is-online',
  kind: 'eventually',
  sentence: 'A worker does a task.',
  source: 'guards against the other claims holding vacuously',
};

export const BROADCAST_IS_MISSED: ClaimInfo = {
  name: 'broadcast-is-missed',
  kind: 'never',
  sentence: 'A running worker does not get the broadcast.',
  source: 'MARO v0.3, proxy.py, _join: time.sleep(DELAY_FOR_SLOW_JOINER), on both sides',
};

export const LISTS_THE_DEAD: ClaimInfo = {
  name: 'lists-the-dead',
  kind: 'never',
  sentence: 'The master’s list includes a dead worker.',
  source: `${SOURCE}, _register_redis: an entry is removed only when its process exits by itself`,
};
