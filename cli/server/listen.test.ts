/** Listening on a host's addresses. These tests bind only loopback addresses. */
import { Server } from 'node:net';
import { networkInterfaces } from 'node:os';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { listen, type Listener } from './listen.ts';
import { listWarnings } from '../commands/serve.ts';

const hasIPv6 = Object.values(networkInterfaces())
  .flat()
  .some((one) => one?.address === '::1');
const LOOPBACK = hasIPv6 ? ['127.0.0.1', '[::1]'] : ['127.0.0.1'];

afterEach(() => vi.restoreAllMocks());

test('localhost responds on every loopback address, and is not exposed', async () => {
  const { address, port, exposed } = await open('localhost');
  expect([address, exposed]).toEqual([`http://localhost:${port}/`, []]);
  for (const host of LOOPBACK) expect(await read(`http://${host}:${port}/`)).toBe('localhost');
});

test.each(LOOPBACK)('a port that is in use only on %s is not free', async (host) => {
  const other = await open(host);
  expect(other.address).toBe(`http://${host}:${other.port}/`);
  const bind = vi.spyOn(Server.prototype, 'listen');
  const { port } = await open('localhost', other.port);
  expect(port).toBeGreaterThan(other.port);
  expect(await read(other.address)).toBe(host);
  const servers = bind.mock.contexts as Server[];
  expect(servers.filter(({ listening }) => listening)).toHaveLength(LOOPBACK.length);
});

test.each(['EADDRNOTAVAIL', 'EAFNOSUPPORT'])('localhost works without IPv6 (%s)', async (code) => {
  redirectBinds((address) => (address === '::1' ? { code } : address));
  const { port } = await open('localhost');
  expect(await read(`http://127.0.0.1:${port}/`)).toBe('localhost');
});

test('port 0 chooses again if its first choice is in use on ::1', async () => {
  const failures = [{ code: 'EADDRINUSE' }];
  const bind = redirectBinds((address) => (address === '::1' && failures.pop()) || address);
  await open('localhost');
  expect(bind.mock.calls.map(([port]) => port === 0)).toEqual([true, false, true, false]);
});

test('0.0.0.0 is reported as exposed, and opens at localhost', async () => {
  const bind = redirectBinds((address) => (address === '0.0.0.0' ? '127.0.0.1' : address));
  const { address: readAddress } = Server.prototype;
  vi.spyOn(Server.prototype, 'address').mockImplementation(function (this: Server) {
    const bound = readAddress.call(this);
    return bound.family === 'IPv4' ? { ...bound, address: '0.0.0.0' } : bound;
  });
  const listener = await open('0.0.0.0');
  expect(bind.mock.calls.map(([, address]) => address)).toEqual(['0.0.0.0', '::1']);
  expect(listener.address).toBe(`http://localhost:${listener.port}/`);
  expect(listWarnings(listener, listener.port)).toEqual([
    expect.stringMatching(/^Lightcone listens on 0\.0\.0\.0, so other machines can open/),
  ]);
});

test.each([
  ['EADDRNOTAVAIL', '“127.0.0.1” is not an address of this machine.'],
  ['EACCES', 'Port 80 cannot be used here (EACCES).'],
])('%s is reported', async (code, error) => {
  redirectBinds(() => ({ code }));
  expect(await listen(() => {}, '127.0.0.1', 80)).toEqual({ ok: false, error });
});

test.each(['', 'localhost:4173', 'http://localhost'])('“%s” is not a host', async (host) => {
  redirectBinds(() => ({ code: 'EACCES' }));
  expect(await listen(() => {}, host, 0)).toEqual({
    ok: false,
    error: expect.stringMatching(/^The host should be a name or an IP address/),
  });
});

test('serve warns about saved work only if it had to take another port', () => {
  expect(listWarnings({ port: 4173, exposed: [] }, 4173)).toEqual([]);
  expect(listWarnings({ port: 4174, exposed: [] }, 4173)).toEqual([
    expect.stringMatching(/took port 4174\. Answers, courses .* belong to port 4173 /),
  ]);
});

/** Opens a server that responds with the host that it was given. */
async function open(host: string, port = 0): Promise<Listener> {
  const listener = await listen((_, response) => response.end(host), host, port);
  if (!listener.ok) throw new Error(listener.error);
  onTestFinished(() => listener.value.close());
  return listener.value;
}

async function read(address: string): Promise<string> {
  return (await fetch(address)).text();
}

/** Imitates another machine: a bind goes to the address that `redirect` returns, or fails. */
function redirectBinds(redirect: (address: string) => string | { readonly code: string }) {
  const { listen: bind } = Server.prototype;
  return vi.spyOn(Server.prototype, 'listen').mockImplementation(function (
    this: Server,
    port: number,
    address: string,
  ) {
    const target = redirect(address);
    if (typeof target === 'string') return bind.call(this, port, target);
    process.nextTick(() => this.emit('error', Object.assign(new Error(target.code), target)));
    return this;
  });
}
