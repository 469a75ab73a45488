/** Lesson on publication order. A state is written before the data that it depends on. */
import {
  ACCEPTED_AND_NEVER_RUN,
  IS_ACCEPTED,
  TWO_OWNERS,
} from '../../protocol/claims/claim-words.ts';
import { breaks, holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { FLOWKIT } from '../documents.ts';
import { entersState, replyToScript } from '../patterns.ts';

export const lesson: Lesson = {
  id: 'queries/half-built-machine',
  title: 'Registering a new query',
  concept: 'Unsafe publication',
  alsoCalled: [
    'A new query in the list',
    'publication order',
    'partial initialisation',
    'double-checked locking',
    'A half-written entry',
  ],
  theme: 'waiting',
  level: 'advanced',
  setting: prose`Processes A and B run queries in the database FlowDB, and each query needs an
    entry in Redis: a state, and a dozen rules for changing it. Any process that looks up or
    submits a query and finds no state writes the whole entry, one command at a time, and one that
    finds a state writes nothing.`,
  explanation: prose`If readers take one value as proof that a whole structure exists, writing that
    value publishes the structure. When it is written first, a reader can find it and use the other
    parts before they are there.`,
  reading: {
    title: 'PVS-Studio, Unsafe double-checked locking',
    url: 'https://pvs-studio.com/en/amp/docs/warnings/v6082',
  },
  fix: {
    variant: 'table-first',
    text: prose`The state is now written last, so a process that finds it also finds every rule.
      Until then, both processes may write the rules, which is harmless because they write the same
      values.`,
  },
  question: prose`One process is still writing a new query’s registry entry. Another finds the entry
    and tries to start the query. What happens?`,
  source: { document: FLOWKIT, where: 'query_state.py and Finist' },
  text: [
    prose`FlowKit’s registry in Redis holds each query’s state and its transition table, which says
      which event leads from which state to which. The first process to access a query writes both
      with a dozen commands: first the state, then the table.`,
    prose`**B finds a state and assumes that the table exists too.** B sends the event \`queue\`,
      which is rejected if that event is not in the table yet. B submits its job anyway and reports
      the query as accepted. Later the job sends the event \`execute\`, which is rejected because
      the query is not queued. So the query never runs, and no user is notified.`,
    prose`If A crashes between two of its commands, the entry stays incomplete, because no process
      completes an entry that appears to exist. The query then cannot run until someone deletes its
      key manually.`,
    prose`Write the state last. While the state is missing, the entry does not exist, and two
      processes can safely write the same table. Or do not store the table at all, since it is
      already in the code.`,
  ],
  advice: 'If other processes check one value, write that value last.',
  isOurAdvice: true,
  challenge:
    'In the variant *state written first*, find a run in which the query runs. How many runs do you have to try?',
  goal: {
    variant: 'state-first',
    by: 'seed',
    keeps: ['accepted-and-never-run', 'is-accepted'],
    why: prose`Usually the entry is complete when B arrives, or B arrives first. That is why tests
      miss this bug.`,
  },
  seed: 3,
  parameters: [],
  picture: {
    holds: [{ name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [ACCEPTED_AND_NEVER_RUN, TWO_OWNERS, IS_ACCEPTED],
  variants: [
    {
      id: 'state-first',
      title: 'state written first',
      kind: 'buggy',
      rule: 'The state is written first, and then the rules.',
      ends: 'accepted, but never run',
      expect: {
        'accepted-and-never-run': sometimes(5),
        'two-owners': holds,
        'is-accepted': holds,
      },
      story: [
        {
          when: entersState('Q', 'known'),
          text: '{call.peer} has written the state, but the rules are not written yet.',
          earlier: { call: { kind: 'deliver', node: 'Redis' } },
          label: 'State written, rules not yet',
          looksBeyond: true,
        },
        {
          when: { kind: 'deliver', node: 'B', type: 'reply', data: { value: 'known' } },
          text: 'B finds the state and assumes that the rules exist too.',
          label: 'B assumes the rules exist',
        },
        {
          when: { violated: 'accepted-and-never-run' },
          text: 'The query is reported as accepted, but no process will ever run it.',
          label: 'B reports Q as accepted',
          looksBeyond: true,
        },
        {
          when: replyToScript('B', 'execute'),
          unless: entersState('Q', 'executing'),
          text: 'Redis refuses to start Q, because a rule was missing.',
          soFar: 'Redis refuses to start Q, because a rule is missing.',
          label: 'No rule yet: Q never runs',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', type: 'executed' },
          text: 'The rules existed when B needed them, and the query has run.',
          label: 'Rules in time: Q has run',
        },
      ],
      otherwise: 'The rules existed when the second process needed them.',
    },
    {
      id: 'builder-dies',
      title: 'state written first, A crashes',
      kind: 'buggy',
      rule: 'The state is written first, and A crashes right after writing it, before B arrives.',
      ends: 'blocked until a key is deleted',
      expect: { 'accepted-and-never-run': breaks, 'two-owners': holds, 'is-accepted': holds },
      story: [
        {
          when: { kind: 'crash', node: 'A' },
          text: 'A crashes after writing the state.',
          label: 'A crashes, rules unwritten',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'store', why: 'ok' },
          text: 'B finds the state *known* and writes nothing, so the query will never run.',
          soFar: 'B finds the state *known* and writes nothing.',
          label: 'B accepts Q, which is stuck',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'table-first',
      title: 'state written last',
      kind: 'fixed',
      rule: 'The rules are written first, which takes about 100 ms, and then the state.',
      ends: 'it runs',
      expect: { 'accepted-and-never-run': holds, 'two-owners': holds, 'is-accepted': holds },
      story: [
        {
          when: { kind: 'deliver', node: 'Redis', type: 'HSET' },
          text: prose`{peer} finds no state and starts with the rules, which do not make the entry
            visible.`,
          label: 'Rules are written first',
        },
        {
          when: entersState('Q', 'known'),
          text: 'The state is written last, so all the rules already exist.',
          label: 'State written after rules',
        },
        {
          when: { kind: 'fact', type: 'executed' },
          text: 'The query has run.',
          label: 'Q has run',
        },
      ],
    },
  ],
};
