/** Global setup. Builds the page if its sources have changed, and serves it during the tests. */
import type { FullConfig } from '@playwright/test';
import { execFileSync } from 'node:child_process';
import { serve } from './static-host.ts';

export default async function serveBuild({ projects }: FullConfig): Promise<() => void> {
  execFileSync(process.execPath, ['scripts/prepare.js']);
  const server = await serve('dist', '/', Number(new URL(projects[0]!.use.baseURL!).port));
  return () => void server.close();
}
