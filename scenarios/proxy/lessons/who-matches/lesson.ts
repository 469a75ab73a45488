/** Lesson: a rule for `worker` also matches `coworker` and `worker_eval`. */
import { HANDLER_IS_CALLED, STRANGER_COUNTED } from '../../protocol/claims/batch-claim-words.ts';
import { WORK_IS_DONE } from '../../protocol/claims/call-claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { CONDITION, FIRST_RULE } from '../condition.ts';
import { COMMUNICATION } from '../documents.ts';

const allHold = { 'stranger-counted': holds, 'handler-is-called': holds, 'work-is-done': holds };

function containsWorker(peer: string): Beat {
  return {
    when: { kind: 'deliver', node: 'master', peer, type: 'update' },
    text: prose`An update arrives from ${peer}, which is not a worker, although its name contains
      “worker”.`,
    label: `“worker” is in ${peer}`,
  };
}

export const lesson: Lesson = {
  id: 'proxy/who-matches',
  title: 'Which messages does a rule match?',
  concept: 'Topic matching',
  alsoCalled: ['prefix match', 'substring match', 'topic matching', 'routing'],
  theme: 'gathering',
  level: 'beginner',
  setting: prose`worker_1 and worker_2 are of type \`worker\`, worker_eval_1 is of type
    \`worker_eval\`, and coworker_9 is of type \`coworker\`. The master has one handler for the
    pattern \`worker\`, which takes updates in pairs, and one for \`worker_eval\`.`,
  explanation: prose`Routing by name depends on the exact matching rule. Substring and prefix
    tests also accept unrelated names that happen to share some text. Message brokers avoid this
    by comparing whole names, or whole tokens between separators.`,
  reading: {
    title: 'NATS, Subject-Based Messaging',
    url: 'https://github.com/nats-io/nats.docs/blob/0de28c17df0b640442c2949e545ddd247aa4fe1a/nats-concepts/subjects.md',
  },
  fix: {
    variant: 'type',
    text: prose`The master now compares the pattern with the sender’s whole type instead of
      searching its name. No choice of names can make another process count as a worker.`,
  },
  question: prose`A rule waits for two updates from “worker”. Does an update from a process named
    coworker_9 count?`,
  source: { document: COMMUNICATION, where: 'Conditional Event Register Table' },
  text: [
    prose`In MARO, rules specify the messages that a process should act on. The master has two
      rules: \`worker:update:2\` waits for two updates from its workers, and
      \`worker_eval:update:1\` for one from the evaluator. The first field of a rule is called its
      *source*. The documentation says that “the longest-prefix matching is supported”: a rule
      matches all senders whose names start with its source, and if several rules match, the longest
      source wins.`,
    prose`**But the code checks whether the source occurs anywhere in the sender’s name.**
      \`worker\` occurs in \`worker_1\`, but also in \`worker_eval_1\` and \`coworker_9\`. All of
      them count, so the workers’ handler may get an update from another process. A single process
      named \`old_worker\` is enough to cause the bug.`,
    prose`The master knows the type of each process. If it compares the source with the type, it
      does not need to match names at all.`,
  ],
  footnote: prose`The choice between several matching rules is our interpretation, because the
    documentation has no example. A rule’s source must also be a type that the master knows, or
    every message fails (see the lesson \`proxy/and-or\`).`,
  advice: prose`Compare types, not parts of names.`,
  isOurAdvice: true,
  challenge: prose`In the variant *substring match (as built)*, no condition matches only the two
    workers. What would the other types have to be called?`,
  goal: null,
  seed: 1,
  parameters: [CONDITION],
  picture: { holds: [FIRST_RULE] },
  claims: [STRANGER_COUNTED, HANDLER_IS_CALLED, WORK_IS_DONE],
  variants: [
    {
      id: 'anywhere',
      title: 'substring match (as built)',
      kind: 'buggy',
      rule: 'An update goes to every handler whose pattern is a substring of the sender’s name.',
      ends: 'another process counts',
      expect: { ...allHold, 'stranger-counted': breaks },
      story: [
        containsWorker('coworker_9'),
        containsWorker('worker_eval_1'),
        {
          when: { violated: 'stranger-counted' },
          text: prose`The handler for \`worker\` gets updates from {args.messages.0.source} and
            {args.messages.1.source}, and at least one of them is not a worker.`,
          label: 'Counted as a worker’s update',
        },
      ],
    },
    {
      id: 'prefix',
      title: 'longest prefix match (as documented)',
      kind: 'fixed',
      rule: prose`An update goes only to the handler whose pattern is the longest prefix of the
        sender’s name.`,
      ends: 'two workers',
      expect: allHold,
      story: [
        {
          when: { kind: 'begin', type: 'on_update' },
          text: 'The handler gets two updates, from the two workers.',
          label: 'Only the two workers count',
        },
        {
          when: { kind: 'begin', type: 'on_evaluation' },
          text: prose`Both patterns match worker_eval_1, and the longer one gets its update.`,
          label: 'The longer prefix wins',
        },
      ],
    },
    {
      id: 'type',
      title: 'exact match on type',
      kind: 'fixed',
      rule: 'An update goes to the handler whose pattern equals the sender’s type.',
      ends: 'two workers',
      expect: allHold,
      story: [
        {
          when: { kind: 'deliver', node: 'master', peer: 'coworker_9', type: 'update' },
          text: 'coworker_9’s type equals neither pattern, so its update is not counted.',
          label: 'coworker_9 does not match',
        },
        {
          when: { kind: 'begin', type: 'on_update' },
          text: 'The handler gets two updates, from the two processes of this type.',
          label: 'Only the two workers count',
        },
        {
          when: { kind: 'begin', type: 'on_evaluation' },
          text: 'worker_eval_1’s update goes only to the handler for its own type.',
          label: 'Only its own handler runs',
        },
      ],
    },
  ],
};
