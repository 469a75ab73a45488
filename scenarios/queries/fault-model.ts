/**
 * Fault model of FlowKit. Its query states have no owner and no expiry, and it passes an exception
 * on instead of retrying. Each fix removes one weakness, and keeps the others.
 */
import { findEarlyEvent, findEvent } from '../../sim-core/lesson/evidence/events.ts';
import { anyOf, findNodeFault } from '../../sim-core/lesson/evidence/faulty-run.ts';
import { OURS, type Assumption, type FaultModel } from '../../sim-core/lesson/fault-model.ts';
import { TCP_NEVER_DUPLICATES, TCP_DISCARDS_NOTHING } from '../shared/tcp-assumption.ts';
import { DECISION, FLOWKIT } from './lessons/documents.ts';
import {
  findFailedStatement,
  findLostRequest,
  findRollback,
  findUnmarkedQuery,
} from './evidence.ts';

const SERVERS = ['Redis', 'FlowDB'];
const FAILURES = ['loss', 'restart', 'crash'] as const;
const TIMING = ['delay', 'partition', 'pause', 'clock'] as const;

const STORING = `${FLOWKIT}, cache.py: write_query_to_cache`;

const WITHOUT_REDIS = ['queries/one-process-lock rlock', 'queries/ask-the-database'];
const LEASE = 'queries/dead-owner';
/** In these variants, a lock or a mark does not outlive its owner. */
const SELF_CLEANING = [...WITHOUT_REDIS, LEASE];
const OVER_HTTP = ['queries/run-poll-get', 'queries/error-is-for-ever', 'queries/lost-request'];
/** These fixes remove a wait, and no fault can bring it back. */
const WITHOUT_WAITS = ['queries/cleared-while-read', 'queries/connections-run-out'];

const FOR_SAFETY: readonly Assumption[] = [
  {
    sentence: 'FlowKit assumes that Redis keeps the query states.',
    source: `${FLOWKIT}, issue 636`,
    neededFor: 'safety',
    faults: ['restart'],
    nodes: ['Redis'],
    lesson: 'queries/redis-lost',
    except: [...WITHOUT_REDIS, ...WITHOUT_WAITS],
  },
  {
    sentence:
      'A query’s result is shared only if no call to Redis or FlowDB fails while it is stored.',
    source: STORING,
    neededFor: 'safety',
    claims: ['paid-twice', 'returned-without-result', 'deadlock'],
    faults: ['loss', 'restart'],
    nodes: SERVERS,
    findEvidence: findFailedStatement,
    lesson: 'queries/error-is-for-ever',
    except: [...SELF_CLEANING, ...OVER_HTTP, ...WITHOUT_WAITS, 'queries/redis-lost'],
  },
  {
    sentence:
      'A query is computed once only if its transaction commits. A rollback discards the result.',
    source: 'PostgreSQL documentation: Transactions',
    neededFor: 'safety',
    claims: ['paid-twice'],
    faults: FAILURES,
    findEvidence: findRollback,
    lesson: 'queries/ask-the-database',
    only: SELF_CLEANING,
  },
  {
    sentence: 'The latest run decides the query’s state, so it must keep its connection to FlowDB.',
    source: STORING,
    neededFor: 'safety',
    claims: ['failed-though-there'],
    faults: FAILURES,
    nodes: ['FlowDB'],
    lesson: 'queries/error-is-for-ever',
  },
  {
    sentence:
      'A lease saves work only while it lasts. A user who finds no mark computes the query again.',
    source: `${FLOWKIT}, query.py: get_query`,
    neededFor: 'safety',
    claims: ['paid-twice'],
    faults: [...FAILURES, ...TIMING],
    findEvidence: findUnmarkedQuery,
    lesson: 'locks/lease',
    only: [LEASE],
  },
  {
    sentence: 'A lease saves work only if its owner’s calls to Redis and FlowDB succeed.',
    source: STORING,
    neededFor: 'safety',
    claims: ['paid-twice'],
    faults: [...FAILURES, ...TIMING],
    findEvidence: findFailedStatement,
    lesson: 'queries/error-is-for-ever',
    only: [LEASE],
  },
  {
    sentence:
      'A resync helps only if it starts after the query has finished, and succeeds before B asks.',
    source: `${FLOWKIT}, issue 636`,
    neededFor: 'safety',
    claims: ['paid-twice'],
    faults: [...FAILURES, ...TIMING],
    findEvidence: anyOf(
      findEarlyEvent(
        { kind: 'begin', type: 'resync' },
        { kind: 'fact', data: { value: 'completed' } },
        'the resync started before the query had finished',
      ),
      findEarlyEvent(
        { kind: 'begin', node: 'B', type: 'get' },
        { kind: 'end', type: 'resync', why: 'ok' },
        'B asked before a resync had succeeded',
      ),
      findEarlyEvent(
        { kind: 'begin', type: 'resync' },
        { kind: 'restart', node: 'Redis' },
        'the resync started before Redis had restarted',
      ),
    ),
    lesson: 'queries/redis-lost',
    only: ['queries/redis-lost'],
  },
  { ...TCP_NEVER_DUPLICATES, except: WITHOUT_REDIS },
];

