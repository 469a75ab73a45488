/**
 * Lease renewer: a process that uses the Redis commands that the lesson's holder does not. It takes
 * a lock, renews it twice and releases it. It also releases after any failure, as Redlock does.
 */
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import { defineNode, type NodeSpec } from '../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, type Path } from '../../shared/program/index.ts';
import { redis, redisClient, type Command } from '../../shared/redis/index.ts';
import { within } from '../../shared/vocabulary.ts';

export interface Renewer {
  readonly name: string;
  readonly key: string;
  /** In milliseconds. */
  readonly lease: number;
  /** Only `EVAL` gets a fencing token. With `SETNX`, the first renewal sets the expiry. */
  readonly takesWith: 'EVAL' | 'SET' | 'SETNX';
}

type Memory = { readonly renewals: number; readonly token: number };
type Result = { readonly type: 'result'; readonly value: unknown };
type Step = Path<Memory, Result>;

const RENEWALS = 2;

/** @param servers if there are two, the process relies on a lease only after `WAIT` */
export function leaseRenewer(renewer: Renewer, servers: readonly string[]): NodeSpec {
  const { name, key, lease, takesWith } = renewer;
  const lockFact = (fact: 'wants' | 'holds' | 'releases') => (): Fact => {
    return { fact, resource: key, mode: 'exclusive', by: name };
  };
  const evaluate = (script: string) => () =>
    redis({ type: 'EVAL', script, keys: [key], args: [name, String(lease)] });
  const believes = ({ renewals, token }: Memory): Fact[] =>
    takesWith === 'EVAL' && renewals === 0
      ? [{ fact: 'believes', about: 'number', value: token }]
      : [];
  const gives: Step = { states: lockFact('releases'), go: 'releasing' };
  const failed: Step = { if: (_memory, { value }) => !value, ...gives };
  const granted = servers.length > 1 ? 'confirming' : 'granted';
  const program = programPart<Memory, Result>({
    memory: { renewals: 0, token: 0 },
    begins: 'resting',
    // Some renewals come too late.
    timers: { rest: within(0, 30), moment: within(0, 1), work: within(0, lease + 10) },
    states: {
      resting: { waits: { rest: { states: lockFact('wants'), go: 'taking' } } },
      taking: asks(() => redis(take(renewer)), failed, {
        learns: (_memory, { value }) => ({ renewals: 0, token: Number(value) || 0 }),
        go: granted,
      }),
      confirming: asks(() => redis({ type: 'WAIT', replicas: 1, timeout: 30 }), failed, 'granted'),
      granted: {
        waits: {
          moment: {
            states: (memory) => [lockFact('holds')(), ...believes(memory)],
            go: 'thinking',
          },
        },
      },
      thinking: {
        waits: {
          work: [
            {
              if: ({ renewals }) => renewals < RENEWALS,
              states: lockFact('wants'),
              go: 'renewing',
            },
            { states: lockFact('releases'), go: 'releasing' },
          ],
        },
      },
      renewing: asks(evaluate('renew if mine'), failed, {
        learns: ({ renewals }) => ({ renewals: renewals + 1 }),
        go: granted,
      }),
      releasing: asks<Memory, Result>(evaluate('delete if mine'), 'resting'),
    },
  });
  return defineNode(name, 'clients', [program, redisClient(...servers)]);
}

function take({ name, key, lease, takesWith: type }: Renewer): Command {
  if (type === 'SETNX') return { type, key, value: name };
  if (type === 'SET') return { type, key, value: name, NX: true, PX: lease };
  return { type, script: 'take with number', keys: [key, 'counter'], args: [name, String(lease)] };
}
