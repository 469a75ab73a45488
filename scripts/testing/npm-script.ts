/** Runs a script of `package.json` as `npm run` does, but without a shell. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, runCommand, tool, type CommandResult } from '../tools/command.ts';

export function runNpmScript(name: string, ...args: readonly string[]): Promise<CommandResult> {
  const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
    scripts: Record<string, string>;
  };
  const [program, ...words] = scripts[name]?.split(' ') ?? [];
  if (program === undefined) throw new Error(`package.json has no script “${name}”.`);
  // With Vitest's value of NODE_ENV, Vite would not build for production.
  return runCommand({ ...tool(program, ...words, ...args), env: { NODE_ENV: '' } });
}
