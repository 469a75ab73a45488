/** Six ways to hand out work, and what each of them waits for. */
import {
  WAITS_FOR_ITS_TURN,
  WAITS_FOR_THE_DEAD,
  WORK_IS_DONE,
} from '../../../sim-core/protocols/maro/call-claim-words.ts';
import { PACKINGS, UNTIL_THE_LAST_REPLY } from '../../../sim-core/protocols/maro/measure-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

const atOnce = { 'waits-for-its-turn': holds, 'waits-for-the-dead': holds, 'work-is-done': holds };

const together: Beat = {
  when: { kind: 'begin', type: 'work', node: 'worker_3' },
  text: 'All three workers have their tasks, and work at the same time.',
};

const meanwhile: Beat = {
  when: { kind: 'begin', type: 'work', node: 'master' },
  text: 'The call has returned at once. The master does its own work meanwhile.',
};

const collected: Beat = {
  when: { kind: 'end', type: 'receive_by_id' },
  text: prose`The master has all answers. Those that came earlier had waited in its socket.`,
};

export const lesson: Lesson = {
  id: 'proxy/master-worker',
  title: 'Six ways to hand out work',
  alsoCalled: ['blocking and non-blocking', 'scatter gather', 'map reduce', 'MPI_Isend'],
  theme: 'gathering',
  question: prose`A master has a task for each of three workers. How long does it take to get all
    three results?`,
  source: { document: COMMUNICATION, where: 'Communication Primitives' },
  text: [
    prose`In MARO, a toolkit for simulations with several processes, each process has a *proxy* that
      sends its messages. It has six calls for that. \`send\` sends a message to one worker, and
      waits for the answer. \`scatter\` sends each worker a message of its own, and waits for all
      answers. \`broadcast\` sends all workers the same message. Each call also exists with an *i*
      in front, and then it returns at once, with an id. The answers can be fetched later with
      \`receive_by_id\`.`,
    prose`If you call \`send\` in a loop, the workers work one after the other: **the second worker
      gets its task only when the first one has answered.** \`scatter\` takes as long as the slowest
      worker. With an *i*, the master can do something useful meanwhile.`,
    prose`\`broadcast\` is no faster here than \`scatter\`, because a copy is sent to each worker
      anyway. It only saves packing: the message is turned into bytes once instead of three times.
      But it waits for as many answers as there are names on its list. If one of the workers is
      dead, it waits for ever.`,
  ],
  footnote: prose`The proxies know each other from the start here. How they find each other is shown
    in \`proxy/discovery\`. The document says that \`broadcast\` performs better. That can only be
    because of packing.`,
  advice: prose`If the message you want to send is the same for all, use \`broadcast\`.`,
  challenge: prose`With *scatter*, change one thing when all three are working, so that the master
    waits for ever.`,
  goal: {
    variant: 'scatter',
    by: 'hand',
    shows: [{ violated: 'waits-for-the-dead' }],
    why: prose`Two results are there, but the call does not return them. It waits for all three, and
      has no time limit unless you set one.`,
  },
  seed: 1,
  parameters: [],
  picture: { messages: ['sum', 'done'] },
  claims: [WAITS_FOR_ITS_TURN, WAITS_FOR_THE_DEAD, WORK_IS_DONE],
  measures: [UNTIL_THE_LAST_REPLY, PACKINGS],
  pairs: [
    {
      name: 'sooner',
      sentence: 'With scatter, all results are there sooner than with send in a loop.',
      measure: UNTIL_THE_LAST_REPLY.name,
      less: 'scatter',
      than: 'send',
      expect: holds,
    },
    {
      name: 'fewer-packings',
      sentence: 'Broadcast packs its message less often than scatter.',
      measure: PACKINGS.name,
      less: 'ibroadcast',
      than: 'scatter',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'send',
      title: 'send, in a loop',
      ends: 'one after the other',
      expect: { ...atOnce, 'waits-for-its-turn': breaks },
      story: [
        {
          when: { kind: 'begin', type: 'work', node: 'worker_1' },
          text: prose`worker_1 is working. The master waits for it, and the two others have nothing
            to do.`,
        },
        {
          when: { violated: 'waits-for-its-turn' },
          text: 'Only now does worker_2 get its task. It could have been finished by now.',
        },
      ],
    },
    {
      id: 'isend',
      title: 'isend, and collect later',
      ends: 'works meanwhile',
      expect: atOnce,
      story: [meanwhile, together, collected],
    },
    {
      id: 'scatter',
      title: 'scatter',
      ends: 'as long as the slowest',
      expect: atOnce,
      story: [
        together,
        {
          when: { kind: 'end', type: 'scatter' },
          text: 'The slowest worker has answered, and the call returns all three results.',
        },
      ],
    },
    {
      id: 'iscatter',
      title: 'iscatter, and collect later',
      ends: 'works meanwhile',
      expect: atOnce,
      story: [meanwhile, together, collected],
    },
    {
      id: 'broadcast',
      title: 'broadcast, and one is dead',
      ends: 'waits for ever',
      expect: { ...atOnce, 'waits-for-the-dead': breaks },
      story: [
        {
          when: { kind: 'crash', node: 'worker_2' },
          text: 'worker_2 dies. It is still on the master’s list.',
        },
        {
          when: { kind: 'begin', type: 'broadcast' },
          text: 'There are three workers on the list, so the call waits for three answers.',
        },
        {
          when: { kind: 'deliver', node: 'master', type: 'done', nth: 2 },
          text: prose`Two answers have arrived, and there will never be a third. There is no error,
            because a broadcast does not know who gets it.`,
        },
      ],
    },
    {
      id: 'ibroadcast',
      title: 'ibroadcast, and collect later',
      ends: 'packed once',
      expect: atOnce,
      story: [meanwhile, together, collected],
    },
  ],
};
