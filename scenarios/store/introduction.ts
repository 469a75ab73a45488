/** How the store works: two clients write and read one key, in turn. */
import type { Introduction } from '../../sim-core/lesson/introduction.ts';
import { prose } from '../shared/vocabulary.ts';

export const introduction: Introduction = {
  title: 'The key-value store',
  scope: 'store',
  setting: prose`The server stores values under keys, and executes one request at a time. Its
    clients A and B share a price, under the key \`stock3\`.`,
  summary: prose`Each request takes effect at one moment, between the client’s call and the reply. A
    read returns the latest write. The lessons ask what happens when clients do not take turns.`,
  run: { scenario: 'store/shared-value', variant: 'newest', seed: 8, parameters: {} },
  story: [
    {
      when: { kind: 'send', type: 'update', node: 'A', data: { content: '503.5' } },
      text: 'A sends the server an `update`, which asks it to set `stock3` to *503.5*.',
      label: 'A writes 503.5',
    },
    {
      when: { kind: 'end', type: 'update', node: 'A', why: 'ok' },
      text: prose`The server stores *503.5* and replies, and only now does A know that its write
        took effect.`,
      label: 'Acknowledged',
    },
    {
      when: { kind: 'end', type: 'get', node: 'A', data: { value: '503.5' } },
      text: 'A reads `stock3` with a `get`, and the server returns *503.5*.',
      label: 'A reads 503.5',
    },
    {
      when: { kind: 'fact', type: 'committed', node: 'server', data: { value: '504.5' } },
      text: prose`B’s \`update\` replaces *503.5* with *504.5*, and the server replies to B but does
        not tell A.`,
      label: 'Stores 504.5',
    },
    {
      when: { kind: 'end', type: 'get', node: 'B', data: { value: '504.5' } },
      text: 'B reads `stock3`, and the server returns the latest write, *504.5*.',
      label: 'B reads 504.5',
    },
  ],
};
