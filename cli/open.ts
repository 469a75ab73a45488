/** `lightcone open ./mine.ts`: serves the playground, and sends it the file after each save. */
import { unwatchFile, watchFile } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { basename } from 'node:path';
import { printable } from '../sim-core/base/quoted.ts';
import { err, ok, type Result } from '../sim-core/base/result.ts';
import { readArguments, readCount } from './arguments.ts';
import { inputError, type CommandResult } from './command-result.ts';
import { HIGHEST_PORT } from './listen.ts';
import { servePage, type PageServer } from './page-server.ts';
import { readSource } from './protocol/load.ts';
import { DEFAULT_PORT, serveUntilStopped } from './serve.ts';

/** Polling follows the path, so it survives a save by rename, and it works on network drives. */
const POLL_MS = 150;

export async function open(args: readonly string[]): Promise<CommandResult> {
  const read = readArguments(args, { switches: [], values: ['port'] });
  if (!read.ok) return inputError(read.error);
  const [file, more] = read.value.names;
  if (file === undefined || more !== undefined) {
    return inputError('Name one protocol file to open, such as ./mine.ts.');
  }
  const port = readCount(read.value, 'port', HIGHEST_PORT, DEFAULT_PORT);
  if (!port.ok) return inputError(port.error);
  const warn = (message: string): void => void process.stderr.write(`${message}\n`);
  const server = await serveProtocol(file, port.value, warn);
  if (!server.ok) return inputError(server.error);
  const address = `${server.value.address}?watch#/playground`;
  const greeting = `${printable(file)} is at ${address} until you press Ctrl+C.`;
  return serveUntilStopped(server.value, port.value, greeting);
}

/**
 * Serves the page on loopback, with the file's saves as server-sent events at `/saves`.
 * @param warn is told when the file can no longer be read
 * @param folder the folder of the page's build
 */
export async function serveProtocol(
  file: string,
  port: number,
  warn: (message: string) => void,
  folder?: string,
): Promise<Result<PageServer>> {
  const first = readSource(file);
  if (!first.ok) return first;
  if (!/\.m?[jt]s$/i.test(file)) {
    return err(`${printable(file)}: A protocol’s file ends in .ts, .mts, .js or .mjs.`);
  }
  let source = first.value;
  const listeners = new Set<ServerResponse>();
  const send = (response: ServerResponse): void =>
    void response.write(`data: ${JSON.stringify({ name: basename(file), source })}\n\n`);
  const onSave = (): void => {
    const saved = readSource(file);
    if (!saved.ok) return warn(`${saved.error} The page keeps the last version.`);
    source = saved.value;
    listeners.forEach(send);
  };
  const server = await servePage(port, folder, 'localhost', {
    '/saves'(request, response) {
      if (!isFromOwnPage(request)) return void response.writeHead(403).end();
      response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
      listeners.add(response.on('close', () => listeners.delete(response)));
      send(response);
    },
  });
  if (!server.ok) return server;
  watchFile(file, { interval: POLL_MS }, onSave);
  const close = (): Promise<void> => {
    unwatchFile(file, onSave);
    return server.value.close();
  };
  return ok({ ...server.value, close });
}

/** Another site can point its name at 127.0.0.1 (DNS rebinding), but Host then shows it. */
function isFromOwnPage({ headers: { host = '', origin } }: IncomingMessage): boolean {
  const isLoopback = /^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/i.test(host);
  return isLoopback && (origin === undefined || origin === `http://${host}`);
}
