/** Helper processes that run while an engine is open. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import type { Readable } from 'node:stream';

export interface Screen {
  readonly process: ChildProcess;
  /** The value for `DISPLAY`, such as ":3". */
  readonly display: string;
}

/** Starts a virtual X display. The server picks an unused display number and reports it. */
export async function openScreen(xvfb: string): Promise<Screen> {
  const args = ['-displayfd', '3', '-screen', '0', '1600x1200x24', '-nolisten', 'tcp'];
  const child = spawn(xvfb, args, { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] });
  const number = await readFirstLine(child, child.stdio[3] as Readable);
  return { process: child, display: `:${number}` };
}

/** Starts a server that takes its port as an argument, on a port that was just free. */
export async function startOnPort(
  program: string,
  args: (port: string) => readonly string[],
  env: Readonly<Record<string, string>>,
): Promise<{ readonly process: ChildProcess; readonly address: string }> {
  const port = await findFreePort();
  const child = spawn(program, args(String(port)), {
    stdio: 'ignore',
    env: { ...process.env, ...env },
  });
  await once(child, 'spawn');
  return { process: child, address: `http://127.0.0.1:${port}` };
}

export async function stopProcess(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const exited = once(child, 'exit');
  child.kill();
  await exited;
}

async function readFirstLine(child: ChildProcess, pipe: Readable): Promise<string> {
  const ended = once(child, 'exit').then(() => null);
  const output = once(pipe.setEncoding('utf8'), 'data').then(([text]) => String(text).trim());
  const line = await Promise.race([output, ended]);
  if (line === null || line === '') throw new Error(`${child.spawnfile} exited immediately.`);
  return line;
}

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, 'close');
  return port;
}
