/** Gallery themes, in display order. */
import type { ThemeInfo } from '../sim-core/lesson/lesson.ts';

export const THEMES: readonly ThemeInfo[] = [
  { theme: 'conflicts', title: 'Conflicts', about: 'Two clients write the same key.' },
  { theme: 'notification', title: 'Notification', about: 'Watches and missed updates.' },
  { theme: 'waiting', title: 'Waiting', about: 'Blocking and deadlock.' },
  { theme: 'exactly-once', title: 'Exactly once', about: 'A lost reply is not a lost request.' },
  { theme: 'membership', title: 'Membership', about: 'Who is in the cluster, and who decides.' },
  { theme: 'consensus', title: 'Consensus', about: 'Agreement despite lost messages.' },
  { theme: 'gathering', title: 'Scatter-gather', about: 'Many replies, one result.' },
];
