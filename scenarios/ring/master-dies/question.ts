/** Question: who commands the members when the Master has crashed or is partitioned? */
import { apart, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Answer, type Asked, type Question } from '../../vocabulary.ts';
import { BEGINS } from '../moments.ts';

const death = { kind: 'crash', node: 'Master' } as const;
const wall = { kind: 'partition' } as const;
const release = { kind: 'send', type: 'SYNC', data: { phase: 3 } } as const;

export const question: Question = {
  stop: (run) => run.first(isWalled(run) ? wall : BEGINS),
  ask: (run) => (isWalled(run) ? WHO_COMMANDS : whoReleases(run)),
  tell: (run) => (isWalled(run) ? commands(run) : releases(run)),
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

function isWalled({ variant }: Played): boolean {
  return variant.endsWith('behind-a-wall');
}

function whoReleases({ variant }: Played): Asked {
  return {
    text: prose`The Master is telling all members to stop, and it will crash at 1.2 s. Who will tell
      them to resume?`,
    choices: [
      { text: 'the Master, before it crashes', because: 'It needs only a few messages.' },
      variant === 'as-written'
        ? {
            text: 'the members tell each other',
            because: 'They can all see that they are stopped.',
          }
        : { text: 'its standby', because: 'That is what a standby is for.' },
      { text: 'no one', because: 'Only the Master could do it.' },
    ],
  };
}

function releases(run: Played): Answer {
  const dead = run.first(death);
  const told = run.first(release);
  if (told?.node === 'Master') {
    return {
      right: 0,
      decides: told,
      label: 'The Master sends “resume”',
      shows: dead,
      happened: 'The Master told them in time.',
      because: `It sent SYNC 3 (resume) ${apart(told, dead)} before it crashed.`,
    };
  }
  const leads = run.first({ kind: 'fact', type: 'leads', node: 'Deputy' });
  return told
    ? {
        right: 1,
        decides: leads,
        label: 'The standby takes over',
        shows: told,
        happened: 'The standby told them.',
        because: prose`It stopped hearing from the Master, and took over ${apart(dead, leads)} after
          the crash.`,
      }
    : {
        right: 2,
        decides: dead,
        label: 'The Master crashes',
        shows: null,
        happened: 'No one told them, so they stay stopped forever.',
        because: prose`The Master crashed before it had all replies. The members have stopped, and
          none of them may decide for the others.`,
      };
}

const WHO_COMMANDS: Asked = {
  text: prose`The Master and its standby are partitioned from each other, but the members can reach
    both. Who will command the members?`,
  choices: [
    { text: 'only the Master', because: 'It is alive and has always been in charge.' },
    { text: 'only the standby', because: 'It takes over when the Master is silent.' },
    { text: 'both', because: 'Each thinks that it is in charge.' },
  ],
};

function commands(run: Played): Answer {
  const deputy = run.first({ kind: 'send', node: 'Deputy', type: 'SYNC', after: wall });
  const master = run.first({ kind: 'send', node: 'Master', type: 'SYNC', after: wall });
  const asks = run.first({ kind: 'send', node: 'Deputy', type: 'ClientRequest', after: wall });
  if (!deputy) {
    return {
      right: 0,
      decides: asks,
      label: 'The standby may not take over',
      shows: asks,
      happened: 'Only the Master commands them.',
      because: prose`The standby asked the record for permission to take over. The record was still
        in contact with the Master, so it rejected the request.`,
    };
  }
  return {
    right: master ? 2 : 1,
    decides: deputy,
    label: 'The standby takes over',
    shows: deputy,
    happened: master ? 'Both of them command the members.' : 'Only the standby commands them.',
    because: prose`The standby heard nothing from the Master for 300 ms and assumed that it had
      crashed. The members obey both, because they cannot tell which is legitimate.`,
  };
}
