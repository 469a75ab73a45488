/** Runs the tasks on the built page, in each browser, and prints the results. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PAGE, servePage, type PageServer } from '../../../cli/server/page-server.ts';
import { bundle } from '../../build/bundle.ts';
import { runCommand } from '../../tools/command.ts';
import type { OpenedEngine } from '../engine.ts';
import type { PageTask } from './tasks.ts';
import { createUser } from './user.ts';

/**
 * Returns true if every task succeeds.
 *
 * @param folder gets a screenshot of each task's last screen
 */
export async function runTasks(
  tasks: readonly PageTask[],
  engines: ReadonlyMap<string, OpenedEngine>,
  print: (...lines: readonly string[]) => void,
  folder?: string,
): Promise<boolean> {
  const server = await serveWithProbe();
  const failures: string[] = [];
  if (folder !== undefined) mkdirSync(folder, { recursive: true });
  print('');
  try {
    for (const [browser, { evaluator, tab }] of engines) {
      if (!tab) continue;
      const user = createUser(evaluator, tab);
      for (const { name, route, perform } of tasks) {
        try {
          await tab.visit(server.address + route);
          await perform(user);
          await user.see('body[data-idle]');
          print(`✓ page/${name} in ${browser}`);
        } catch (error) {
          failures.push(`page/${name} in ${browser}`);
          print(`✕ page/${name} in ${browser}`, `  ${String(error)}`);
        }
        if (folder !== undefined)
          writeFileSync(join(folder, `${name}-${browser}.png`), await tab.screenshot());
        // The next task then loads the page again, and no browser works in the background.
        await tab.visit('about:blank');
      }
    }
  } finally {
    await server.close();
  }
  print(failures.length > 0 ? `Failed: ${failures.join(', ')}.` : 'The page works.');
  return failures.length === 0;
}

/** Builds the page if it is stale, and serves it with the probe as its first script. */
async function serveWithProbe(): Promise<PageServer> {
  const build = await runCommand({ program: process.execPath, args: ['scripts/prepare.js'] });
  if (build.code !== 0) throw new Error(build.output);
  const probe = await bundle('scripts/engines/page/probe.ts', 'iife');
  const html = readFileSync(join(PAGE, 'index.html'), 'utf8').replace(
    '<script',
    '<script src="probe.js"></script><script',
  );
  const server = await servePage(0, PAGE, 'localhost', {
    '/': (_, response) => response.setHeader('content-type', 'text/html').end(html),
    '/probe.js': (_, response) => response.setHeader('content-type', 'text/javascript').end(probe),
  });
  if (!server.ok) throw new Error(server.error);
  return server.value;
}
