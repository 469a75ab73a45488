/** Question: S3 needs entries that have been discarded. What does it receive? */
import { getField } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { replayLogs } from '../logs.ts';

const PARTITIONED = { kind: 'partition' } as const;
const HEALED = { kind: 'heal' } as const;

export const question: Question = {
  /** Stops when S1 applies the entry that triggers its first snapshot, while S3 is isolated. */
  stop(run) {
    const index = run.parameters['after'] ?? 0;
    const due = run.first({
      kind: 'fact',
      node: 'S1',
      type: 'applied',
      data: { index },
      after: PARTITIONED,
    });
    return due && run.before(due).first(HEALED) === null ? due : null;
  },

  ask(run) {
    const entries = [...(replayLogs(run).get('S3')?.keys() ?? [])];
    return {
      text: prose`S3 is isolated and has entries 1 to ${String(Math.max(0, ...entries))}. S1 now
        discards entries 1 to ${String(run.parameters['after'])}, and S2 soon will. How does S3
        catch up when it rejoins?`,
      choices: [
        { text: 'It never catches up', because: 'What it needs is gone.' },
        { text: 'From the remaining entries', because: 'The older ones no longer matter.' },
        { text: 'From the leader’s snapshot', because: 'The state is all that it needs.' },
      ],
    };
  },
  order: [1, 2, 0],

  tell(run) {
    const after = { after: HEALED, kind: 'fact', node: 'S3' } as const;
    const installed = run.first({ ...after, type: 'installed' });
    const appended = run.first({ ...after, type: 'appended' });
    const isInstalled = (installed?.index ?? Infinity) < (appended?.index ?? Infinity);
    const upTo = getField(installed, 'index');
    if (isInstalled) {
      return {
        right: 2,
        happened: `S3 installs a snapshot of the first ${upTo} entries.`,
        because: 'The leader sends a snapshot. The entries after it are replicated normally.',
        decides: installed,
        label: `a snapshot, up to entry ${upTo}`,
        shows: installed,
      };
    }
    return {
      right: appended ? 1 : 0,
      happened: appended
        ? 'S3 catches up from the remaining entries.'
        : 'S3 stays behind for good.',
      because: appended
        ? 'The remaining entries included everything that S3 needed, because S3 had not been ' +
          'away for long.'
        : prose`The leader sends the remaining entries again and again. S3 must reject them because
          it lacks the earlier ones.`,
      decides: run.first({
        kind: 'send',
        node: 'S3',
        type: 'AppendEntriesReply',
        data: { success: false },
        after: HEALED,
      }),
      label: 'S3 needs older entries',
      shows: appended,
    };
  },

  next: {
    ask: 'At the end two of three servers are up. Why does no client get a reply?',
    answer: 'Every command needs both servers, and S3 cannot catch up.',
  },
};
