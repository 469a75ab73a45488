/** Lesson: a trigger takes a different path from the data and overtakes it. */
import { CONTRACT } from '../../protocol/claims/words/claim-words.ts';
import {
  ACTED_BEFORE_THE_DATA,
  ENDS_WITH_THE_NEW,
  READS_WHEN_NOTIFIED,
} from '../../protocol/claims/words/follower-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { contractHolds, VERSION_HELD } from '../instance.ts';

const committed: Beat = {
  when: { kind: 'fact', type: 'committed' },
  text: prose`The new configuration is in version 1, and rank0 sends a notification to each of the
    two replicas.`,
  label: 'config=new is version 1',
};

const allHold = {
  ...contractHolds,
  'acted-before-the-data': holds,
  'ends-with-the-new': holds,
  'looks-when-told': holds,
};

const staleSometimes = {
  ...allHold,
  'acted-before-the-data': sometimes(38),
  'ends-with-the-new': sometimes(38),
};

export const lesson: Lesson = {
  id: 'kvs/out-of-band-trigger',
  title: 'The trigger and the data',
  concept: 'Causal consistency',
  alsoCalled: [
    'The trigger overtakes the data',
    'race condition',
    'stale cache',
    'out-of-band notification',
  ],
  theme: 'notification',
  level: 'advanced',
  setting: prose`rank0 is the leader of a key-value store, and rank1 and rank2 are replicas that
    follow it with a random lag and serve reads from their own copies. Client A uses rank1, and
    client B uses rank2.`,
  explanation: prose`The write happens before the trigger, but the store cannot see a dependency
    that travels outside it. With two paths and nothing to order them, the effect can arrive
    before its cause.`,
  reading: {
    title: 'MongoDB, Causal Consistency and Read and Write Concerns',
    url: 'https://mongodb.com/docs/manual/core/causal-consistency-read-write-concerns/',
  },
  fix: {
    variant: 'version-afterwards',
    text: prose`The trigger now carries a causal token: the version that A’s replica reports after
      the commit. B waits until its own replica has that version, so the trigger may take any path
      at any speed.`,
  },
  question:
    'You are notified that new data is ready. Has the data reached the machine where you read it?',
  source: {
    document: 'Flux RFC 9',
    where: 'Preferred Patterns, KVS request and response, L82–85',
  },
  text: [
    prose`Client A writes a new configuration to the KVS at rank1 (ranks are Flux’s brokers) and
      waits for the ack. A then sends a “reload” message, the *trigger*, to client B. B loads the
      configuration at rank2. Each step follows the previous one, but B can still end up with the
      old configuration.`,
    prose`There are two paths from A to B. The data goes through rank0 and down the tree. The
      trigger goes directly from process to process. Nothing synchronises the two, so the data can
      be committed but not yet at B’s rank.`,
    prose`The trigger therefore has to name a **version** that B’s rank can wait for. But which one?
      A can send the version in the response to its commit, or ask for the version afterwards. The
      first of these may be too old.`,
  ],
  footnote: prose`The variants *causal token from the ack*, *in-band event* and *in-band request*
    are hypotheses from reading flux-core’s \`kvs.c\`. At any rank
    other than 0, the response to a commit contains the previous version. \`flux_kvs_commit(3)\` and
    the KVS guide promise the opposite, and the guide recommends using this number
    (\`flux_kvs_commit_get_sequence\`). The guide does say that events arrive in order. No document
    says that a request cannot overtake an event.`,
  advice: prose`If out-of-band triggers are used, \`kvs_get_version()\` SHOULD be used to retrieve
    the KVS version in which the data is ready, and \`kvs_wait_version()\` SHOULD be used by the
    client to wait for consistency.`,
  challenge: prose`Let the trigger take up to 200 ms. The race almost disappears, which is how a
    \`sleep\` gets into a script. How slow must a trigger be to be safe?`,
  goal: {
    variant: 'trigger-only',
    by: { trigger: [200, 200] },
    shows: [{ violated: 'acted-before-the-data' }],
    why: prose`The trigger still overtook the data. Slower triggers make that rarer, but no delay is
      long enough to be safe.`,
  },
  seed: 4,
  parameters: [
    {
      name: 'far',
      title: 'Rank 2 lags by up to',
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
    holds: [VERSION_HELD],
    labels: { messages: { 'config.reload': ['reload config', 'reload'] } },
  },
  claims: [ACTED_BEFORE_THE_DATA, ENDS_WITH_THE_NEW, READS_WHEN_NOTIFIED, ...CONTRACT],
  variants: [
    {
      id: 'trigger-only',
      title: 'trigger without a version',
      kind: 'buggy',
      rule: prose`The trigger goes directly from A to B, outside the store, and makes B read the
        key exactly once.`,
      ends: 'stale forever',
      expect: staleSometimes,
      story: [
        committed,
        {
          when: { kind: 'send', node: 'A', type: 'updated' },
          text: prose`A’s commit has been acknowledged, so A tells B to reload, with a message that
            bypasses the store.`,
          label: 'A tells B directly',
        },
        {
          when: { violated: 'acted-before-the-data' },
          text: 'B reads the key while version 1 is still in flight to rank2, so B gets *old*.',
          label: 'B loads the old config',
          looksBeyond: true,
        },
        {
          when: {
            kind: 'fact',
            node: 'rank2',
            type: 'adopted',
            after: { kind: 'end', node: 'B', type: 'lookup' },
          },
          text: prose`Now rank2 has version 1, but B has already reloaded without an error and
            believes that it is up to date.`,
          label: 'Version 1 arrives too late',
          looksBeyond: true,
        },
      ],
      otherwise: 'B read *new* this time. A test would have passed.',
    },
    {
      id: 'commit-version',
      title: 'causal token from the ack',
      kind: 'tempting',
      rule: prose`The trigger goes directly to B with the version in A’s ack, which in this model
        is the one before the write; B waits for that version and reads once.`,
      ends: 'waits for the wrong version',
      expect: staleSometimes,
      story: [
        committed,
        {
          when: { kind: 'end', node: 'A', type: 'commit', why: 'ok' },
          text: prose`The response contains the previous version, 0, because rank1 builds the
            response just before it adopts the new root.`,
          label: 'The ack says version 0',
        },
        {
          when: { kind: 'begin', node: 'B', type: 'wait_version' },
          text: 'B waits correctly, but for version 0, which rank2 has had all along.',
          label: 'B waits for version 0',
          looksBeyond: true,
        },
        {
          when: { violated: 'acted-before-the-data' },
          text: prose`B reads *old* although it waited, which a test with A at rank0 would miss,
            because the version number is right there.`,
          label: 'B loads the old config',
          looksBeyond: true,
        },
      ],
      otherwise: 'B waited for the wrong version, but happened to read *new*.',
    },
    {
      id: 'version-afterwards',
      title: 'causal token read after the ack',
      kind: 'fixed',
      rule: prose`The trigger goes directly to B with the version that rank1 reports after the
        ack; B waits for that version and reads once.`,
      ends: 'new',
      expect: allHold,
      story: [
        committed,
        {
          when: { kind: 'end', node: 'A', type: 'get_version' },
          text: prose`After the ack, A has asked rank1 for the version, gets 1, and sends that
            number with the trigger.`,
          label: 'A asks and gets version 1',
        },
        {
          when: { kind: 'begin', node: 'B', type: 'wait_version' },
          text: 'B waits until rank2 has version 1, however long that takes.',
          label: 'B waits for version 1',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', node: 'B', type: 'lookup' },
          text: prose`Then B reads the key and gets *new*, whether the trigger or the data arrived
            first.`,
          soFar: 'Only then does B read the key, whether the trigger or the data arrived first.',
          label: 'B loads the new config',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'in-band',
      title: 'in-band event',
      kind: 'fixed',
      rule: prose`The trigger is an event that rank0 sends to rank2 on the same ordered link as
        the data, and B then reads once.`,
      ends: 'new',
      expect: allHold,
      story: [
        committed,
        {
          when: { kind: 'begin', node: 'A', type: 'publish' },
          text: 'A’s trigger is now an event, which rank0 publishes after the new version.',
          label: 'The trigger is an event',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', node: 'B', type: 'lookup' },
          text: prose`The version and the trigger came down the same ordered connection, so rank2
            has the data in time and B needs no version number.`,
          label: 'The data arrived first',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'request',
      title: 'in-band request',
      kind: 'fixed',
      rule: prose`The trigger is a request that passes from rank0 to rank2 on the same ordered
        link as the data, and B then reads once.`,
      ends: 'new',
      expect: allHold,
      story: [
        committed,
        {
          when: { kind: 'begin', node: 'A', type: 'reload' },
          text: prose`A calls B’s service with a request that goes through rank0 to rank2, on the
            same connection as the new version and behind it.`,
          label: 'The trigger follows the data',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', node: 'B', type: 'lookup' },
          text: prose`B reads *new* without a version number, but only because one connection
            preserves order; RFC 9 asks for the version too, so that a trigger may take any path.`,
          soFar: prose`B reads without a version number, and relies on one connection to preserve
            the order.`,
          label: 'The data arrived first',
          looksBeyond: true,
        },
      ],
    },
  ],
};
