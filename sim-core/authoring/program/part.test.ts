import { expect, test } from 'vitest';
import { listEvents, loadBody } from '../../testing/authoring/user-protocol.ts';

test('a handler of “link.down” gets messages, but no report of the kernel', () => {
  const protocol = loadBody(`const [a, b, c] = ['a', 'b', 'c'].map((name) => sim.role(name));
    a.on('link.down', (me) => me.note('down'));
    a.onStart((me) => me.setTimer('send', 150));
    // The kernel reports a connection that starts while its peer is down.
    a.onTimer('send', (me) => me.send(b, 'ping'));
    b.on('ping', () => {});
    c.onStart((me) => me.send(a, 'link.down'));
    sim.network({ link: 'tcp' });
    sim.crash(b, { at: 100, for: 100 });`);
  const steps = listEvents(protocol.run(), 'step').filter(({ type }) => type === 'link.down');
  expect(steps).toHaveLength(1);
  expect(protocol.listNotes()).toEqual(['down']);
});
