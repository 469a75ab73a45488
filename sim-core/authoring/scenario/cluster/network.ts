/** A protocol's network settings as the kernel's rules. */
import type { Range } from '../../../base/random/integers.ts';
import { ms } from '../../../base/time.ts';
import type { LinkFilter, Network, Rule } from '../../../network/rules.ts';
import type { Declaration, LinkDeclaration } from '../../program/declaration.ts';

export const DEFAULT_LATENCY: Range = { low: ms(1), high: ms(10) };

type LinkSettings = Omit<LinkDeclaration, 'from' | 'to' | 'line'>;

export function createNetwork(declaration: Declaration): Network {
  const { link, network, roles } = declaration;
  const nodes = roles.flatMap((role) => role.nodes);
  const isUniform = network.every(({ from, to }) => from === null && to === null);
  const rules = isUniform
    ? toRules(getLinkSettings(declaration, '', ''), {})
    : nodes.flatMap((from) =>
        nodes.flatMap((to) => toRules(getLinkSettings(declaration, from, to), { from, to })),
      );
  return { links: link === 'tcp' ? 'ordered' : link, connectsOnSend: true, rules };
}

export function getLinkSettings({ network }: Declaration, from: string, to: string): LinkSettings {
  const matching = network.filter(
    (one) => (one.from?.includes(from) ?? true) && (one.to?.includes(to) ?? true),
  );
  return matching.reduce((all: LinkSettings, one) => ({ ...all, ...one }), {});
}

function toRules(settings: LinkSettings, filter: LinkFilter): Rule[] {
  const { latency: usual = DEFAULT_LATENCY, tailLatency, lossRate, duplicationRate } = settings;
  const latency = tailLatency
    ? ({ shape: 'bimodal', usual, tail: tailLatency.latency, chance: tailLatency.chance } as const)
    : ({ shape: 'uniform', ...usual } as const);
  return [
    { type: 'latency', latency, ...filter },
    ...(lossRate ? [{ type: 'loss', chance: lossRate, ...filter } as const] : []),
    ...(duplicationRate
      ? [{ type: 'duplication', chance: duplicationRate, ...filter } as const]
      : []),
  ];
}

export const RATES = { losses: 'lossRate', duplicates: 'duplicationRate' } as const;

export function hasRate({ network }: Declaration, fault: keyof typeof RATES): boolean {
  return network.some((link) => (link[RATES[fault]]?.num ?? 0) > 0);
}
