/** Lesson: a handler that runs for 200 ms blocks the reactor "longer than necessary". */
import {
  ALL_IS_DONE,
  HEARTBEAT_HEARD_LATE,
  LONGEST_SILENCE,
  LONGEST_WAIT,
  SHORT_REQUESTS_WAIT,
} from '../../protocol/flux/claims/claim-words.ts';
import {
  breaks,
  holds,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';

const allHold = {
  'short-requests-wait': holds,
  'heartbeat-heard-late': holds,
  'all-is-done': holds,
};

const counted: Beat = {
  when: { kind: 'end', node: 'B', nth: 2 },
  text: 'B has received both counts without waiting for the report.',
  label: 'B did not have to wait',
};

export const lesson: Lesson = {
  id: 'kvs/slow-handler',
  title: 'A slow handler',
  concept: 'Head-of-line blocking',
  alsoCalled: ['head-of-line blocking', 'blocked event loop', 'long task'],
  theme: 'waiting',
  level: 'beginner',
  setting: prose`rank1 runs a service with one thread and an unbounded queue of requests, and
    rank0 sends it heartbeats. Client A asks the service for a slow report, and client B for a
    count, which takes no work.`,
  explanation: prose`An event loop runs one handler at a time. While a slow handler runs,
    everything behind it in the queue waits, however cheap or urgent it is, and that includes
    heartbeats.`,
  reading: {
    title: 'Node.js, Don’t Block the Event Loop (or the Worker Pool)',
    url: 'https://nodejs.org/en/guides/dont-block-the-event-loop',
  },
  fix: {
    variant: 'asynchronous',
    text: prose`The service now passes the report to a worker thread and returns to its queue at
      once. The report takes just as long, but counts and heartbeats no longer wait behind it.`,
  },
  question: 'A service needs 200 ms to produce a report. Which of its clients have to wait?',
  source: { document: 'Flux RFC 9', where: 'General Guidelines, L60' },
  text: [
    prose`The service \`jobs\` serves two kinds of request: a job count, which takes no time, and a
      report, which takes 200 ms of work. It also receives every heartbeat, which tells the modules
      of a Flux instance when to clean up. The service has one thread with one event loop, its
      *reactor*, for all of this.`,
    prose`If the handler writes the report itself, everything that arrives meanwhile has to wait.
      Client B only wants a count but waits for client A’s report, and heartbeats are handled
      late.`,
    prose`The work can be cut into *slices*, with a return to the reactor after each. Other requests
      then wait for at most one slice, and the report takes a little longer. Alternatively, the
      handler sends the work to a worker *asynchronously* and forwards the response.`,
  ],
  footnote: prose`flux-core sends a heartbeat every 2 s; here it is every 100 ms. RFC 9 gives the
    rule without an example, so the service is ours.`,
  advice: 'Services SHOULD NOT block the reactor any longer than necessary.',
  challenge:
    'How long can a report take before B notices? And does anyone wait longer in the variant *time slicing*? Does A?',
  goal: {
    variant: 'inline',
    by: { work: [1, 199] },
    keeps: ['short-requests-wait', 'heartbeat-heard-late'],
    why: 'The report was short enough that neither B nor the heartbeat had to wait.',
  },
  seed: 1,
  parameters: [
    { name: 'work', title: 'A report takes', unit: 'ms', least: 0, most: 500, usual: 200 },
    {
      name: 'pause',
      title: 'B’s think time up to',
      unit: 'ms',
      least: 0,
      most: 1000,
      usual: 400,
    },
  ],
  picture: {
    lanes: { rank0: 'root', rank1: 'service' },
    messages: ['jobs.report', 'jobs.report response', 'jobs.count', 'jobs.count response'],
    labels: {
      messages: {
        'jobs.report': ['get report (slow)', 'get report'],
        'jobs.report response': ['{error}', '{error=}report'],
        'jobs.count': ['get count (quick)', 'get count'],
        'jobs.count response': ['{error}', 'count={count}'],
      },
      operations: {
        report: ['{outcome=ok}wait for the report', '{outcome=ok}report'],
        count: ['{outcome=ok}wait for the count', '{outcome=ok}count'],
      },
    },
  },
  claims: [SHORT_REQUESTS_WAIT, HEARTBEAT_HEARD_LATE, ALL_IS_DONE],
  measures: [LONGEST_WAIT, LONGEST_SILENCE],
  pairs: [
    {
      name: 'hears-the-heart-sooner',
      sentence: 'With slices, the longest gap between handled heartbeats is shorter.',
      measure: 'longest-silence',
      less: 'slices',
      than: 'inline',
      expect: holds,
    },
    {
      name: 'hears-the-heart-soonest',
      sentence: 'With a worker, the longest gap between handled heartbeats is shorter.',
      measure: 'longest-silence',
      less: 'asynchronous',
      than: 'inline',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'inline',
      title: 'long task in the event loop',
      kind: 'buggy',
      rule: 'The thread produces the whole report before it takes the next request from the queue.',
      ends: 'all wait',
      expect: {
        'short-requests-wait': sometimes(45),
        'heartbeat-heard-late': breaks,
        'all-is-done': holds,
      },
      story: [
        {
          when: { kind: 'take', type: 'jobs.report' },
          text: prose`Work on A’s report starts, and the thread of the \`jobs\` service handles
            nothing else until it is done.`,
          label: 'The report blocks the thread',
          looksBeyond: true,
        },
        {
          when: { violated: 'short-requests-wait' },
          text: prose`B only wanted the count, which takes no work, but it had to wait for the busy
            thread.`,
          label: 'B waited for A’s report',
        },
        {
          when: { violated: 'heartbeat-heard-late' },
          text: prose`\`jobs\` handles a heartbeat long after it arrived, so any work that the
            heartbeat triggers is late too.`,
          label: 'A heartbeat is handled late',
        },
      ],
      otherwise: 'By chance, none of B’s requests had to wait long for the report.',
    },
    {
      id: 'slices',
      title: 'time slicing',
      kind: 'fixed',
      rule: prose`The thread produces the report in slices of 10 ms, and serves all queued
        requests between slices.`,
      ends: 'on time',
      expect: allHold,
      story: [
        {
          when: { kind: 'take', type: 'slice' },
          text: prose`Work on A’s report starts and yields within 10 ms, so that the reactor can
            handle any queued messages before the next slice.`,
          label: 'Works in 10 ms slices',
          looksBeyond: true,
        },
        counted,
        {
          when: { kind: 'end', node: 'A' },
          text: 'A has its report, after the same total amount of work.',
          label: 'A has its report',
        },
      ],
    },
    {
      id: 'asynchronous',
      title: 'worker thread',
      kind: 'fixed',
      rule: prose`The thread passes the report to a separate worker, and goes straight back to its
        queue.`,
      ends: 'on time',
      expect: allHold,
      story: [
        {
          when: { kind: 'take', type: 'worker.report' },
          text: '`jobs` has passed A’s request to a worker with its own thread, and is free again.',
          label: 'A worker writes the report',
        },
        counted,
        {
          when: { kind: 'end', node: 'A' },
          text: 'The worker’s response is forwarded to A.',
          label: 'A has its report',
        },
      ],
    },
  ],
};
