/** A machine ignores an event that none of its states names. */
import { expect, it } from 'vitest';
import { loadMachine, send } from '../../../testing/authoring/user-machine.ts';
import { getVerdict, replayLink, toLink } from '../../../testing/authoring/user-protocol.ts';

const MAILER = `{ initial: 'idle', states: { idle: { on: { PAID: 'sent' } }, sent: {} } }`;
const SENT = `sim.atEnd('sent', () => m.state.matches('sent'));`;
const IGNORES = 'from c: no state has this event';

it.each([
  send('LOGIN', 'PAID', 'PAID'),
  `sim.machine('c', x.createMachine({
    entry: [x.sendTo('m', { type: 'LOGIN' }), x.sendTo('m', { type: 'PAID' })] }));`,
])('ignores it, with a note: %s', (sender) => {
  const mailer = loadMachine(MAILER, '', sender + SENT);
  expect(mailer.listNotes()).toEqual([`ignores LOGIN ${IGNORES}`]);
  expect(mailer.search().findings.map(({ outcome }) => outcome)).toEqual(['holds', 'holds']);
});

it.each([
  [MAILER, 'PIAD', 'PAID'],
  [`{ invoke: { id: 'mail', src: x.createMachine(${MAILER}) } }`, 'PAID', 'mail/PAID'],
])('suggests an event of %s', (config, type, meant) => {
  const notes = loadMachine(config, '', send(type)).listNotes();
  expect(notes).toEqual([`ignores ${type} ${IGNORES}. Did you mean “${meant}”?`]);
});

it('lets an eventless transition see it, as XState does', () => {
  const always = `always: { guard: ({ event }) => event.type === 'LOGIN', target: 'sent' }`;
  const mailer = loadMachine(MAILER.replace('on:', `${always}, on:`), '', send('LOGIN') + SENT);
  expect([mailer.listNotes(), getVerdict(mailer.run(), 'sent').outcome]).toEqual([[], 'holds']);
});

it('keeps the error in an old link', () => {
  const link = toLink(loadMachine(MAILER, '', send('LOGIN')).spec).replace('code=2.', 'code=1.');
  expect(getVerdict(replayLink(link), 'no-errors').sentence).toContain('no handler for “LOGIN”');
});
