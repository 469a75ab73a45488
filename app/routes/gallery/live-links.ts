/** The home page's links to the live systems. Each gives commands, so that the run starts busy. */
import { ms } from '../../../sim-core/base/time.ts';
import { LIVE_ID } from '../../../sim-core/lesson/live.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import type { TimedAction } from '../../../sim-core/spec/spec.ts';

/** Each system's `starts`. The home page loads no system, so a test compares the two. */
const STARTS = { raft: ms(800), store: ms(10), kvs: ms(20), rpc: ms(900), ring: ms(200) };

export const SYSTEM_LINKS = {
  Raft: linkToCommands('raft', ['A write 1']),
  Store: linkToCommands('store', ['A put bike red']),
  KVS: linkToCommands('kvs', ['B put cpu 1']),
  RPC: linkToCommands('rpc', ['A deposit 10']),
  Ring: linkToCommands('ring', ['X batch 6']),
};

export const RACES = [
  {
    title: 'Watch chaining',
    about: 'A client hears of a new job, and only then watches its state.',
    lesson: 'kvs/watch-chaining',
    live: linkToCommands('kvs', ['A chain', 'B launch']),
  },
  {
    title: 'Put versus update',
    about: 'Two clients write the same key at the same time.',
    lesson: 'store/put-versus-update',
    live: linkToCommands('store', ['A put car roadster', 'B update car sedan']),
  },
  {
    title: 'Ring resize',
    about: 'The members change while the ring is running jobs.',
    lesson: 'ring/resize',
    live: linkToCommands('ring', ['X batch 9', 'Y add D']),
  },
] as const;

/** The link has no end, so the run plays when it opens. */
function linkToCommands(system: keyof typeof STARTS, lines: readonly string[]): string {
  const interventions = lines.map((line, index): TimedAction => {
    const [node = '', name = '', ...args] = line.split(' ');
    return { do: 'command', at: STARTS[system] + index + 1, node, name, args };
  });
  const spec = { scenario: `${LIVE_ID}/${system}`, parameters: {}, interventions };
  return writeLink({ spec, view: {} });
}
