/** Story steps of the lease lesson. Either process may be the one that is paused. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { prose, type Beat } from '../../../shared/vocabulary.ts';

const RESUMED: Pattern = { kind: 'resume' };

/** Returns the steps for both assignments of the roles. Only one of them can occur in a run. */
export function forEitherHolder(...steps: readonly Step[]): Beat[] {
  return steps.flatMap((step) => [step('A', 'B'), step('B', 'A')]);
}

/** Creates a step, given the process that is paused and the next to get the lock. */
type Step = (holder: string, next: string) => Beat;

export const pauses: Step = (holder) => ({
  when: paused(holder),
  text: prose`{node}, which holds the lock, is paused by garbage collection or a busy machine, and
    does not notice.`,
  label: `${holder} is paused with the lock`,
  messages: [{ kind: 'send', node: holder }, replyTo(holder, 'Redis'), replyTo(holder, 'file')],
  looksBeyond: true,
});

export const expires: Step = (holder) => ({
  when: expired(holder),
  unless: RESUMED,
  text: `${holder}’s lease expires during the pause, so Redis deletes the key and notifies nobody.`,
  label: `${holder}’s lease expires`,
  looksBeyond: true,
});

export const takesOver: Step = (holder, next) => ({
  when: { kind: 'fact', type: 'holds', node: next, after: expired(holder) },
  unless: RESUMED,
  text: `${next} finds the lock free and acquires it.`,
  label: `${next} gets the lock`,
});

export function getsToken(token: number): Step {
  return (holder, next) => ({
    when: {
      kind: 'fact',
      type: 'believes',
      node: next,
      data: { value: token },
      after: expired(holder),
    },
    unless: RESUMED,
    text: `${next} has acquired the free lock, and gets token ${token}.`,
    label: `${next} gets the lock, token ${token}`,
    messages: [replyTo(next, 'file')],
  });
}

export const writes: Step = (holder, next) => ({
  when: { kind: 'fact', type: 'committed', node: 'file', after: expired(holder) },
  unless: RESUMED,
  text: `${next} has read the file, and writes its update while ${holder} is still paused.`,
  label: `${next}’s update is stored`,
  messages: [replyTo(next, 'file')],
  looksBeyond: true,
});

export const resumes: Step = (holder) => ({
  when: { ...RESUMED, node: holder, after: expired(holder) },
  text: `${holder} resumes and continues as if it still held the lock.`,
  label: `${holder} thinks it has the lock`,
  messages: [{ ...replyTo(holder, 'file'), nth: 2 }],
  looksBeyond: true,
});

/** Steps of a run in which both updates are applied. */
export const takeTurns: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'committed', node: 'file' },
    unless: { kind: 'pause' },
    text: 'Neither A nor B has been paused, and {write.peer}’s update is stored first.',
    earlier: { write: { kind: 'deliver', type: 'write', node: 'file' } },
    label: 'No pause: the count is 1',
    looksBeyond: true,
  },
  {
    when: { kind: 'fact', type: 'committed', node: 'file', data: { value: 2 } },
    text: '{write.peer} read the file after the first write, so both updates count.',
    earlier: { write: { kind: 'deliver', type: 'write', node: 'file' } },
    label: 'Reads 1 and writes 2',
  },
];

function paused(holder: string): Pattern {
  return { kind: 'pause', node: holder };
}

function expired(holder: string): Pattern {
  return { kind: 'timerFired', node: 'Redis', after: paused(holder) };
}

function replyTo(process: string, server: string): Pattern {
  return { kind: 'send', node: server, peer: process, type: 'reply' };
}
