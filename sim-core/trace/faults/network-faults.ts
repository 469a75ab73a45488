/** Descriptors of the faults of links and of the whole network. */
import { formatList } from '../../base/text/format.ts';
import type { NodeId } from '../../base/names.ts';
import { formatTime } from '../../base/time.ts';
import { describeRules } from '../../network/describe-rule.ts';
import { isUncloggedBy } from '../../network/faults.ts';
import { listPartitionNodes, separates } from '../../network/partitions.ts';
import { matchesLink, type LinkFilter } from '../../network/rules.ts';
import { assembleFault, type FaultDescriptors, type FaultEventDescriptor } from './descriptor.ts';
import { getRuleHarm } from './harm.ts';
import { describeLinks, describePartition, describeSeparation } from './phrases.ts';

const ALL_HEAL = 'all partitions heal';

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
    describe({ wall }, voice) {
      const sides = describeSeparation(wall, voice);
      return sides ? `a partition separates ${sides}` : describePartition(wall, 'starts');
    },
    name: ({ wall }) => describePartition(wall),
    explain({ wall }, { nameNodes }) {
      if (wall.type === 'oneWay') return `It stops only the messages from ${nameNodes(wall.from)}.`;
      return describeSeparation(wall) ? 'No message crosses it until it heals.' : '';
    },
    getLabel: () => 'Partition',
    mark: '',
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
    describe: () => ALL_HEAL,
    explain: () => 'No link is cut any more.',
    mark: 'healed',
    startsWithWord: true,
    describeAction: () => ({ action: 'heal all partitions' }),
    listHarms: () => [],
    listNodes: () => [],
    releasesMessages: true,
    event: {
      kind: 'heal',
      required: [],
      toFault: () => ({ type: 'heal' }),
      // Only a recording can heal a single partition.
      transcribe: ({ text }) => (text === '' ? ALL_HEAL : `partition heals ${text}`),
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
    describe: ({ nodes, over }, { nameNodes }) =>
      `${nameNodes(nodes) || 'none'} are clogged in turn, within ${formatTime(over)}`,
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
    describe: ({ between }, { nameNodes }) => `the connection between ${nameNodes(between)} breaks`,
    startsWithWord: true,
    describeAction: ({ between }) => ({
      action: 'break the connection',
      details: ` between ${formatList(between)}`,
    }),
    getLabel: () => 'The connection breaks',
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
      transcribe: () => '✕ connection broken',
    },
  },

  weather: {
    describe: ({ rules }) =>
      rules.length === 0
        ? 'the network returns to its initial conditions'
        : `the network changes: ${describeRules(rules)}`,
    startsWithWord: true,
    describeAction: ({ rules }) =>
      rules.length === 0
        ? { action: 'restore the network', details: '’s initial conditions' }
        : { action: 'change the network', details: `: ${describeRules(rules)}` },
    describeStanding: ({ rules }) =>
      rules.length === 0 ? null : `the network has other conditions (${describeRules(rules)})`,
    explain: () => 'These conditions last until the next change.',
    getLabel: ({ rules }) => (rules.length === 0 ? null : 'The network changes'),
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
