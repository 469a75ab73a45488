/** The tasks that a user does in every browser. The tests in `e2e/` have the details. */
import type { User } from './user.ts';

export interface PageTask {
  readonly name: string;
  readonly route: string;
  perform(user: User): Promise<void>;
}

export const TASKS: readonly PageTask[] = [
  { name: 'lesson', route: '#/store/put-versus-update', perform: answerLesson },
  { name: 'live', route: '#/live/raft?seed=1&run.until=800000&run.open', perform: playCluster },
  { name: 'sketch', route: '#/sketch?text=', perform: typeSketch },
  { name: 'statechart', route: '#/raft/election?seed=1', perform: openStatechart },
  { name: 'playground', route: '#/playground', perform: runStarter },
];

const NODES = '[aria-label="Nodes"] button';

async function answerLesson(user: User): Promise<void> {
  await user.click('label', /reads its own value/);
  await user.click('label', /reads the other client’s value/);
  await user.click('button', /^Check$/);
  await user.see(
    '[aria-label="What happened"] *',
    /^Correct In this run: A wrote first, but read B/,
  );
  await user.see('figure canvas');
}

async function playCluster(user: User): Promise<void> {
  await user.click(NODES, /^S3: leader/);
  await user.click('[role="menuitem"]', /^Crash$/);
  await user.see(NODES, /^S3: down/);
  await user.click('[aria-label="Console"] input');
  await user.type('A write 7\n');
  await user.see('[role="log"] p', /write of 7/);
  await user.click('button', /^Play$/);
  await user.type(']]'); // Four times as fast.
  await user.see(NODES, /^S[1245]: leader/);
  await user.see('[aria-label="Logs"] [role="img"]', /x=7, term \d, committed/);
  await user.see('[role="log"] p', /write of 7 is committed/);
  await user.click('button', /^Pause$/);
  await user.see('header button', /^Verdict: No violation so far$/);
  await user.see('[aria-label="Topology"] canvas');
  await user.see('[aria-label="Timeline"] canvas');
}

async function typeSketch(user: User): Promise<void> {
  await user.click('textarea');
  await user.type('P: a>m b\nQ: c d<m e');
  await user.see('figure [role="img"]', /\[1,3]/);
  await user.see('figure canvas');
  await user.see('[aria-label="Answers"] tr', /Lamport stamp of e: 3 Vector stamp of e: \[1,3]$/);
}

async function openStatechart(user: User): Promise<void> {
  // The run first plays up to the election.
  await user.see('body[data-fingerprint][data-idle]');
  await user.click(NODES, /^S3/);
  await user.see('[aria-label="Chart"] g[data-live]', /leader/);
}

async function runStarter(user: User): Promise<void> {
  await user.see('header button', /^Verdict: .*holds/);
  await user.see('main canvas');
}
