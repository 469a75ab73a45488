/** Captions of a user's commands and faults in the live KVS. */
import { EVENTLOG } from '../../protocol/programs/console-watches.ts';
import { readCommand } from '../../../../sim-core/run/live/captions/calls.ts';
import type { Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import type { EventKind, TraceEvent } from '../../../../sim-core/trace/event.ts';
import type { Names } from '../../../../sim-core/trace/guide.ts';
import { CLIENTS, type CommitLog } from './commits.ts';
import {
  chooseRule,
  explainCommand,
  quote,
  tellQueued,
} from '../../../shared/live/captions/phrases.ts';

/** By command. */
const RULES: Names = {
  put: 'The brokers pass each commit up to rank0.',
  get: 'A get reads from the client’s own broker, whose cache can be behind rank0.',
  watch: 'A watch reports the key’s value as soon as the key exists, and then each new value.',
  unwatch: 'The client ignores any further value of that watch.',
  chain: 'A chain is two watches: the first waits for a new job, and the second follows its state.',
  launch: 'A job commits three states in a row: “reserved”, “running” and “complete”.',
  follow: 'Every job appends its states to the log, and nothing overwrites them.',
};

const PATH_EVENTS: readonly EventKind[] = [
  'crash',
  'pause',
  'partition',
  'restart',
  'resume',
  'heal',
];

/** By fault: its reason if it blocks no client. rank0's restart is told elsewhere. */
const UNBLOCKED: Names = {
  partition: 'It cuts neither client’s path to rank0.',
  restart: 'It came back with an empty cache, which it fills from its parent.',
};

export function tellCommand(
  event: TraceEvent,
  scene: Scene,
  generic: Draft | null,
  commits: CommitLog,
): Draft | null {
  const { node, name, args } = readCommand(event);
  const isPlain = name === 'put' || name === 'get';
  const draft = explainCommand(generic, isPlain ? chooseRule(generic, RULES[name]) : RULES[name]);
  if (!draft || draft === generic || scene.findCall(event)) return draft;
  const texts: Names = {
    watch: `${node} asked to watch ${quote(args[0])}.`,
    unwatch: `${node} cancelled its watch of ${quote(args[0])}.`,
    chain: `${node} asked to hear of each new job.`,
    follow: `${node} asked to follow the log.`,
  };
  const text = texts[name];
  if (text === undefined)
    return tellQueued(event, `${node} had no working connection to ${commits.getBroker(node)}.`);
  const update = (later: Scene): Pick<Draft, 'reason'> => {
    const obstacle = name !== 'unwatch' && commits.findObstacle(node, later, 'is');
    if (obstacle) return { reason: `It may get a stale answer or none while ${obstacle}.` };
    const isEmpty = name === 'follow' && commits.list(EVENTLOG).length === 0;
    return {
      reason: isEmpty
        ? 'The log is empty. Each new job will append its states to it.'
        : draft.reason,
    };
  };
  return { ...draft, text, ...update(scene), update };
}

/** Says which client a fault keeps from rank0. */
export function explainFault(
  { kind, node }: TraceEvent,
  scene: Scene,
  generic: Draft,
  commits: CommitLog,
): Draft {
  if (kind === 'crash' && CLIENTS.includes(node))
    return { ...generic, reason: 'A client’s watches and queued commands do not survive a crash.' };
  if (!PATH_EVENTS.includes(kind)) return generic;
  const affected = CLIENTS.filter((one) => node === '' || commits.listPath(one).includes(node));
  if (affected.length === 0 && !CLIENTS.includes(node))
    return { ...generic, reason: 'It is on neither client’s path to rank0, so no call needs it.' };
  const usual = (affected.length > 0 && UNBLOCKED[kind]) || generic.reason;
  const update = (later: Scene): Pick<Draft, 'reason'> => {
    const blocked = affected.filter((client) => commits.findObstacle(client, later, 'is'));
    if (blocked.length === 0) return { reason: usual };
    const obstacle = commits.findObstacle(blocked, later, 'is');
    return { reason: `No new commit of ${blocked.join(' or ')} can complete while ${obstacle}.` };
  };
  return { ...generic, ...update(scene), update };
}
