/**
 * HTTP listener on every address of a host. Node binds only the first address of a name, but a
 * client may resolve `localhost` to either 127.0.0.1 or ::1.
 */
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { createServer, type RequestListener, type Server } from 'node:http';
import { isIP, isIPv6, type AddressInfo } from 'node:net';
import { quoted } from '../../sim-core/base/text/quoted.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';

export interface Listener {
  /** `http://localhost:4173/` */
  readonly address: string;
  readonly port: number;
  /** The bound addresses that other machines can reach. */
  readonly exposed: readonly string[];
  close(): Promise<void>;
}

export const HIGHEST_PORT = 65_535;

const WILDCARDS = ['0.0.0.0', '::'];

/**
 * Error codes for an address or address family that the machine lacks. Many containers have no
 * IPv6.
 */
const NO_SUCH_ADDRESS = ['EADDRNOTAVAIL', 'EAFNOSUPPORT', 'EPROTONOSUPPORT'];

/**
 * Listens on the first port, from `port` on, that is free on all of the host's addresses.
 *
 * @param host a name or an IP address
 * @param port 0 lets the system choose
 */
export async function listen(
  handler: RequestListener,
  host: string,
  port: number,
): Promise<Result<Listener>> {
  const name = host.replace(/^\[(.*)\]$/, '$1').toLowerCase();
  const addresses = await resolveHost(name);
  if (!addresses.ok) return addresses;
  for (let next = port; next <= HIGHEST_PORT; next += port === 0 ? 0 : 1) {
    try {
      const servers = await bindAll(handler, addresses.value, next);
      const bound = servers.map(readAddress);
      if (bound[0] === undefined) return err(`${quoted(host)} is not an address of this machine.`);
      const isWildcard = WILDCARDS.includes(bound[0].address);
      const shown = isWildcard ? 'localhost' : isIPv6(name) ? `[${name}]` : name;
      return ok({
        address: `http://${shown}:${bound[0].port}/`,
        port: bound[0].port,
        exposed: bound.map(({ address }) => address).filter((address) => !isLoopback(address)),
        close: () => closeAll(servers),
      });
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code !== 'EADDRINUSE') return err(`Port ${next} cannot be used here (${code}).`);
    }
  }
  return err(`No port from ${port} on is free.`);
}

async function resolveHost(name: string): Promise<Result<readonly string[]>> {
  if (name === 'localhost') return ok(['127.0.0.1', '::1']);
  // Also bind ::1, so that no other program can answer at the printed address, `localhost`.
  if (name === '0.0.0.0') return ok([name, '::1']);
  if (isIP(name) !== 0) return ok([name]);
  // This also rejects an empty name, which Node would take to mean every address.
  if (!/^[\w.-]+$/.test(name)) {
    return err(`The host should be a name or an IP address without a port, not ${quoted(name)}.`);
  }
  try {
    const found = await lookup(name, { all: true });
    return ok([...new Set(found.map(({ address }) => address))]);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return err(`The host ${quoted(name)} was not found (${code}).`);
  }
}

/** Skips the addresses that the machine lacks. After any other error, nothing stays bound. */
async function bindAll(
  handler: RequestListener,
  addresses: readonly string[],
  port: number,
): Promise<readonly Server[]> {
  const servers: Server[] = [];
  for (const address of addresses) {
    const server = createServer(handler);
    const sharedPort = servers[0] === undefined ? port : readAddress(servers[0]).port;
    try {
      await once(server.listen(sharedPort, address), 'listening');
      servers.push(server);
    } catch (error) {
      if (NO_SUCH_ADDRESS.includes((error as NodeJS.ErrnoException).code ?? '')) continue;
      await closeAll(servers);
      throw error;
    }
  }
  return servers;
}

async function closeAll(servers: readonly Server[]): Promise<void> {
  const closed = servers.map((server) => once(server, 'close'));
  for (const server of servers) server.close().closeAllConnections();
  await Promise.all(closed);
}

function readAddress(server: Server): AddressInfo {
  return server.address() as AddressInfo; // It listens on a port, not on a pipe.
}

function isLoopback(address: string): boolean {
  return address === '::1' || /^(?:::ffff:)?127\./.test(address);
}
