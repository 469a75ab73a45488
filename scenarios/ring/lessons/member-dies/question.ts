/** Question: when do the others resume if a member crashes during a resize? */
import { formatGap, getField, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { RESIZE_STARTS, RESUMES, isLeftStopped } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

const CRASH = { kind: 'crash', node: 'A' } as const;

export const question: Question = {
  // Playback stops here, because stopping any later would reveal A's replies.
  stop: RESIZE_STARTS,

  ask: () => ({
    text: prose`The Master starts a change. A crashes for good, at any point from now until just
      after the change.`,
    choices: [
      {
        text: 'The Master drops A, and then the others resume',
        because: 'The Master notices A’s silence.',
        whyNot: 'Nothing tells the Master that A has crashed, and it has no timeout.',
      },
      {
        text: 'The others resume as planned, with A still listed',
        because: 'The Master already has the replies that it needs.',
      },
      {
        text: 'The others stay stopped forever',
        because: 'The Master waits for A, and they wait for the Master.',
        whyNot: 'The Master drops a silent member, and starts a new round without it.',
        violates: 'ring-stopped-for-ever',
      },
    ],
  }),
  order: [1, 2, 0],
  sampled,

  tell(run) {
    const crash = run.first(CRASH);
    const noticed = run.first({
      kind: 'fact',
      type: 'noticed',
      data: { value: 'A' },
      after: CRASH,
    });
    const resumes = run.all(RESUMES).find(({ index }) => index > (crash?.index ?? 0));
    const replies = findReplies(run);
    const last = replies.at(-1) ?? null;
    const base = { measure: replies.length, shows: resumes ?? null };
    if (!resumes && isLeftStopped(run, 'B')) {
      const pendingSync = last ? 'new list' : 'stop';
      return {
        ...base,
        right: 2,
        decides: crash,
        label: `A has not replied to “${pendingSync}”`,
        happened: 'The others stay stopped forever.',
        because: prose`When A crashed, the Master had no reply from A to *${pendingSync}*. The
          Master will wait for that reply forever.`,
      };
    }
    if (noticed && (!resumes || noticed.index < resumes.index)) {
      return {
        ...base,
        right: 0,
        decides: noticed,
        label: 'The Master drops A',
        happened: 'The others resumed after the Master dropped A.',
        because: prose`A was silent for too long. The Master noticed ${formatGap(crash, noticed)}
          after the crash and started a new round without A.`,
      };
    }
    return {
      ...base,
      right: 1,
      decides: last,
      label: `A has replied to SYNC ${getField(last, 'phase')}`,
      happened: 'The others resumed as planned.',
      because: prose`A sent its last reply in time, ${formatGap(last, crash)} before it crashed. The
        Master needed no further reply to resume the others.`,
    };
  },

  often: (variant) =>
    variant === 'nothing'
      ? {
          ask: 'In how many of 100 runs do the others stay stopped forever?',
          counts: [2],
          yes: 'stayed stopped forever',
          no: 'resumed as planned',
          by: { title: 'Replies that the Master received from A', unit: 'times' },
        }
      : null,
};

/** Returns A's replies to the Master in this resize. */
function findReplies(run: RunHistory) {
  return run
    .all({ kind: 'deliver', node: 'Master', peer: 'A', type: 'SYNC' })
    .filter((event) => getField(event, 'phase') !== '0');
}