const FOR_PROGRESS: readonly Assumption[] = [
  {
    sentence: 'FlowKit does not retry a call to Redis or FlowDB that fails.',
    source: STORING,
    neededFor: 'progress',
    faults: FAILURES,
    nodes: SERVERS,
    findEvidence: anyOf(findFailedStatement, findNodeFault('crash')),
    lesson: 'queries/error-is-for-ever',
    except: SELF_CLEANING,
  },
  TCP_DISCARDS_NOTHING,
  {
    sentence: 'FlowKit assumes that its processes keep running: no other takes over their work.',
    source: `${FLOWKIT}, issue 4053`,
    neededFor: 'progress',
    faults: ['restart', 'crash'],
    nodes: ['A', 'B', 'machine'],
    lesson: LEASE,
    except: SELF_CLEANING,
  },
  {
    sentence: 'A user who gets an error, or whose process stops, does not ask again here.',
    source: OURS,
    neededFor: 'progress',
    claims: ['a-result-is-there', 'another-asks'],
    faults: FAILURES,
    lesson: 'rpc/executed-twice',
    only: SELF_CLEANING,
  },
  {
    sentence: 'Calls have no timeout, so a paused process or server must resume.',
    source: STORING,
    neededFor: 'progress',
    faults: ['pause'],
    isLasting: true,
    lesson: 'queries/lost-request',
    only: SELF_CLEANING,
  },
  {
    sentence: 'No node takes over from C or FlowAPI, so each must restart after a crash.',
    source: DECISION,
    neededFor: 'progress',
    faults: ['crash'],
    nodes: ['C', 'FlowAPI'],
    lesson: 'queries/lost-request',
    only: OVER_HTTP,
  },
  {
    sentence: 'Nothing resends a request that is lost between the client and FlowMachine.',
    source: DECISION,
    neededFor: 'progress',
    faults: ['loss', 'restart'],
    nodes: ['C', 'FlowAPI'],
    findEvidence: findLostRequest,
    lesson: 'queries/lost-request',
    only: OVER_HTTP,
    except: ['queries/lost-request time-out', 'queries/lost-request broker'],
  },
  {
    sentence: 'Only the last hop to FlowMachine is retried, so the hops before it must not fail.',
    source: `${FLOWKIT}, client.py: get_result`,
    neededFor: 'progress',
    faults: FAILURES,
    nodes: ['C', 'FlowAPI', 'Broker'],
    links: ['C>*', '*>C', 'FlowAPI>Broker', 'Broker>FlowAPI'],
    findEvidence: anyOf(findLostRequest, ({ faults }) =>
      faults.some(({ node }) => node === 'Broker') ? '' : null,
    ),
    lesson: 'queries/lost-request',
    only: ['queries/lost-request time-out', 'queries/lost-request broker'],
  },
  {
    sentence: 'A must finish Q before the lesson crashes it, or Q stays marked as executing.',
    source: `${FLOWKIT}, issue 4053`,
    neededFor: 'progress',
    faults: TIMING,
    nodes: ['A', ...SERVERS],
    links: ['A>Redis', 'Redis>A', 'A>FlowDB', 'FlowDB>A'],
    findEvidence: findEarlyEvent(
      { kind: 'crash', node: 'A' },
      { kind: 'fact', data: { value: 'completed' } },
      'A crashed before Q had finished',
    ),
    lesson: LEASE,
    only: ['queries/lost-request'],
  },
  {
    sentence: 'Without a retry, C must not send its request before A crashes.',
    source: DECISION,
    neededFor: 'progress',
    faults: ['clock'],
    nodes: ['C'],
    findEvidence: findEarlyEvent(
      { kind: 'begin', node: 'C' },
      { kind: 'crash', node: 'A' },
      'C sent its request before A had crashed',
    ),
    lesson: 'queries/lost-request',
    only: ['queries/lost-request before-taking-it'],
  },
  {
    sentence: 'An attempt to connect has no timeout here, so a server that crashes must come back.',
    source: OURS,
    neededFor: 'progress',
    faults: ['crash'],
    nodes: SERVERS,
    lesson: 'queries/redis-lost',
    only: SELF_CLEANING,
  },
  {
    sentence: 'The lesson breaks A’s connection to FlowDB, so A must start Q before B cancels it.',
    source: OURS,
    neededFor: 'progress',
    faults: TIMING,
    nodes: ['A', 'B'],
    links: ['A>Redis', 'Redis>A'],
    findEvidence: findEarlyEvent(
      { kind: 'deliver', node: 'Redis', peer: 'B' },
      { kind: 'send', node: 'A', type: 'CREATE TABLE' },
      'B tried to cancel Q before A had started it',
    ),
    lesson: 'queries/error-is-for-ever',
    only: ['queries/cancel-and-rerun'],
  },
  {
    sentence: 'The lesson’s outage must start before Q commits, and end before C’s last attempt.',
    source: OURS,
    neededFor: 'progress',
    claims: ['client-has-the-result'],
    faults: ['partition', 'clock'],
    nodes: ['FlowDB'],
    findEvidence: anyOf(
      findEarlyEvent(
        { kind: 'send', type: 'COMMIT' },
        { kind: 'linkDown', node: 'FlowDB' },
        'A committed Q before the outage',
      ),
      findEvent({ kind: 'end', node: 'C', why: 'fail', nth: 2 }, () => 'C’s call failed again'),
    ),
    lesson: 'queries/error-is-for-ever',
    only: ['queries/error-is-for-ever'],
  },
];

export const FAULT_MODEL: FaultModel = {
  progressClaims: ['waits-for-ever', 'accepted-and-never-run', 'never-run-again'],
  assumptions: [...FOR_SAFETY, ...FOR_PROGRESS],
};
