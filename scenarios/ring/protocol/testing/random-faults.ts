/**
 * Random faults for a repaired ring. A seed selects one or two: a message is lost, delayed,
 * reordered or duplicated, a node crashes and may restart, or the network partitions for a while.
 */
import type { Choices } from '../../../../sim-core/base/random/choices.ts';
import { uniformBetween } from '../../../../sim-core/base/random/integers.ts';
import { keyedRng } from '../../../../sim-core/base/random/rng.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Intervention } from '../../../../sim-core/kernel/schedule/interventions.ts';
import { at, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, heal, partition, restart } from '../../../../sim-core/network/faults.ts';
import type { Network } from '../../../../sim-core/network/rules.ts';
import type { RingOptions } from '../index.ts';
import { exactly, type Change, type WorldOptions } from './outcome.ts';

export interface RandomRun {
  readonly change: Change;
  readonly options: Partial<RingOptions>;
  readonly worldOptions: WorldOptions;
  /** Nodes that crashed and never restart. */
  readonly dead: readonly string[];
  readonly description: string;
}

export function randomRun(seed: number): RandomRun {
  const choices = keyedRng(seed);
  const draw = createSampler(choices);
  const change = draw.one('change', ['3 to 4', '4 to 3'] as const);
  const isReplicated = draw.number('record', 2) === 0;
  const ordered = draw.number('links', 2) === 0;
  const repairs = isReplicated ? { deputies: ['Deputy'], record: ['R1', 'R2', 'R3'] } : {};
  const nodes = isReplicated ? ['Master', 'Deputy', 'R1', 'R2', 'R3'] : [];
  const faults = Array.from({ length: 1 + draw.number('faults', 2) }, (_, n) =>
    pickFault(createSampler(keyedRng(seed * 10 + n + 1)), {
      mortal: [...'ABCD', ...nodes],
      ordered,
    }),
  );
  const network: Network = {
    links: ordered ? 'ordered' : 'unordered',
    rules: [
      { type: 'latency', latency: { shape: 'uniform', low: ms(1), high: ms(10) } },
      { type: 'connection', connect: { low: ms(1), high: ms(5) }, patience: ms(3_600_000) },
    ],
  };
  return {
    change,
    options: { repairs, resize: exactly(400 + draw.number('resize', 300)) },
    worldOptions: {
      network,
      choices,
      ends: ms(11_000),
      script: faults.flatMap(({ script = [] }) => script),
      interventions: faults.flatMap(({ interventions = [] }) => interventions),
    },
    dead: faults.flatMap(({ dead = [] }) => dead),
    description: [
      change,
      ordered ? 'ordered' : 'unordered',
      ...faults.map(({ description }) => description),
    ].join('; '),
  };
}

interface RandomFault {
  readonly description: string;
  readonly script?: readonly ScriptedFault[];
  readonly interventions?: readonly Intervention[];
  readonly dead?: readonly string[];
}

type Sampler = ReturnType<typeof createSampler>;

function createSampler(choices: Choices) {
  const number = (key: string, below: number) =>
    uniformBetween({ low: 0, high: below - 1 }, choices.u32('fault', key, 0));
  return {
    number,
    one: <T>(key: string, of: readonly T[]): T => of[number(key, of.length)]!,
  };
}

function pickFault(
  draw: Sampler,
  { mortal, ordered }: { readonly mortal: readonly string[]; readonly ordered: boolean },
): RandomFault {
  const when = 350 + draw.number('when', 2500);
  const node = draw.one('node', mortal);
  switch (draw.one('kind', ['message', 'message', 'death', 'outage', 'wall', 'wall'] as const)) {
    case 'message':
      return pickMessageFault(draw, ordered);
    case 'death':
      return {
        description: `${node} crashes at ${when}`,
        dead: [node],
        script: [at(ms(when), crash(node))],
      };
    case 'outage': {
      const restartsAt = when + 1 + draw.number('back', 3000);
      return {
        description: `${node} is down from ${when} to ${restartsAt}`,
        script: [at(ms(when), crash(node)), at(ms(restartsAt), restart(node))],
      };
    }
    default: {
      const nodeNames = mortal.includes('Master') ? mortal : [...mortal, 'Master', 'Record'];
      const firstSide = nodeNames.filter((one) => draw.number(`side of ${one}`, 2) === 0);
      const secondSide = nodeNames.filter((one) => !firstSide.includes(one));
      const healsAt = when + 1 + draw.number('falls', 4000);
      return {
        description:
          `a partition from ${when} to ${healsAt}: ` +
          `${firstSide.join(' ')} | ${secondSide.join(' ')}`,
        script: [at(ms(when), partition(firstSide, secondSide)), at(ms(healsAt), heal())],
      };
    }
  }
}

/** Picks a fault for a SYNC (including health checks) or a result message. */
function pickMessageFault(draw: Sampler, ordered: boolean): RandomFault {
  const member = draw.one('member', [...'ABCD']);
  const isReport = draw.number('report', 4) === 0;
  const isReply = draw.number('answer', 2) === 0;
  const type = isReport ? (isReply ? 'ClientReply' : 'ClientRequest') : 'SYNC';
  const other = isReport ? 'Record' : 'Master';
  const [from, to] = isReply === isReport ? [other, member] : [member, other];
  const name = { from, to, type, n: draw.number('n', 16), copy: 0 };
  const label = `${type} ${name.n} from ${from} to ${to}`;
  const by = draw.number('by', 3000);
  const kinds = ordered ? (['drop', 'delay'] as const) : (['drop', 'delay', 'duplicate'] as const);
  const kind = draw.one('what', kinds);
  if (kind === 'delay') {
    return {
      description: `delay ${label} by ${by}`,
      interventions: [{ do: 'delay', by: ms(by), ...name }],
    };
  }
  return { description: `${kind} ${label}`, interventions: [{ do: kind, ...name }] };
}
