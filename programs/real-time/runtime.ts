/** The real-time runtime: runs any program as child processes, with the user's rights. */
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { compileGo } from './compile-go.ts';
import type { ProgramLocation } from '../setup/locate.ts';
import type { RealRuntime } from '../process/runtime.ts';
import { ChildNode, type Command } from './child.ts';
import { explainCannotStart, readShebang } from '../setup/executable.ts';
import { Supervisor } from './supervisor.ts';

export async function createRealRuntime(
  location: ProgramLocation,
  args: readonly string[],
): Promise<Result<RealRuntime>> {
  const supervisor = new Supervisor();
  const prepared = await prepareCommand(location, supervisor).catch(async (error: unknown) => {
    await supervisor.close();
    throw error;
  });
  if (!prepared.ok) {
    await supervisor.close();
    return prepared;
  }
  const command = { path: prepared.value.path, args: [...prepared.value.args, ...args] };
  const nodes = new Set<ChildNode>();
  return ok({
    time: 'real',
    spawn({ output }, onChange) {
      for (const node of nodes) if (node.isOver) nodes.delete(node);
      const node = new ChildNode(supervisor, command, output, onChange);
      nodes.add(node);
      return node;
    },
    close() {
      for (const node of nodes) node.kill();
      return supervisor.close();
    },
  });
}

async function prepareCommand(
  { kind, path }: ProgramLocation,
  supervisor: Supervisor,
): Promise<Result<Command>> {
  switch (kind) {
    case 'executable': {
      const reason = explainCannotStart(path);
      return reason === null ? ok({ path, args: [] }) : err(reason);
    }
    case 'go': {
      const binary = await compileGo(path, 'native', supervisor);
      return binary.ok ? ok({ path: binary.value.path, args: [] }) : binary;
    }
    case 'javascript': {
      if (!isTypeScript(path)) return ok({ path: process.execPath, args: [path] });
      const { bundleTypeScript } = await import('./typescript.ts');
      const bundle = await bundleTypeScript(path, supervisor.getFolder());
      if (!bundle.ok) return bundle;
      return ok({ path: process.execPath, args: ['--enable-source-maps', bundle.value] });
    }
  }
}

function isTypeScript(path: string): boolean {
  const shebang = readShebang(path)?.words.join(' ') ?? '';
  return /\.[cm]?ts$/.test(path) || /\b(?:tsx|ts-node)\b/.test(shebang);
}
