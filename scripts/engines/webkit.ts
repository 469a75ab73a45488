/**
 * WebKit launcher. Uses Playwright's build, or else WebKitGTK's MiniBrowser through its WebDriver.
 * MiniBrowser has no headless mode, so it gets a virtual display.
 */
import type { ChildProcess } from 'node:child_process';
import type { EngineLauncher, OpenedEngine } from './engine.ts';
import { findOnPath } from '../tools/browser.ts';
import { openBundledWebKit } from './playwright.ts';
import { stopProcess, openScreen, startOnPort } from './processes.ts';
import { openSession } from './webdriver.ts';

export const webkit: EngineLauncher = {
  name: 'WebKit',
  open: async () => (await openBundledWebKit()) ?? (await openSystemWebKit()),
};

async function openSystemWebKit(): Promise<OpenedEngine | null> {
  const driver = findOnPath('WebKitWebDriver');
  if (driver === null) return null;
  const xvfb = findOnPath('Xvfb');
  if (xvfb === null) throw new Error('WebKitGTK needs a virtual display. Install xvfb.');
  const started: ChildProcess[] = [];
  const stopAll = async () => {
    for (const child of started.toReversed()) await stopProcess(child);
  };
  try {
    const screen = await openScreen(xvfb);
    started.push(screen.process);
    const env = { DISPLAY: screen.display, GDK_BACKEND: 'x11', ...withoutSandbox() };
    const { process: driving, address } = await startOnPort(driver, (port) => ['-p', port], env);
    started.push(driving);
    const { evaluator, tab } = await openSession(address);
    const close = () => evaluator.close().finally(stopAll);
    return { evaluator: { ...evaluator, close }, tab, where: `driven by ${driver}` };
  } catch (error) {
    await stopAll();
    throw error;
  }
}

/** Disables the sandbox for root, because WebKit cannot sandbox root and would not start. */
function withoutSandbox(): Readonly<Record<string, string>> {
  const isRoot = process.getuid?.() === 0;
  return isRoot ? { WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: '1' } : {};
}
