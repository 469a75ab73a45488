/** Descriptors of the faults of links and of the whole network. */
import { formatList } from '../../base/format.ts';
import type { NodeId } from '../../base/names.ts';
import { formatTime } from '../../base/time.ts';
import { describeRule, describeRules } from '../../network/describe-rule.ts';
import { isUncloggedBy } from '../../network/faults.ts';
import { listPartitionNodes, separates } from '../../network/partitions.ts';
import { matchesLink, type LinkFilter } from '../../network/rules.ts';
import { assembleFault, type FaultDescriptors, type FaultEventDescriptor } from './descriptor.ts';
import { getRuleHarm } from './harm.ts';
import { describeLinks, describeNode, describePartition, describeSeparation } from './phrases.ts';

const CLOG_EVENT = {
  kind: 'clog',
  required: ['data'],
  toFault: ({ data }) => assembleFault({ type: 'clog' }, data),
  summarise: () => 'links are clogged',
  transcribe: ({ text }) => `clog ${text}`,
  sequenceDiagram: 'with data',
} satisfies FaultEventDescriptor;

export const NETWORK_FAULTS = {
  partition: {
    describe: ({ wall }) => describePartition(wall),
    startsWithWord: true,
    describeAction({ wall }) {
      const sides = describeSeparation(wall);
      const action = sides ? `separate ${sides}` : `start ${describePartition(wall)}`;
      return { action, label: 'start a partition' };
    },
    describeStanding: () => 'the network is partitioned',
    listHarms: ({ wall }) => [
      {
        kinds: ['partition'],
        action: wall.type === 'isolate' ? `isolated ${wall.node}` : 'partitioned the network',
        affects: ({ from, to }) => wall.type === 'drawn' || separates(wall, from, to),
        lastsUntilEnd: true,
      },
    ],
    interrupts: true,
    listNodes: ({ wall }) => listPartitionNodes(wall),
    isEndedBy: (_, { type }) => type === 'heal',
    event: {
      kind: 'partition',
      required: ['data'],
      toFault: ({ data }) => assembleFault({ type: 'partition' }, { wall: data }),
      summarise: () => 'a partition starts',
      transcribe: ({ text }) => `partition ${text}`,
    },
  },

  heal: {
    describe: () => 'all partitions heal',
    startsWithWord: true,
    describeAction: () => ({ action: 'heal all partitions' }),
    listHarms: () => [],
    listNodes: () => [],
    releasesMessages: true,
    event: {
      kind: 'heal',
      required: [],
      toFault: () => ({ type: 'heal' }),
      summarise: () => 'all partitions heal',
      // Only a recording can heal a single partition.
      transcribe: ({ text }) => (text === '' ? 'all partitions heal' : `partition heals ${text}`),
    },
  },

  clog: {
    describe: (links) => `${describeLinks(links)} are held`,
    startsWithWord: true,
    describeAction: (links) => ({ action: `hold ${describeLinks(links)}`, label: 'hold messages' }),
    listHarms: (links) => [
      {
        kinds: ['delay'],
        action: `held ${describeLinks(links)}`,
        affects: (link) => matchesLink(links, link),
        lastsUntilEnd: true,
      },
    ],
    interrupts: true,
    listNodes: listEndpoints,
    isEndedBy: (links, later) => later.type === 'unclog' && isUncloggedBy(links, later),
    releasesMessages: true,
    event: CLOG_EVENT,
  },

  unclog: {
    describe: (links) => `${describeLinks(links)} are released`,
    startsWithWord: true,
    describeAction: (links) => ({
      action: `release ${describeLinks(links)}`,
      label: 'release messages',
    }),
    listHarms: () => [],
    listNodes: listEndpoints,
    releasesMessages: true,
    event: {
      kind: 'unclog',
      required: ['data'],
      toFault: ({ data }) => assembleFault({ type: 'unclog' }, data),
      summarise: () => 'links are unclogged',
      transcribe: ({ text }) => `unclog ${text}`,
      sequenceDiagram: 'with data',
    },
  },

  swizzle: {
    describe: ({ nodes, over }) =>
      `${formatList(nodes) || 'none'} are clogged in turn, within ${formatTime(over)}`,
    describeAction: ({ nodes }) => ({
      action: 'clog the links',
      details: ` of ${formatList(nodes)}, in a random order`,
    }),
    listHarms: ({ nodes }) => [
      {
        kinds: ['delay'],
        action: `clogged ${formatList(nodes)}`,
        affects: ({ from, to }) => nodes.includes(from) || nodes.includes(to),
      },
    ],
    getDuration: ({ over }) => over,
    listNodes: ({ nodes }) => nodes,
    event: CLOG_EVENT,
  },

  reset: {
    describe: ({ between }) =>
      `the connection between ${between.map(describeNode).join(' and ')} breaks`,
    startsWithWord: true,
    describeAction: ({ between }) => ({
      action: 'break the connection',
      details: ` between ${formatList(between)}`,
    }),
    tell: () => ({ label: 'The connection breaks' }),
    listHarms: ({ between }) => [
      {
        kinds: ['loss'],
        action: `disconnected ${formatList(between)}`,
        affects: ({ from, to }) => between.includes(from) && between.includes(to),
      },
    ],
    interrupts: true,
    listNodes: ({ between }) => between,
    event: {
      kind: 'linkDown',
      required: ['node', 'peer'],
      toFault: ({ node, peer }) => ({ type: 'reset', between: [node, peer] }),
      summarise: ({ node, peer }) => `the connection between ${node} and ${peer} breaks`,
      transcribe: () => '✕ connection broken',
    },
  },

  weather: {
    describe: ({ rules }) =>
      rules.length === 0
        ? 'the network returns to its initial conditions'
        : `the network changes: ${rules.map(describeRule).join(', ')}`,
    startsWithWord: true,
    describeAction: ({ rules }) =>
      rules.length === 0
        ? { action: 'restore the network', details: '’s initial conditions' }
        : { action: 'change the network', details: `: ${describeRules(rules)}` },
    describeStanding: ({ rules }) =>
      rules.length === 0 ? null : `the network has other conditions (${describeRules(rules)})`,
    tell({ rules }) {
      const label = 'The network changes';
      return rules.length === 0 ? {} : { sentence: `${label}: ${describeRules(rules)}`, label };
    },
    listHarms: ({ rules }, isEndless) =>
      rules.map((rule) => ({ ...getRuleHarm(rule), lastsUntilEnd: isEndless })),
    listNodes: ({ rules }) => rules.flatMap(listEndpoints),
    isEndedBy: (_, { type }) => type === 'weather',
    event: {
      kind: 'weather',
      required: ['data'],
      toFault: ({ data }) => assembleFault({ type: 'weather' }, data),
      summarise: () => 'the network conditions change',
      transcribe: ({ text }) => `network ${text}`,
      sequenceDiagram: 'omitted',
    },
  },
} satisfies Partial<FaultDescriptors>;

function listEndpoints({ from, to }: LinkFilter): readonly NodeId[] {
  return [from, to].filter((name) => name !== undefined);
}
