/**
 * Question: an old message arrives at a server whose log extends beyond it. What is in the log
 * afterwards?
 */
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { replayLogs, type Entry } from '../logs.ts';

export const question: Question = {
  stop: (run) => run.events[(findOvertaken(run)?.index ?? Infinity) + 1] ?? null,

  ask(run) {
    const message = run.events.at(-1) ?? null;
    const { node = '', peer = '' } = message ?? {};
    const last = getLastIndex(node, run);
    const [first, end] = getEntryRange(message);
    return {
      text: prose`${node} has ${entries(1, last)}. Now an old message from ${peer} arrives late,
        with only ${entries(first, end)}. What is in ${node}’s log afterwards?`,
      choices: [
        { text: `Still ${entries(1, last)}`, because: 'The log already has those entries.' },
        { text: `Only ${entries(1, end)}`, because: 'That is where the leader’s message ends.' },
        {
          text: `All it had, then ${entries(first, end)} again`,
          because: 'Incoming entries go to the end of the log.',
        },
      ],
    };
  },
  order: [1, 0, 2],

  tell(run) {
    const message = findOvertaken(run);
    const { node = '', peer = '', index = Infinity } = message ?? {};
    const next = run.events.slice(index + 1).filter((event) => event.node === node);
    const reply = next.find(({ kind }) => kind === 'send') ?? null;
    const had = message ? getLastIndex(node, run.before(message)) : 0;
    const has = reply ? getLastIndex(node, run.before(reply)) : had;
    const gone = entries(has + 1, had);
    if (has < had) {
      return {
        right: 1,
        happened: `${node} keeps ${entries(1, has)} and loses ${gone}.`,
        because: prose`The message was sent before the later entries existed. ${node} treated the
          message as the end of the log, and ${peer} will not notice.`,
        decides: next.find(({ type }) => type === 'truncated') ?? null,
        label: `${gone} deleted`,
        shows: reply,
      };
    }
    return {
      right: has === had ? 0 : 2,
      happened: `${node} has ${entries(1, has)}, as before.`,
      because: prose`Nothing in the message conflicts with the log, so nothing is deleted. The later
        entries are simply newer.`,
      decides: reply,
      label: 'nothing deleted',
      shows: reply,
    };
  },

  next: {
    ask: 'Who still believes that this server has all the entries?',
    answer: 'The leader. The server had acknowledged them, and the leader relies on that.',
  },
};

/** Formats a range: "entry 3", "entries 3 and 4", "entries 3 to 5". */
function entries(first: number, last: number): string {
  if (first === last) return `entry ${first}`;
  return `entries ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`;
}

/**
 * Returns the first overtaken AppendEntries: the receiver already has all its entries, and later
 * entries too.
 */
function findOvertaken(run: RunHistory): TraceEvent | null {
  const arrived = run.all({ kind: 'deliver', type: 'AppendEntries' });
  return arrived.find((event) => isOvertaken(event, run)) ?? null;
}

function isOvertaken(event: TraceEvent, run: RunHistory): boolean {
  const { prevLogIndex, entries } = getAppendFields(event);
  if (entries.length === 0) return false;
  const log = replayLogs(run.before(event)).get(event.node);
  const hasAll = entries.every(
    ({ term }, offset) => log?.get(prevLogIndex + 1 + offset)?.term === term,
  );
  return hasAll && log !== undefined && prevLogIndex + entries.length < log.size;
}

function getEntryRange(event: TraceEvent | null): readonly [number, number] {
  const { prevLogIndex, entries } = event
    ? getAppendFields(event)
    : { prevLogIndex: 0, entries: [] };
  return [prevLogIndex + 1, prevLogIndex + entries.length];
}

function getLastIndex(server: string, run: RunHistory): number {
  return replayLogs(run).get(server)?.size ?? 0;
}

interface AppendFields {
  readonly prevLogIndex: number;
  readonly entries: readonly Entry[];
}

/** See `scenarios/raft/protocol/nodes/messages.ts`. */
function getAppendFields(event: TraceEvent): AppendFields {
  return event.data as unknown as AppendFields;
}
