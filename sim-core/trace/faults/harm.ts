/** Harms: the effects of faults and network rules, in the terms of a fault model. */
import type { NodeId } from '../../base/names.ts';
import type { FaultKind } from '../../network/fault-kinds.ts';
import { matchesLink, type LinkFilter, type Rule } from '../../network/rules.ts';

export type Link = Required<LinkFilter>;

export interface Harm {
  readonly kinds: readonly FaultKind[];
  /** What the user did: "restarted Redis". */
  readonly action: string;
  /** For a fault of one node. */
  readonly node?: NodeId;
  /** For a fault of the network. */
  readonly affects?: (link: Link) => boolean;
  /** True for a loss that can hit any number of messages. */
  readonly isRepeated?: true;
  /** True for a loss that breaks no connection, even on TCP. */
  readonly isSilent?: true;
  /**
   * True if the harm lasts exactly as long as its fault. Even a short change of conditions can
   * cause a long delay, so such a harm has a known duration only if it is endless.
   */
  readonly lastsUntilEnd?: boolean;
}

export function getRuleHarm(rule: Rule): Harm {
  const affects = (link: Link): boolean => matchesLink(rule, link);
  if (rule.type === 'duplication')
    return { kinds: ['duplication'], affects, action: 'made the network duplicate messages' };
  // TCP turns a lost packet into a delay.
  const lossy = { kinds: ['loss', 'delay'], affects, isRepeated: true } as const;
  if (rule.type === 'capacity' && rule.whenFull !== 'block sender')
    return { ...lossy, isSilent: true, action: 'made full links discard messages' };
  return rule.type === 'loss' || rule.type === 'connection'
    ? { ...lossy, action: 'made the network lose messages' }
    : { kinds: ['delay'], affects, action: 'slowed the network' };
}
