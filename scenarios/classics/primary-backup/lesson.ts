/** Lesson: Primary-backup replication. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { looksBeyond, sends, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/primary-backup',
  concept: 'Primary-backup replication',
  alsoCalled: ['view change', 'failover', 'split brain', 'view service', 'passive replication'],
  theme: 'replication',
  level: 'intermediate',
  question: 'What does a primary do when it does not know that it was replaced?',
  setting: prose`Clients C1 and C2 use primary S1, whose backup is S2. A partition cuts S1 and C1
    off from C2 and the view service (views), which then promotes S2 with S3 as its backup.`,
  explanation: prose`A failure detector cannot tell a dead primary from an unreachable one, so two
    servers can believe that they are primary. Only the old backup serves in both views. The old
    primary must ask it about every request, including reads.`,
  reading: {
    title: 'MIT 6.824 (2013), Lab 2: Primary/Backup Key/Value Service',
    url: 'https://pdos.csail.mit.edu/archive/6.824-2013/labs/lab-2.html',
  },
  source: { document: 'MIT 6.824 (2013), Lab 2', where: 'the introduction' },
  fix: {
    variant: 'forward-everything',
    text: prose`The primary forwards reads as well as writes, and replies only when the backup has
      accepted them in the same view. The promoted backup rejects the old view, so S1 can complete
      no new request.`,
  },
  faultModel,
  text: [
    prose`A *view* is a numbered choice of primary and backup. The bars show each server’s role in
      the latest view that it knows. A new primary must come from the previous view, so that it has
      every acknowledged write. It transfers its state to the new backup.`,
    prose`The view service is a single point of failure here. Real systems replicate it with a
      consensus protocol. In the fixed variant, a client that has waited for 200 ms asks for another
      view change, which replaces a crashed server or recovers from a lost message.`,
  ],
  advice: 'Number the views, reject old ones, and confirm reads as you confirm writes.',
  challenge: prose`Edit the fixed protocol so that the new primary transfers an empty log. Does any
    claim notice, and what further fault would reveal it?`,
  seed: 7,
  messages: ['request', 'reply', 'forward', 'view', 'transfer'],
  labels: {
    ping: ['ping'],
    stuck: ['stuck'],
    probe: ['probe'],
    ready: ['ready'],
    view: ['view {view}'],
    reject: ['reject'],
    transfer: ['state'],
    request: ['write {write}', '{write=}read', 'write'],
    forward: ['forward {write}', 'forward'],
    ack: ['ack'],
    reply: ['value {value}', 'reply'],
  },
  variants: {
    'primary-reads-alone': [
      'tempting',
      'a stale read',
      'A primary forwards writes to its backup, but answers reads alone.',
    ],
    'replies-early': [
      'buggy',
      'an acknowledged write is lost',
      'A primary replies first, and forwards writes afterwards.',
    ],
    'no-view-check': [
      'buggy',
      'two primaries diverge',
      'A primary forwards every request, but a backup accepts requests from any view.',
    ],
    'forward-everything': [
      'fixed',
      'linearizable',
      'A primary forwards every request, and a backup rejects old views.',
    ],
  },
  story: [
    looksBeyond(
      step(
        { kind: 'timerFired', node: 'views' },
        'S1 is suspected',
        'The view service has missed the pings of S1, and announces view 2.',
      ),
    ),
    step(
      sends('transfer', { node: 'S2' }),
      'S2 takes over',
      'S2 becomes primary, and sends its state to the new backup, {peer}.',
    ),
    step(
      sends('reject', { node: 'S2', data: { view: 2 } }),
      'The old view is rejected',
      'S2 rejects a request from view 1, and so tells {peer} that it has been replaced.',
    ),
    looksBeyond(
      step(
        { violated: 'acknowledged-writes-survive' },
        'A write is lost',
        'The new primary, S2, lacks a write that S1 acknowledged.',
      ),
    ),
    looksBeyond(
      step(
        sends('reply', { node: 'S1', data: { view: 1 }, after: sends('reply', { node: 'S2' }) }),
        'S1 still answers',
        'S1 answers as primary, although S2 has already served a request in view 2.',
      ),
    ),
    step(
      { violated: 'linearizable' },
      'Not linearizable',
      'No order of the operations both respects true time and explains their results.',
    ),
  ],
});
