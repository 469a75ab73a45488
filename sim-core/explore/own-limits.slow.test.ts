/** Lightcone's own limits are no bug of a protocol. */
import { expect, it } from 'vitest';
import { applyStrict } from '../reports/strict.ts';
import { loadBody } from '../testing/authoring/user-protocol.ts';

/** Each poll makes 50 choices, so 20 polls reach the limit of a script. */
const poller = (job, more = '') => `const s = sim.role('s', { state: { isReady: false } });
  const c = sim.role('c', { state: { isDone: false } });
  s.onStart((me) => me.setTimer('job', ${job}));
  s.onTimer('job', (me) => void (me.state.isReady = true));
  s.on('poll', (me) => me.reply('status', { isReady: me.state.isReady }));
  c.run((me) => {
    while (!me.call(s, 'poll', {}, { reply: 'status' }).body.isReady)
      for (let i = 0; i < 50; i++) me.sleep(10);
    me.state.isDone = true; });
  sim.atEnd('done', () => c.state.isDone); ${more}`;

const summarise = (rows) => rows.map(({ claim, ok, unchecked }) => [claim, ok, unchecked]);

it('does not check claims if only the search reaches the limit of a script', () => {
  const body = poller(
    1000,
    `sim.always('ready', () => s.state.isReady || !c.state.isDone);
    sim.always('never', () => !c.state.isDone);`,
  );
  const rows = loadBody(body).check(2);
  expect(summarise(rows)).toEqual([
    ['no-errors', true, 'not judged'],
    ['done', true, 'not judged'],
    ['ready', true, 'not judged'],
    ['never', false, undefined],
  ]);
  expect(rows[2].search.why).toContain('limit of 1,000 waits');
  expect(rows[3].search.outcome).toBe('violated');
});

it('reports the limit of a script if a seed reaches it too', () => {
  const body = `sim.role('c').run((me) => { for (;;) me.sleep(1); }); sim.duration(2000);`;
  expect(loadBody(body).find('no-errors').outcome).toBe('violated');
});

const clock = (test) => `const s = sim.role('s', { state: { isDone: false } });
  s.repeat((me) => { me.sleep(100); me.state.isDone = ${test}; });
  sim.atEnd('done', () => s.state.isDone);`;

it('fails a claim that a busy run leaves undecided only in a strict check', () => {
  const rows = loadBody(clock('me.now() > 86_400_000')).check(2);
  expect(rows[1]).toMatchObject({ ok: true, unknown: 2, unchecked: 'not judged' });
  expect(rows[1].sentence).toMatch(/^Unknown in 2 of 2 runs.*sim\.duration/);
  expect(applyStrict(rows)[1].ok).toBe(false);
  expect(loadBody(clock('false')).check(2)[1].ok).toBe(false);
});
