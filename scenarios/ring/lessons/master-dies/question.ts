/** Question: who commands the members when the Master has crashed or is partitioned? */
import { formatGap, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import {
  prose,
  type Answer,
  type QuestionPrompt,
  type Question,
} from '../../../shared/vocabulary.ts';
import { RESIZE_STARTS } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

const CRASH = { kind: 'crash', node: 'Master' } as const;
const PARTITION = { kind: 'partition' } as const;
const release = { kind: 'send', type: 'SYNC', data: { phase: 3 } } as const;

export const question: Question = {
  stop: (run) => run.first(isPartitioned(run) ? PARTITION : RESIZE_STARTS),
  ask: (run) => (isPartitioned(run) ? WHO_COMMANDS : askWhoResumes(run)),
  sampled,
  tell: (run) => (isPartitioned(run) ? explainCommand(run) : explainResume(run)),
  often: (variant) =>
    variant === 'as-written'
      ? {
          ask: 'In how many of 100 runs does no one tell the members to resume?',
          counts: [2],
          yes: 'stayed stopped forever',
          no: 'resumed in time',
        }
      : null,
};

function isPartitioned({ variant }: RunHistory): boolean {
  return variant.endsWith('behind-a-wall');
}

function askWhoResumes({ variant }: RunHistory): QuestionPrompt {
  return {
    text: 'The Master starts a resize, and crashes at some point during it or just after it.',
    choices: [
      {
        text: 'The Master resumes the members before it crashes',
        because: 'It needs only a few messages.',
      },
      variant === 'as-written'
        ? {
            text: 'The members agree among themselves to resume',
            because: 'They can all see that the Master is gone.',
            whyNot:
              'The members do not talk to each other, and none knows what the Master decided.',
          }
        : {
            text: 'The standby takes over and resumes the members',
            because: 'That is what a standby is for.',
          },
      {
        text: 'The members stay stopped forever',
        because: 'Only the Master knows what it decided.',
        whyNot: 'The standby notices the silence, takes over and completes the resize.',
      },
    ],
  };
}

function explainResume(run: RunHistory): Answer {
  const crash = run.first(CRASH);
  const resume = run.first(release);
  if (resume?.node === 'Master') {
    return {
      right: 0,
      decides: resume,
      label: 'The Master sends “resume”',
      shows: crash,
      happened: 'The Master resumed the members before it crashed.',
      because: `It sent SYNC 3 (resume) ${formatGap(resume, crash)} before it crashed.`,
    };
  }
  const leads = run.first({ kind: 'fact', type: 'leads', node: 'Deputy' });
  return resume
    ? {
        right: 1,
        decides: leads,
        label: 'The standby takes over',
        shows: resume,
        happened: 'The standby took over and resumed the members.',
        because: prose`The standby stopped hearing from the Master, and took over
          ${formatGap(crash, leads)} after the crash.`,
      }
    : {
        right: 2,
        decides: crash,
        label: 'The Master crashes',
        shows: null,
        happened: 'No one sends “resume”, so the members stay stopped forever.',
        because: prose`The Master crashed before it had all replies. The members have stopped, and
          none of them may decide for the others.`,
      };
}

const WHO_COMMANDS: QuestionPrompt = {
  text: 'A partition separates the Master from Deputy, but every other node can reach both.',
  choices: [
    {
      text: 'Only the Master commands the members',
      because: 'It is alive and has always been in charge.',
    },
    {
      text: 'Only Deputy commands the members',
      because: 'It takes over when the Master is silent.',
    },
    { text: 'Both of them command the members', because: 'Each thinks that it is in charge.' },
  ],
};

function explainCommand(run: RunHistory): Answer {
  const standby = run.first({ kind: 'send', node: 'Deputy', type: 'SYNC', after: PARTITION });
  const master = run.first({ kind: 'send', node: 'Master', type: 'SYNC', after: PARTITION });
  const asks = run.first({ kind: 'send', node: 'Deputy', type: 'ClientRequest', after: PARTITION });
  if (!standby) {
    return {
      right: 0,
      decides: asks,
      label: 'The standby may not take over',
      shows: asks,
      happened: 'Only the Master commands the members.',
      because: prose`The standby asked the Raft servers for permission to take over. They were still
        in contact with the Master, so they rejected the request.`,
    };
  }
  return {
    right: master ? 2 : 1,
    decides: standby,
    label: 'The standby takes over',
    shows: standby,
    happened: master
      ? 'Both the Master and Deputy command the members.'
      : 'Only Deputy commands the members.',
    because: prose`The standby heard nothing from the Master for 300 ms and assumed that the Master
      had crashed. The members obey both, because they cannot tell which is legitimate.`,
  };
}
