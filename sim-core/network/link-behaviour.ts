/** Link behaviour: the rules that apply to a link, resolved once instead of per message. */
import type { Range } from '../base/random/integers.ts';
import type { Micros } from '../base/time.ts';
import { matchesLink, type LinkFilter, type Latency, type LinkKind, type Rule } from './rules.ts';

type RuleOf<Type extends Rule['type']> = Extract<Rule, { readonly type: Type }>;

type ArrivalRule = RuleOf<'loss' | 'duplication'>;

export interface LinkBehaviour {
  readonly ordered: boolean;
  /** True if the link is part of a connection, which retransmits and can break. */
  readonly connected: boolean;
  readonly latency: Latency | null;
  readonly offset: Range | null;
  readonly reordering: readonly RuleOf<'reordering'>[];
  /** Loss and duplication rules, evaluated in order on arrival. */
  readonly arrivalRules: readonly ArrivalRule[];
  readonly bytesPerSecond: number | null;
  readonly capacity: RuleOf<'capacity'> | null;
}

/** A connection's setup time and stall timeout. */
export interface ConnectionSettings {
  readonly connect: Range;
  /** The stall timeout, or null for none. */
  readonly patience: Micros | null;
}

type LinkEnds = Required<LinkFilter>;

/** Resolves a link's behaviour. For each kind of rule, the first match applies. */
export function resolveBehaviour(
  links: LinkKind,
  rules: readonly Rule[],
  link: LinkEnds,
): LinkBehaviour {
  const matching = rules.filter((rule) => matchesLink(rule, link));
  const rulesOfType = <Type extends Rule['type']>(type: Type) =>
    matching.filter((rule): rule is RuleOf<Type> => rule.type === type);
  const ordered = links !== 'unordered';
  return {
    ordered,
    connected: links === 'ordered',
    latency: rulesOfType('latency')[0]?.latency ?? null,
    offset: rulesOfType('offset')[0]?.range ?? null,
    reordering: ordered ? [] : rulesOfType('reordering').filter(isEnabled),
    arrivalRules: matching.filter((rule) => isArrivalRule(rule, ordered)),
    bytesPerSecond: rulesOfType('bandwidth')[0]?.bytesPerSecond ?? null,
    capacity: rulesOfType('capacity')[0] ?? null,
  };
}

/**
 * Finds the connection rule for either direction. If no rule matches, connecting takes no time and
 * the connection never times out.
 */
export function findConnectionSettings(
  rules: readonly Rule[],
  a: string,
  b: string,
): ConnectionSettings {
  const rule = rules.find(
    (one): one is RuleOf<'connection'> =>
      one.type === 'connection' &&
      (matchesLink(one, { from: a, to: b }) || matchesLink(one, { from: b, to: a })),
  );
  return rule ?? { connect: { low: 0, high: 0 }, patience: null };
}

/** Keeps only the rules that slow a link down. Used for the core in liveness mode. */
export function withoutFaults(rules: readonly Rule[]): Rule[] {
  return rules.filter(
    ({ type }) => type === 'latency' || type === 'offset' || type === 'bandwidth',
  );
}

/** An ordered link never duplicates messages. */
function isArrivalRule(rule: Rule, ordered: boolean): rule is ArrivalRule {
  return (rule.type === 'loss' || (rule.type === 'duplication' && !ordered)) && isEnabled(rule);
}

/** A rule with probability zero is skipped, so that it makes no random draw. */
function isEnabled({ chance }: RuleOf<'reordering' | 'loss' | 'duplication'>): boolean {
  return chance.num > 0;
}
