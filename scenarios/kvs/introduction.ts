/** How the KVS works: a watch, and a commit that reaches it through the leader. */
import type { Introduction } from '../../sim-core/lesson/introduction.ts';
import { prose } from '../shared/vocabulary.ts';

const limit = { about: 'power.limit' };

export const introduction: Introduction = {
  title: 'The replicated KVS',
  scope: 'kvs',
  setting: prose`rank0 is the leader of a key-value store (KVS), and rank1 is a replica that follows
    it. The admin and the governor are clients of rank1, and the logger is a client of rank0.`,
  summary: prose`Only rank0 commits, and each commit makes a numbered version. A replica learns of
    that version a little later, and only then do its readers and watchers see the change.`,
  run: { scenario: 'kvs/lost-setroot', variant: 'log-only', seed: 4, parameters: {} },
  story: [
    {
      when: { kind: 'fact', type: 'believes', node: 'governor', data: { ...limit, value: '300' } },
      text: prose`The governor watches \`power.limit\` at rank1; a watch returns the current value,
        *300*, and then reports each change.`,
      label: 'Watches the limit',
    },
    {
      when: { kind: 'fact', type: 'adopted', node: 'rank1', data: { version: 1 } },
      text: prose`rank0 commits the logger’s write of another key as version 1 and announces that
        version, which rank1 adopts.`,
      label: 'Adopts version 1',
      messages: [{ kind: 'send', type: 'kvs.commit', node: 'logger' }],
    },
    {
      when: { kind: 'send', type: 'kvs.relaycommit', node: 'rank1' },
      text: prose`The admin sets \`power.limit\` to *200*, and rank1 forwards the write to rank0,
        because a replica cannot commit.`,
      label: 'Forwards the write',
    },
    {
      when: { kind: 'fact', type: 'committed', node: 'rank0', data: { value: '200', version: 2 } },
      text: 'rank0 commits *200* as version 2, and announces which key has changed.',
      label: 'Commits version 2',
    },
    {
      when: { kind: 'end', type: 'commit', node: 'admin', why: 'ok' },
      text: 'rank1 adopts version 2, and only then acknowledges the admin’s write.',
      label: 'Acknowledged',
    },
    {
      when: { kind: 'fact', type: 'believes', node: 'governor', data: { ...limit, value: '200' } },
      text: prose`An announcement has no values, so rank1 fetches the new data from rank0 and then
        reports *200* to the governor.`,
      label: 'Sees 200',
      messages: [1, 2].flatMap((nth) => [
        { kind: 'send', type: 'kvs.load', nth },
        { kind: 'send', type: 'kvs.load response', nth },
      ]),
    },
  ],
};
