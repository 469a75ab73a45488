/** Warnings about what seeded runs never exercise. */
import { expect, it } from 'vitest';
import { loadBody } from '../../testing/authoring/user-protocol.ts';

const BODY = `
  const [client, server] = [sim.role('client'), sim.role('server')];
  sim.crash(server, { afterSending: 'value', for: 5 });
  server.on('read', (me) => me.reply('value'));
  client.on('value', () => {});
  client.run((me) => {
    me.invoke('read');
    if (me.call(server, 'read', {}, { reply: 'value', timeout: 50 })) me.ok();
    me.sleep(100);
  });`;

const findWarnings = (body) =>
  loadBody(body)
    .scenario.findWarnings('main', 20)
    .map(({ sentence }) => sentence);

it('gives no warning if the runs exercise everything', () => {
  expect(findWarnings(BODY)).toEqual([]);
});

it.each([
  [`Sending: 'value'`, `Sending: 'read'`, 'In 20 runs, the crash in line 2 never occurred.'],
  [
    'sleep(100);\n  });',
    'sleep(5000); }); sim.duration(2000);',
    'the “sleep” timer of client was set but never fired.',
  ],
  ['me.reply(', 'me.send(client, ', '“read” never ended with me.ok.'],
])('warns if %s becomes %s', (right, wrong, warning) => {
  expect(findWarnings(BODY.replace(right, wrong))).toEqual([expect.stringContaining(warning)]);
});

it('suspects a missing me.reply only if an operation fails after a timeout', () => {
  const failing = BODY.replace('me.ok();', `me.fail('no'); else me.fail('timeout');`);
  expect(findWarnings(failing)).toEqual([expect.stringMatching(/me\.ok\. Check .* me\.fail\.$/)]);
  const silent = failing.replace('me.reply(', 'me.send(client, ');
  expect(findWarnings(silent)).toEqual([expect.stringContaining('uses me.reply')]);
});

it('rejects a restart after the end of the run', () => {
  expect(() => loadBody(`${BODY} sim.duration(4);`)).toThrow('Line 2: This crash may not fit');
});
