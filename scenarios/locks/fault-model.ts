/** Fault model of the locks. Fencing tolerates any pause, delay or clock error. */
import { OURS, type FaultModel } from '../../sim-core/lesson/fault-model.ts';
import { TCP_NEVER_DUPLICATES } from '../shared/tcp-assumption.ts';
import { PYTHON, REDIS_LOCKS } from './lessons/documents.ts';

const LEASE = ['locks/lease'];

export const FAULT_MODEL: FaultModel = {
  progressClaims: ['others-wait-for-ever', 'dead-owner-blocks'],
  assumptions: [
    {
      sentence: 'Threads can finish their work only while their process runs.',
      source: PYTHON,
      neededFor: 'progress',
      faults: ['crash'],
      lesson: 'queries/dead-owner',
      except: LEASE,
    },
    {
      sentence: 'Fencing assumes that Redis keeps its counter.',
      source: `${REDIS_LOCKS}, Performance, Crash Recovery and fsync`,
      neededFor: 'safety',
      faults: ['restart'],
      nodes: ['Redis'],
      lesson: 'queries/redis-lost',
      only: LEASE,
    },
    {
      sentence: 'Fencing assumes that the file’s disk keeps the count and the highest token.',
      source: 'etcd, Expired leases and fencing tokens',
      neededFor: 'safety',
      faults: ['disk-loss'],
      nodes: ['file'],
      lesson: 'store/one-copy',
      only: LEASE,
    },
    { ...TCP_NEVER_DUPLICATES, only: LEASE },
    {
      sentence: 'An update needs both Redis and the file, and neither has a replica.',
      source: `${REDIS_LOCKS}, Why Failover-based Implementations Are Not Enough`,
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['Redis', 'file'],
      lesson: 'queries/redis-lost',
      only: LEASE,
    },
    {
      sentence: 'A rejected process does not try again here, so the other process must finish.',
      source: OURS,
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['A', 'B'],
      lesson: 'queries/dead-owner',
      only: LEASE,
    },
  ],
};
