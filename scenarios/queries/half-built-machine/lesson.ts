/** A state that is written before what it rests on. */
import {
  ACCEPTED_AND_NEVER_RUN,
  IS_ACCEPTED,
  TWO_OWNERS,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { breaks, holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { FLOWKIT } from '../documents.ts';

export const lesson: Lesson = {
  id: 'queries/half-built-machine',
  title: 'A new query in the list',
  alsoCalled: [
    'publication order',
    'partial initialisation',
    'double-checked locking',
    'An entry that is only half written',
  ],
  theme: 'waiting',
  question: prose`A is still writing a new query’s entry into the list. B finds the entry, and wants to
      start the query. What happens?`,
  source: { document: FLOWKIT, where: 'query_state.py and Finist' },
  text: [
    prose`FlowKit’s list in Redis has the state of each query, and also a table of events: which
      event leads from which state to which. The first process that looks at a query writes all of
      this: the state, and then the table, with a dozen commands.`,
    prose`**B finds a state, and assumes that the rest is there, too.** It sends the event
      \`queue\`. If that event is not in the table yet, it is refused. B submits its job all the
      same, and tells its user that the query is accepted. Later the job sends the event
      \`execute\`, and that is refused, because the query is not queued. So the query will never
      run, and no user is told.`,
    prose`If A dies between two of its commands, the entry stays as it is, because no process
      completes an entry that seems to be there. Then the query can never run, until someone deletes
      its key by hand.`,
    prose`Write the state last. As long as it is missing, there is no entry, and it does no harm if
      two processes write the same table. Or do not write the table at all: the code knows it
      anyway.`,
  ],
  advice: 'Write the part that others look for last.',
  isOurAdvice: true,
  challenge:
    'With *the state first*, find a run in which the query runs. How many runs do you have to try?',
  goal: {
    variant: 'state-first',
    by: 'seed',
    keeps: ['accepted-and-never-run', 'is-accepted'],
    why: prose`Mostly the entry is complete when B comes, or B comes first. That is why tests do not
      find this.`,
  },
  seed: 3,
  parameters: [],
  picture: {
    messages: ['GET', 'SETNX', 'HSET', 'EVAL'],
    holds: [{ name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [ACCEPTED_AND_NEVER_RUN, TWO_OWNERS, IS_ACCEPTED],
  variants: [
    {
      id: 'state-first',
      title: 'the state first',
      ends: 'accepted, but never run',
      expect: {
        'accepted-and-never-run': sometimes(5),
        'two-owners': holds,
        'is-accepted': holds,
      },
      story: [
        {
          when: { kind: 'fact', type: 'committed', data: { key: 'Q-state', value: 'known' } },
          text: 'One process has written the state. The events are still to come.',
        },
        {
          when: { violated: 'accepted-and-never-run' },
          text: 'The user is told that the query is accepted. But no process will ever run it.',
        },
      ],
      otherwise: 'The events were there when the second process needed them.',
    },
    {
      id: 'builder-dies',
      title: 'the state first, and A dies',
      ends: 'blocked, until a key is deleted',
      expect: { 'accepted-and-never-run': breaks, 'two-owners': holds, 'is-accepted': holds },
      story: [
        {
          when: { kind: 'crash', node: 'A' },
          text: 'A has written the state, and dies.',
        },
        {
          when: { kind: 'end', type: 'store', why: 'ok' },
          text: 'B finds the state *known*, and writes nothing. The query will never run.',
        },
      ],
    },
    {
      id: 'table-first',
      title: 'the state last',
      ends: 'it runs',
      expect: { 'accepted-and-never-run': holds, 'two-owners': holds, 'is-accepted': holds },
      story: [
        {
          when: { kind: 'fact', type: 'committed', data: { key: 'Q-state', value: 'known' } },
          text: 'The state is written last. So all events are there as well.',
        },
        {
          when: { kind: 'fact', type: 'executed' },
          text: 'The query has run.',
        },
      ],
    },
  ],
};
