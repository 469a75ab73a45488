/** Gallery themes, in display order. The page calls them topics. Their ids appear in links. */
import type { ThemeInfo } from '../sim-core/lesson/lesson.ts';

/** The gallery starts with these themes, as a course does. A family declares them. */
export const FIRST_THEMES: readonly string[] = ['time', 'replication'];

export const THEMES: readonly ThemeInfo[] = [
  {
    theme: 'conflicts',
    title: 'Concurrent writes and locks',
    about: 'Several clients read and write the same data.',
  },
  {
    theme: 'notification',
    title: 'Watches and publish-subscribe',
    about: 'One process makes a change, and others must learn of it.',
  },
  {
    theme: 'waiting',
    title: 'Deadlock and blocking',
    about: 'Threads and processes wait for locks, replies and each other.',
  },
  {
    theme: 'exactly-once',
    title: 'RPC, retries and idempotence',
    about: 'Work must happen once, although requests and replies get lost.',
  },
  {
    theme: 'membership',
    title: 'Membership and failure handling',
    about: 'Nodes join, leave and crash while the cluster keeps working.',
  },
  {
    theme: 'consensus',
    title: 'Consensus',
    about: 'Servers agree on a leader and a log, despite crashes and partitions.',
  },
  {
    theme: 'gathering',
    title: 'Scatter-gather',
    about: 'A master sends work to many workers and combines their replies.',
  },
];
