/** The client library, with a program whose next command depends on the last response. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { defineNode } from '../../../sim-core/kernel/parts/part.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import { runTiny, type TinyWorld } from '../../../sim-core/testing/tiny.ts';
import { programPart, waits } from '../../shared/program/index.ts';
import { counter, raftLibrary, raftServer, type LibraryOptions } from './index.ts';

const SERVERS = ['S1', 'S2', 'S3'];

interface ReplyEvent {
  readonly type: 'answered' | 'unanswered';
  readonly response?: number;
}

type Memory = { readonly value: number; readonly answers: readonly number[] };

/** Doubles the counter: 1, 2, 4, 8 ... Each command needs the previous response. */
const doubling = programPart<Memory, ReplyEvent>({
  memory: { value: 1, answers: [] },
  begins: 'waiting',
  timers: { pause: { low: ms(400), high: ms(400) } },
  states: {
    waiting: waits('pause', 'adding'),
    adding: {
      asks: ({ value }) => ({
        part: 'client',
        type: 'command',
        payload: { command: { op: 'add', by: value } },
      }),
      on: {
        answered: [
          { if: ({ answers }) => answers.length === 4, learns, go: 'done' },
          { learns, go: 'adding' },
        ],
        unanswered: 'givenUp',
      },
    },
    done: {},
    givenUp: {},
  },
});

describe('a program with a Raft client library', () => {
  it('derives each command from the last response', () => {
    expect(getResponses({})).toEqual([1, 2, 4, 8, 16]);
  });

  it('tolerates lost messages and a leader crash', () => {
    const network = {
      links: 'unordered',
      rules: [
        { type: 'latency', latency: { shape: 'uniform', low: ms(1), high: ms(10) } },
        { type: 'loss', chance: { num: 1, of: 5 } },
      ],
    } as const;
    for (let seed = 1; seed <= 4; seed++) {
      expect(getResponses({ network, seed, script: [at(ms(420), crash('S2'))] })).toEqual([
        1, 2, 4, 8, 16,
      ]);
    }
  });

  it('is notified when the library gives up', () => {
    const crashes = SERVERS.map((server) => at(ms(300), crash(server)));
    expect(stateAfter({ script: crashes }, { attempts: 3 })).toMatchObject({ value: 'givenUp' });
  });
});

function learns({ answers }: Memory, { response = 0 }: ReplyEvent): Partial<Memory> {
  return { value: response, answers: [...answers, response] };
}

function getResponses(tiny: Partial<TinyWorld>): unknown {
  return stateAfter(tiny)?.context['answers'];
}

function stateAfter(tiny: Partial<TinyWorld>, options: Partial<LibraryOptions> = {}) {
  const cluster = {
    servers: SERVERS,
    machine: counter(),
    heartbeat: ms(50),
    electionTimeout: { low: ms(150), high: ms(300) },
  };
  const library = raftLibrary({ servers: SERVERS, patience: ms(100), ...options });
  const nodes = [
    defineNode('A', 'clients', [doubling, library]),
    ...SERVERS.map((name) => raftServer(name, cluster)),
  ];
  const { trace } = runTiny({ nodes, ends: ms(3000), ...tiny });
  const parts = trace.stateAt(0, trace.length - 1)?.parts ?? [];
  return parts.find(({ name }) => name === 'program');
}
