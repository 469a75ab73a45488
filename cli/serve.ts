/** `lightcone serve`: serves the page until Ctrl+C. */
import { once } from 'node:events';
import { answer, refusal, type Answer } from './answer.ts';
import { countOf, readArguments } from './arguments.ts';
import { HIGHEST_PORT } from './listen.ts';
import { servePage, type PageServer } from './page-server.ts';

/** A fixed default port keeps bookmarks working. */
const USUAL_PORT = 4173;

export async function serve(args: readonly string[]): Promise<Answer> {
  const read = readArguments(args, { switches: [], values: ['port', 'host'] });
  if (!read.ok) return refusal(read.error);
  if (read.value.names.length > 0)
    return refusal('“serve” takes only options, and no other arguments.');
  const port = countOf(read.value, 'port', HIGHEST_PORT, USUAL_PORT);
  if (!port.ok) return refusal(port.error);
  const server = await servePage(port.value, undefined, read.value.values.get('host'));
  if (!server.ok) return refusal(server.error);
  const interrupted = Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
  process.stdout.write(`Lightcone is at ${server.value.address} until you press Ctrl+C.\n`);
  for (const warning of listWarnings(server.value, port.value)) {
    process.stderr.write(`${warning}\n`);
  }
  await interrupted;
  await server.value.close();
  return answer('');
}

export function listWarnings(
  { port, exposed }: Pick<PageServer, 'port' | 'exposed'>,
  requestedPort: number,
): readonly string[] {
  const moved =
    `Port ${requestedPort} is in use, so Lightcone took port ${port}. Answers, courses and ` +
    `drafts that your browser saved belong to port ${requestedPort} and do not appear here. ` +
    'To see them, stop the program that uses that port and start Lightcone again.';
  const open =
    `Lightcone listens on ${exposed.join(' and ')}, so other machines can open the page and ` +
    'read every file in its folder. Omit --host to serve only this machine.';
  return [...(port === requestedPort ? [] : [moved]), ...(exposed.length === 0 ? [] : [open])];
}
