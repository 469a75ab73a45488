/** The Master is dead, or only not heard: who gives the orders now? */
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
          ask: 'In how many of 100 runs does no one tell the members to go on?',
          counts: [2],
          yes: 'stood still for ever',
          no: 'were told in time',
        }
      : null,
};

function isWalled({ variant }: Played): boolean {
  return variant.endsWith('behind-a-wall');
}

function whoReleases({ variant }: Played): Asked {
  return {
    text: prose`The Master is telling all members to stop, and at 1.2 s it will die. Who will tell
      them to go on?`,
    choices: [
      { text: 'the Master, before it dies', because: 'It needs only a few messages.' },
      variant === 'as-written'
        ? { text: 'the members tell each other', because: 'All of them see that they stand still.' }
        : { text: 'its deputy', because: 'That is what a deputy is for.' },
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
      label: 'The Master says “go on”',
      shows: dead,
      happened: 'The Master told them in time.',
      because: `Its SYNC 3, “go on”, was sent ${apart(told, dead)} before it died.`,
    };
  }
  const leads = run.first({ kind: 'fact', type: 'leads', node: 'Deputy' });
  return told
    ? {
        right: 1,
        decides: leads,
        label: 'The deputy takes over',
        shows: told,
        happened: 'The deputy told them.',
        because: prose`It had heard nothing from the Master for a while, and took over
          ${apart(dead, leads)} after the Master’s death.`,
      }
    : {
        right: 2,
        decides: dead,
        label: 'The Master dies',
        shows: null,
        happened: 'No one told them, and they stand still for ever.',
        because: prose`The Master died before it had all answers. The members have stopped, and none
          of them may decide for the others.`,
      };
}

const WHO_COMMANDS: Asked = {
  text: prose`The Master and its deputy no longer hear each other, but the members hear both. Who
    will command the members?`,
  choices: [
    { text: 'only the Master', because: 'It is alive, and has always done it.' },
    { text: 'only the deputy', because: 'It takes over when it does not hear the Master.' },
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
      label: 'The deputy may not take over',
      shows: asks,
      happened: 'Only the Master commands them.',
      because: prose`The deputy asked the record whether it may take over. The record still hears
        the Master, and refused.`,
    };
  }
  return {
    right: master ? 2 : 1,
    decides: deputy,
    label: 'The deputy takes over',
    shows: deputy,
    happened: master ? 'Both of them command the members.' : 'Only the deputy commands them.',
    because: prose`The deputy had heard nothing from the Master for 300 ms, and took it for dead.
      The members obey both, because they cannot tell which of them counts.`,
  };
}
