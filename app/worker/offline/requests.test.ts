import { expect, test } from 'vitest';
import { classifyRequest, findPath, prefersServer } from './requests.ts';
import { sandboxResponse } from './requests.ts';
import { isLoopback } from '../../ui/page/loopback.ts';

const SCOPE = 'https://host.test/a/';
const page = (build: string): string => `<meta name="lightcone-build" content="${build} 9" />`;

test.each([
  ['/a/', 'navigate', 'page'],
  ['/a/index.html?from=mail#/teach', 'navigate', 'page'],
  ['/a/sandbox.html?build=1', 'navigate', 'sandbox'],
  ['/a/favicon.svg', 'no-cors', 'file'],
  ['/a/assets/of-an-older-build.js', 'cors', 'file'],
  ['/a/courses/week%201.json?7', 'cors', 'file'],
  ['/a/saves', 'cors', null],
  ['/a/files/0', 'cors', null],
  ['/a/nested/', 'navigate', null],
  ['/a/nested/assets/page.js', 'cors', null],
  ['/ab/', 'navigate', null],
  ['/a/%E0', 'navigate', null],
])('the request for %s (%s) is of the kind %s', (url, mode, kind) => {
  const path = findPath(`https://host.test${url}`, SCOPE);
  expect(path && classifyRequest(path, { method: 'GET', mode }, new Set(['favicon.svg']))).toBe(
    kind,
  );
});

test('a form’s POST goes to the server', () => {
  expect(classifyRequest('index.html', { method: 'POST', mode: 'navigate' }, new Set())).toBe(null);
});

test.each([
  ['http://localhost:4173/', true],
  ['http://127.0.0.1/a/', true],
  ['http://[::1]/', true],
  ['https://localhost.host.test/', false],
])('%s is on this computer: %s', (scope, is) => expect(isLoopback(scope)).toBe(is));

const OWN_SERVER = { headers: { 'x-lightcone-server': '1' } };

test.each([
  ['the saved build', page('saved'), {}, false, false],
  ['a later build', page('later'), {}, false, false],
  ['the command with the saved build', page('saved'), OWN_SERVER, false, false],
  ['the command with another build', page('later'), OWN_SERVER, true, true],
  ['another project', '<h1>Shop</h1>', {}, true, true],
  ['a redirect', '', { status: 302 }, true, false],
  ['a missing page', '', { status: 404 }, true, false],
  ['an outage', '', { status: 503 }, false, false],
  ['a portal', '', { status: 511 }, false, false],
])('%s replaces the saved page or not', async (_name, body, init, locally, remotely) => {
  const response = new Response(body, init);
  expect(await prefersServer(response, 'saved', true)).toBe(locally);
  expect(await prefersServer(response, 'saved', false)).toBe(remotely);
  expect(await response.text()).toBe(body);
});

test('the sandbox’s response adds its policy to the host’s', () => {
  const headers = { 'content-security-policy': "frame-ancestors 'self'" };
  expect(
    sandboxResponse(new Response('', { headers })).headers.get('content-security-policy'),
  ).toBe("frame-ancestors 'self', sandbox allow-scripts");
});
