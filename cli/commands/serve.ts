/** `lightcone serve`: serves the page until Ctrl+C. */
import { once } from 'node:events';
import { commandResult, inputError, type CommandResult } from '../terminal/command-result.ts';
import { readCount, readArguments } from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import { HIGHEST_PORT } from '../server/listen.ts';
import { servePage, type PageServer } from '../server/page-server.ts';

/** A fixed default port keeps bookmarks working. */
export const DEFAULT_PORT = 4173;

export async function serve(args: readonly string[]): Promise<CommandResult> {
  const read = readArguments(args, getOptions('serve'));
  if (!read.ok) return inputError(read);
  if (read.value.names.length > 0)
    return inputError('“serve” takes only options, and no other arguments.');
  const port = readCount(read.value, 'port', HIGHEST_PORT, DEFAULT_PORT);
  if (!port.ok) return inputError(port);
  const server = await servePage(port.value, undefined, read.value.values.get('host'));
  if (!server.ok) return inputError(server);
  const greeting = `Lightcone is at ${server.value.address} until you press Ctrl+C.`;
  return serveUntilStopped(server.value, port.value, greeting);
}

export async function serveUntilStopped(
  server: PageServer,
  requestedPort: number,
  greeting: string,
  stream: NodeJS.WritableStream = process.stdout,
): Promise<CommandResult> {
  const interrupted = Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
  stream.write(`${greeting}\n`);
  for (const warning of listWarnings(server, requestedPort)) process.stderr.write(`${warning}\n`);
  await interrupted;
  await server.close();
  return commandResult('');
}

export function listWarnings(
  { port, exposed }: Pick<PageServer, 'port' | 'exposed'>,
  requestedPort: number,
): readonly string[] {
  const portWarning =
    `Port ${requestedPort} is in use, so Lightcone took port ${port}. Answers, courses and ` +
    `drafts that your browser saved belong to port ${requestedPort} and do not appear here. ` +
    'To see them, stop the program that uses that port and start Lightcone again.';
  const exposureWarning =
    `Lightcone listens on ${exposed.join(' and ')}, so other machines can open the page and ` +
    'read every file in its folder. Omit --host to serve only this machine.';
  return [
    ...(port === requestedPort ? [] : [portWarning]),
    ...(exposed.length === 0 ? [] : [exposureWarning]),
  ];
}
