/** S3 needs entries that are gone. What is it sent? */
import { saidIn } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { logsIn } from '../logs.ts';

const AWAY = { kind: 'partition' } as const;
const BACK = { kind: 'heal' } as const;

export const question: Question = {
  /** S1 applies the entry with which its first snapshot is due, and S3 is away. */
  stop(run) {
    const index = run.parameters['after'] ?? 0;
    const due = run.first({
      kind: 'fact',
      node: 'S1',
      type: 'applied',
      data: { index },
      after: AWAY,
    });
    return due && run.before(due).first(BACK) === null ? due : null;
  },

  ask(run) {
    const entries = [...(logsIn(run).get('S3')?.keys() ?? [])];
    const can = run.variant === 'log-only' ? 'These servers send only what is in their logs.' : '';
    return {
      text: prose`S3 is cut off, and has entries 1 to *${String(Math.max(0, ...entries))}*. To save
        room, S1 and S2 now throw away entries 1 to *${String(run.parameters['after'])}*. ${can}
        With what will S3 catch up when it is back?`,
      choices: [
        { text: 'with nothing', because: 'What it needs is gone.' },
        { text: 'with the entries that are left', because: 'The rest is history.' },
        { text: 'with what the entries have led to', because: 'That is all it needs.' },
      ],
    };
  },

  tell(run) {
    const after = { after: BACK, kind: 'fact', node: 'S3' } as const;
    const installed = run.first({ ...after, type: 'installed' });
    const appended = run.first({ ...after, type: 'appended' });
    const isInstalled = (installed?.index ?? Infinity) < (appended?.index ?? Infinity);
    const upTo = saidIn(installed, 'index');
    if (isInstalled) {
      return {
        right: 2,
        happened: `With what the first ${upTo} entries have led to.`,
        because: 'The leader sends a snapshot. The entries that follow it come as usual.',
        decides: installed,
        label: `a snapshot, up to entry ${upTo}`,
        shows: installed,
      };
    }
    return {
      right: appended ? 1 : 0,
      happened: appended ? 'With the entries that are left.' : 'With nothing.',
      because: appended
        ? 'All that S3 needed was among them: it had not been away for long enough.'
        : prose`It is sent the entries that are left, again and again. S3 has to refuse them: it
          does not know what comes before them.`,
      decides: run.first({
        kind: 'send',
        node: 'S3',
        type: 'AppendEntriesReply',
        data: { success: false },
        after: BACK,
      }),
      label: 'S3 needs older entries',
      shows: appended,
    };
  },

  next: {
    ask: 'In the end two of three servers run. Why does no client get an answer?',
    answer: 'Every command needs both of them, and S3 cannot follow.',
  },
};
