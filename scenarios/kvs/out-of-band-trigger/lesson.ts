/** A trigger that does not go the way of the data, and is there first. */
import { CONTRACT } from '../../../sim-core/protocols/kvs/claim-words.ts';
import {
  ACTED_BEFORE_THE_DATA,
  ENDS_WITH_THE_NEW,
  LOOKS_WHEN_TOLD,
} from '../../../sim-core/protocols/kvs/follower-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { kept, VERSION_HELD } from '../instance.ts';

const committed: Beat = {
  when: { kind: 'fact', type: 'committed' },
  text: 'The new configuration is in version 1. Rank 0 tells the other two ranks.',
};

const fine = {
  ...kept,
  'acted-before-the-data': holds,
  'ends-with-the-new': holds,
  'looks-when-told': holds,
};

const early = {
  ...fine,
  'acted-before-the-data': sometimes(38),
  'ends-with-the-new': sometimes(38),
};

export const lesson: Lesson = {
  id: 'kvs/out-of-band-trigger',
  title: 'The trigger and the data',
  alsoCalled: [
    'The trigger overtakes the data',
    'race condition',
    'stale cache',
    'out-of-band notification',
  ],
  theme: 'notification',
  question: 'You are told that the data are ready. Are they ready where you look?',
  source: {
    document: 'Flux RFC 9',
    where: 'Preferred Patterns, KVS request and response, L82–85',
  },
  text: [
    prose`A writes a new configuration into the KVS at rank 1, waits until that is done, and tells
      B: *reload*. B loads the configuration at rank 2 (ranks are Flux’s brokers). Each step comes after the one before it, and still B can end up with the old configuration.`,
    prose`There are two ways from A to B. The data go through rank 0 and down the tree. The trigger
      goes straight from process to process. Nothing keeps the two in step. The data are ready, but not yet at B’s rank.`,
    prose`So the trigger has to say **what** it is about: a version, which B’s rank can wait for.
      But which number is that? A has two to choose from, and one of them may be too old.`,
  ],
  footnote: prose`Three variants are hypotheses from reading flux-core’s \`kvs.c\`. The answer to a commit at any other rank than 0 has the version before it. \`flux_kvs_commit(3)\` and the KVS guide promise the opposite, and the guide recommends this very number (\`flux_kvs_commit_get_sequence\`). That events arrive in order, the guide does say; that a request cannot overtake an event, no document does.`,
  advice: prose`If out-of-band triggers are used, \`kvs_get_version()\` SHOULD be used to retrieve
    the KVS version in which the data is ready, and \`kvs_wait_version()\` SHOULD be used by the
    client to wait for consistency.`,
  challenge: prose`Let the trigger take up to 200 ms. The race is almost gone, but not quite: that is how a \`sleep\` gets into a script. How slow must a trigger be, to be safe?`,
  goal: {
    variant: 'trigger-only',
    by: { trigger: [200, 200] },
    shows: [{ violated: 'acted-before-the-data' }],
    why: prose`The trigger overtook the data all the same. Slower triggers make that rarer, and
      none is slow enough to be safe.`,
  },
  seed: 4,
  parameters: [
    {
      name: 'far',
      title: 'Rank 2 is farther by up to',
      unit: 'ms',
      least: 0,
      most: 200,
      usual: 20,
    },
    {
      name: 'trigger',
      title: 'The trigger takes up to',
      unit: 'ms',
      least: 1,
      most: 200,
      usual: 25,
    },
  ],
  picture: {
    messages: [
      'kvs.commit',
      'kvs.relaycommit',
      'kvs.namespace-primary-setroot',
      'kvs.commit response',
      'updated',
      'config.reload',
      'kvs.wait-version',
      'kvs.lookup',
      'kvs.lookup response',
    ],
    holds: [VERSION_HELD],
  },
  claims: [ACTED_BEFORE_THE_DATA, ENDS_WITH_THE_NEW, LOOKS_WHEN_TOLD, ...CONTRACT],
  variants: [
    {
      id: 'trigger-only',
      title: 'the trigger only',
      ends: 'old for ever',
      expect: early,
      story: [
        committed,
        {
          when: { kind: 'send', node: 'A', type: 'updated' },
          text: prose`A’s commit has been answered. A tells B to reload, and that message does not
            go through Flux.`,
        },
        {
          when: { violated: 'acted-before-the-data' },
          text: prose`B looks, as it was told. Version 1 is still on its way to rank 2, so the
            answer is *old*.`,
        },
        {
          when: {
            kind: 'fact',
            node: 'rank2',
            type: 'adopted',
            after: { kind: 'end', node: 'B', type: 'lookup' },
          },
          text: prose`Now rank 2 has it. But B has reloaded already, and thinks that it is up to date. There was no error that could have told it.`,
        },
      ],
      otherwise: 'B read *new* this time. A test would have passed.',
    },
    {
      id: 'commit-version',
      title: 'with the commit’s version (hypothesis)',
      ends: 'waits for too little',
      expect: early,
      story: [
        committed,
        {
          when: { kind: 'end', node: 'A', type: 'commit', why: 'ok' },
          text: prose`The answer has a version in it, and it is 0. A’s rank answers as soon as it
            hears of the new root, and takes the root over afterwards: this is the number that it
            still had.`,
        },
        {
          when: { kind: 'begin', node: 'B', type: 'wait_version' },
          text: 'B does the right thing with the wrong number. Rank 2 has had version 0 all along.',
        },
        {
          when: { violated: 'acted-before-the-data' },
          text: prose`It reads *old*, though it has waited. Had A been at rank 0, the number would
            have been right: a test that runs there passes.`,
        },
      ],
      otherwise: 'B waited for the wrong version, and was lucky: it read *new* all the same.',
    },
    {
      id: 'version-afterwards',
      title: 'with the version after the commit',
      ends: 'new',
      expect: fine,
      story: [
        committed,
        {
          when: { kind: 'end', node: 'A', type: 'get_version' },
          text: prose`When its commit is answered, A asks its rank for the version. It is 1 now, and
            A sends it along with the trigger.`,
        },
        {
          when: { kind: 'begin', node: 'B', type: 'wait_version' },
          text: 'B waits until rank 2 has version 1, however long that takes.',
        },
        {
          when: { kind: 'begin', node: 'B', type: 'lookup' },
          text: 'Then it looks. Whatever was faster, the trigger or the data, it reads *new*.',
        },
      ],
    },
    {
      id: 'in-band',
      title: 'an event of Flux (hypothesis)',
      ends: 'new',
      expect: fine,
      story: [
        committed,
        {
          when: { kind: 'begin', node: 'A', type: 'publish' },
          text: prose`A’s trigger is an event now. Rank 0 publishes it, as it published the new
            version before.`,
        },
        {
          when: { kind: 'begin', node: 'B', type: 'lookup' },
          text: prose`Both came down the same connection, which keeps them in order: when B hears of the trigger, rank 2 has the data. No number is needed.`,
        },
      ],
    },
    {
      id: 'request',
      title: 'a request to B’s service (hypothesis)',
      ends: 'new',
      expect: fine,
      story: [
        committed,
        {
          when: { kind: 'begin', node: 'A', type: 'reload' },
          text: prose`B has registered a service, and A calls it: a request to rank 2, by way of rank 0. It takes the same connection as the new version, which was sent before.`,
        },
        {
          when: { kind: 'begin', node: 'B', type: 'lookup' },
          text: prose`So B reads *new*, without a number. But only the order of one connection ensures that. RFC 9 asks for the version with such a trigger as well, and then it may take any way.`,
        },
      ],
    },
  ],
};
