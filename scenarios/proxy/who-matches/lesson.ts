/** `worker`, `coworker` and `worker_eval`: whose messages does a rule for workers get? */
import {
  HANDLER_IS_CALLED,
  STRANGER_COUNTED,
} from '../../../sim-core/protocols/maro/batch-claim-words.ts';
import { WORK_IS_DONE } from '../../../sim-core/protocols/maro/call-claim-words.ts';
import { breaks, holds, prose, type Lesson } from '../../vocabulary.ts';
import { CONDITION } from '../condition.ts';
import { COMMUNICATION } from '../documents.ts';

const right = { 'stranger-counted': holds, 'handler-is-called': holds, 'work-is-done': holds };

export const lesson: Lesson = {
  id: 'proxy/who-matches',
  title: 'Which messages does a rule match?',
  alsoCalled: ['prefix match', 'substring match', 'topic matching', 'routing'],
  theme: 'gathering',
  question: prose`A rule waits for two updates from “worker”. Does an update from coworker_9
    count?`,
  source: { document: COMMUNICATION, where: 'Conditional Event Register Table' },
  text: [
    prose`In MARO, rules say on which messages a process should act. The master has two:
      \`worker:update:2\` waits for two updates from its workers, and \`worker_eval:update:1\` for
      one from the process that evaluates. The document says that “the longest-prefix matching is
      supported”: a rule matches all senders whose names begin with its source, and if several rules
      match, the longest source wins.`,
    prose`**But the code checks whether the source is anywhere in the name.** \`worker\` is in
      \`worker_1\`, but also in \`worker_eval_1\` and in \`coworker_9\`. All of them count, so the
      handler for the workers may get an update from another process. One process named
      \`old_worker\` is enough.`,
    prose`The master knows the type of each process. If it compares the source with that, it does
      not have to look at names at all.`,
  ],
  footnote: prose`Which rule wins if several match is our reading: the document has no example. A
    source also has to be a type that the master knows, or every message fails (\`proxy/and-or\`).`,
  advice: prose`Compare types, not parts of names.`,
  isOurAdvice: true,
  challenge: prose`With *as built: anywhere in the name*, no condition gets only the two workers.
    What would the other types have to be called?`,
  goal: null,
  seed: 1,
  parameters: [CONDITION],
  picture: { messages: ['update'] },
  claims: [STRANGER_COUNTED, HANDLER_IS_CALLED, WORK_IS_DONE],
  variants: [
    {
      id: 'anywhere',
      title: 'as built: anywhere in the name',
      ends: 'another process counts',
      expect: { ...right, 'stranger-counted': breaks },
      story: [
        {
          when: { violated: 'stranger-counted' },
          text: 'The handler on_update gets two updates, and one of them is not from a worker.',
        },
      ],
    },
    {
      id: 'prefix',
      title: 'as documented: longest prefix',
      ends: 'two workers',
      expect: right,
      story: [
        {
          when: { kind: 'begin', type: 'on_update' },
          text: 'The handler gets two updates, from the two workers.',
        },
        {
          when: { kind: 'begin', type: 'on_evaluation' },
          text: prose`Both rules match worker_eval_1, and the one with the longer source gets its
            update.`,
        },
      ],
    },
    {
      id: 'type',
      title: 'by type',
      ends: 'two workers',
      expect: right,
      story: [
        {
          when: { kind: 'begin', type: 'on_update' },
          text: 'The handler gets two updates, from the two processes of this type.',
        },
      ],
    },
  ],
};
