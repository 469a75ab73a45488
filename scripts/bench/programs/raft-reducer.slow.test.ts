import { describe, expect, it } from 'vitest';
import { ratio } from '../../../sim-core/base/random/integers.ts';
import { canonical, type LooseJson } from '../../../sim-core/base/json.ts';
import { ms } from '../../../sim-core/base/time.ts';
import {
  readState,
  standardStepper,
  type Stepper,
} from '../../../sim-core/kernel/parts/stepper.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { crash, heal, partition, restart } from '../../../sim-core/network/faults.ts';
import {
  counter,
  raftClient,
  raftServer,
  type RaftOptions,
} from '../../../scenarios/raft/protocol/index.ts';
import { runUntimed, untimedOptions } from '../../../scenarios/raft/protocol/testing/untimed.ts';
import { runWorld } from '../../../sim-core/kernel/run-world.ts';
import { BOUNDS, type WorldSpec } from '../../../sim-core/kernel/world/world.ts';
import { recordFingerprint } from '../../../sim-core/trace/recorder/fingerprint.ts';
import { keyedRng } from '../../../sim-core/base/random/rng.ts';
import { reducerStepper } from './raft-reducer.ts';

const bare = { appendsNoOp: false, sessions: false, persistsVotes: false };

describe('the reducer matches the state machine at every step', () => {
  it.each<[string, Partial<RaftOptions>]>([
    ['as in Figure 2', {}],
    ['with CheckQuorum', { stepsDownWithoutQuorum: true }],
    ['without no-op, sessions or saved votes', bare],
  ])('%s', (_, options) => {
    const servers = ['S1', 'S2', 'S3'];
    const serverOptions = untimedOptions(servers, options);
    let steps = 0;
    for (let seed = 1; seed <= 20; seed++) {
      const logs = [standardStepper(), reducerStepper(serverOptions)].map((stepper) => {
        const lines: string[] = [];
        runUntimed({ seed, steps: 500, servers: 3, options, stepper: withLogging(stepper, lines) });
        return lines;
      });
      expect(logs[1]).toEqual(logs[0]);
      steps += logs[0]?.length ?? 0;
    }
    expect(steps).toBeGreaterThan(2000);
  });
});

it('the reducer and the state machine give the same fingerprint', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const [standard, fromReducer] = [standardStepper(), reducerStepper(options)].map((stepper) => {
      const fingerprint = recordFingerprint();
      const { events } = runWorld({
        ...faultyWorld,
        choices: keyedRng(seed),
        stepper,
        recorder: fingerprint,
      });
      return { digest: fingerprint.digest(), events };
    });
    expect(fromReducer).toEqual(standard);
    expect(standard?.events).toBeGreaterThan(1000);
  }
});

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'];

const options: RaftOptions = {
  servers,
  electionTimeout: { low: ms(150), high: ms(300) },
  heartbeat: ms(50),
  machine: counter(),
};

/** Loss, duplication, a crash and a partition, to exercise the servers' other paths. */
const faultyWorld: Omit<WorldSpec, 'choices' | 'stepper' | 'recorder'> = {
  nodes: [
    ...servers.map((name) => raftServer(name, options)),
    raftClient('C', {
      servers,
      commands: [{ op: 'add', by: 1 }],
      think: { low: 0, high: ms(200) },
      patience: ms(100),
      repeat: true,
    }),
  ],
  network: {
    links: 'unordered',
    rules: [
      { type: 'latency', latency: { shape: 'uniform', low: ms(1), high: ms(30) } },
      { type: 'loss', chance: ratio(5, 100) },
      { type: 'duplication', chance: ratio(5, 100) },
    ],
  },
  script: [
    at(ms(700), crash('S1')),
    at(ms(1500), partition(['S2', 'S3', 'C'], ['S1', 'S4', 'S5'])),
    at(ms(1600), restart('S1')),
    at(ms(2500), heal()),
  ],
  interventions: [],
  bounds: BOUNDS,
  ends: ms(4000),
};

/** Wraps a stepper and logs the state and effects of each step. */
function withLogging(stepper: Stepper, lines: string[]): Stepper {
  const note = (stepped: ReturnType<Stepper['step']>) => {
    const effects = stepped.effects.map(({ type, ...rest }) => [
      type,
      'params' in rest ? rest.params : null,
    ]);
    lines.push(canonical([readState(stepped.state), effects] as unknown as LooseJson));
    return stepped;
  };
  return {
    start: (machine, input) => note(stepper.start(machine, input)),
    step: (machine, state, input) => note(stepper.step(machine, state, input)),
  };
}
