/**
 * The live Raft cluster when it starts from given logs, as in an exercise. Like the exercises, it
 * has no no-op entries. Reads and changes of members wait for such an entry, so clients only write.
 */
import { assert } from '../../../sim-core/base/assert.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import type { LiveOptions, Suggestion } from '../../../sim-core/lesson/live.ts';
import type { Cluster, Texts } from '../../../sim-core/lesson/scenario.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import type { RaftOptions } from '../protocol/index.ts';
import { LIVE_START, readLiveStart } from '../../../sim-core/sketches/logs/live-link.ts';
import type { LiveServer, LiveStart } from '../../../sim-core/sketches/logs/live-link.ts';
import { GivenLogs } from './captions/given-logs.ts';
import { RaftNarrator } from './captions/narrator.ts';
import { readRaft } from './captions/members.ts';
import { buildCluster, raft } from './system.ts';
import type { LiveSystem } from '../../shared/live/system.ts';

/** It behaves like `raft` if the parameter `logs` is empty. */
export const raftFromLogs: LiveSystem = {
  ...raft,
  findError({ logs = '' }) {
    const start = logs === '' ? null : readLiveStart(logs);
    return start && !start.ok ? start.error : null;
  },
  narrate(bugs, size, features, texts) {
    const start = getStart(texts);
    const narrator = start && new GivenLogs(start);
    return new RaftNarrator([...bugs, ...features], start?.servers.length ?? size, narrator);
  },
  build(bugs, size, features, texts = {}) {
    const start = getStart(texts);
    if (!start) return buildCluster(bugs, size, features);
    const disks = new Map(start.servers.map((server) => [server.name, toDisk(start, server)]));
    return { ...stageStart(start, texts), ...buildCluster(bugs, size, features, disks) };
  },
};

/** Returns null if the cluster starts with empty logs. */
function getStart({ logs = '' }: Texts): LiveStart | null {
  if (logs === '') return null;
  const start = readLiveStart(logs);
  assert(start.ok, 'the logs have been validated');
  return start.value;
}

function toDisk({ term }: LiveStart, { log }: LiveServer): NonNullable<RaftOptions['disk']> {
  return {
    currentTerm: term,
    log: log.map((own) => ({ term: own, command: null, isGiven: true })),
  };
}

/** Returns the crashes of the servers that are down, and what the live screen offers. */
function stageStart({ servers }: LiveStart, parameters: Texts): Pick<Cluster, 'script' | 'live'> {
  const candidates = servers
    .filter(({ isDown }) => !isDown)
    .sort((a, b) => Number(b.canWin) - Number(a.canWin));
  const live: LiveOptions = {
    starts: LIVE_START,
    suggestions: candidates.map(({ name }) => suggest(name, parameters)),
    read(nodes) {
      const { aliases } = readRaft(nodes);
      return { aliases: { ...aliases, spare: '' }, offers: [], spares: [] };
    },
  };
  const down = servers.filter(({ isDown }) => isDown);
  return { script: down.map(({ name }) => at(LIVE_START, crash(name))), live };
}

function suggest(server: string, parameters: Texts): Suggestion {
  return {
    title: `Let ${server} time out in a new run`,
    parameters,
    steps: [
      {
        lines: [`timeout ${server}`],
        watch: `A server votes for ${server} unless its own log is more up to date.`,
        takes: ms(600),
      },
      {
        title: 'write, to finish the repair',
        lines: ['A write 1'],
        watch: 'An entry of the new term replaces any extra entries, and commits all before it.',
        takes: ms(600),
      },
    ],
  };
}
