/**
 * Browser discovery for tests. Uses `LIGHTCONE_BROWSER` if it is set. Otherwise it tries
 * Playwright's own browser, then the system's Chrome or Chromium, then installs one with Playwright
 * or apt. The tests of the sandbox also need the system's Firefox.
 */
import { chromium } from '@playwright/test';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { runCommand, tool, type CommandResult, type ToolCommand } from './command.ts';

export interface Browser {
  /** Path of the executable, or null if no browser was found. */
  readonly path: string | null;
  readonly sentence: string;
}

/** Access to the host machine. Tests substitute a fake. */
export interface Machine {
  readonly platform: NodeJS.Platform;
  readonly isRoot: boolean;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Path at which Playwright installs its own browser. */
  readonly own: string;
  exists(path: string): boolean;
  run(command: ToolCommand): Promise<Pick<CommandResult, 'code' | 'output'>>;
}

/** Flags that disable background networking and make rendering identical, headless or not. */
export const BROWSER_ARGS = [
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--disable-quic',
  '--no-first-run',
  '--force-color-profile=srgb',
  '--font-render-hinting=slight',
  ...(isRoot() ? ['--no-sandbox'] : []), // Chromium cannot use its sandbox when it runs as root.
];

export async function findBrowser(machine: Machine = thisMachine()): Promise<Browser> {
  const chosen = machine.env['LIGHTCONE_BROWSER'];
  if (chosen) {
    const sentence = `LIGHTCONE_BROWSER is ${chosen}, which is not a working Chrome or Chromium.`;
    return (await probeBrowser(machine, chosen, 'your choice of')) ?? { path: null, sentence };
  }
  return (
    (await findPlaywrightBrowser(machine, "Playwright's own")) ??
    (await findSystemBrowser(machine, "the system's")) ??
    (await installWithPlaywright(machine)) ??
    (await installWithApt(machine)) ?? { path: null, sentence: explainNoBrowser(machine) }
  );
}

/** Returns the standard paths of Chrome and Chromium, most likely first. */
export function systemPlaces({ platform, env }: Pick<Machine, 'platform' | 'env'>): string[] {
  switch (platform) {
    case 'darwin':
      return ['/Applications', join(env['HOME'] ?? '', 'Applications')].flatMap((folder) => [
        `${folder}/Google Chrome.app/Contents/MacOS/Google Chrome`,
        `${folder}/Chromium.app/Contents/MacOS/Chromium`,
      ]);
    case 'win32':
      return ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA'].flatMap((name) => [
        `${env[name]}\\Google\\Chrome\\Application\\chrome.exe`,
        `${env[name]}\\Chromium\\Application\\chrome.exe`,
      ]);
    default:
      return listOnPath(ON_PATH, env);
  }
}

export function findSystemFirefox(machine: Machine = thisMachine()): string | null {
  const paths = [
    ...listOnPath(['firefox-esr', 'firefox'], machine.env),
    '/Applications/Firefox.app/Contents/MacOS/firefox',
    `${machine.env['PROGRAMFILES']}\\Mozilla Firefox\\firefox.exe`,
  ];
  return paths.find((path) => machine.exists(path)) ?? null;
}

export async function findOrInstallFirefox(machine: Machine = thisMachine()): Promise<Browser> {
  if (findSystemFirefox(machine) === null && canUseApt(machine)) {
    await runApt(machine, 'update');
    await runApt(machine, ...APT_INSTALL, 'firefox-esr');
  }
  const path = findSystemFirefox(machine);
  const sentence =
    path === null
      ? 'The tests of the sandbox need Firefox. Install it, and run them again.\n' +
        'On Debian, run “sudo apt-get install firefox-esr”.'
      : `The tests of the sandbox also use Firefox at ${path}.`;
  return { path, sentence };
}

/** Returns the path of this program on the PATH, or null. */
export function findOnPath(name: string): string | null {
  return listOnPath([name], process.env).find((path) => existsSync(path)) ?? null;
}

function listOnPath(names: readonly string[], env: Machine['env']): string[] {
  const folders = (env['PATH'] ?? '').split(delimiter).filter((folder) => folder !== '');
  return names.flatMap((name) => folders.map((folder) => join(folder, name)));
}

/** The headless shell comes first. It has the same engine, and runs the tests a third faster. */
const ON_PATH = [
  'chromium-headless-shell',
  'google-chrome',
  'google-chrome-stable',
  'chromium',
  'chromium-browser',
];

/** The apt packages to try. Debian has both. Some derived distributions have only the second. */
const PACKAGES = ['chromium-headless-shell', 'chromium'];

const APT_INSTALL = ['install', '--yes', '--no-install-recommends'];

async function findPlaywrightBrowser(machine: Machine, origin: string): Promise<Browser | null> {
  return machine.exists(machine.own) ? probeBrowser(machine, machine.own, origin) : null;
}

async function findSystemBrowser(machine: Machine, origin: string): Promise<Browser | null> {
  for (const path of systemPlaces(machine)) {
    const browser = machine.exists(path) ? await probeBrowser(machine, path, origin) : null;
    if (browser) return browser;
  }
  return null;
}

async function installWithPlaywright(machine: Machine): Promise<Browser | null> {
  const withLibraries = machine.platform === 'linux' && machine.isRoot ? ['--with-deps'] : [];
  const install = tool('playwright', 'install', ...withLibraries, 'chromium');
  // A slow download gets more time if there is nothing else to try.
  await machine.run({ ...install, limitSeconds: canUseApt(machine) ? 120 : 600 });
  return findPlaywrightBrowser(machine, 'a freshly installed');
}

async function installWithApt(machine: Machine): Promise<Browser | null> {
  if (!canUseApt(machine)) return null;
  await runApt(machine, 'update');
  for (const name of PACKAGES) {
    await runApt(machine, ...APT_INSTALL, name);
    const browser = await findSystemBrowser(machine, 'a freshly installed');
    if (browser) return browser;
  }
  return null;
}

function canUseApt(machine: Machine): boolean {
  return machine.platform === 'linux' && machine.isRoot;
}

async function runApt(machine: Machine, ...args: string[]): Promise<void> {
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  await machine.run({ program: 'apt-get', args, env, limitSeconds: 300 });
}

/** Accepts a browser only if it reports its version, because some systems install only a stub. */
async function probeBrowser(
  machine: Machine,
  path: string,
  origin: string,
): Promise<Browser | null> {
  // On Windows, `--version` would open a window.
  if (machine.platform === 'win32')
    return { path, sentence: describeBrowser(origin, 'browser', path) };
  const { code, output } = await machine.run({
    program: path,
    args: ['--version'],
    limitSeconds: 30,
  });
  const version = /(Chrome|Chromium)\b\D*?(\d+)\./.exec(output);
  return code === 0 && version
    ? { path, sentence: describeBrowser(origin, `${version[1]} ${version[2]}`, path) }
    : null;
}

function explainNoBrowser({ platform }: Machine): string {
  const commands =
    platform === 'linux'
      ? [
          'Run “npx playwright install --with-deps chromium”, which uses sudo for its libraries.',
          'On Debian, “sudo apt-get install chromium-headless-shell” works too.',
        ]
      : ['Run “npx playwright install chromium”.'];
  return [
    'Browser tests need Chrome or Chromium: none was found, and none could be installed.',
    ...commands,
    'If you have a browser elsewhere, set LIGHTCONE_BROWSER to its path.',
  ].join('\n');
}

function describeBrowser(origin: string, what: string, path: string): string {
  return `Browser tests use ${origin} ${what} at ${path}.`;
}

function thisMachine(): Machine {
  return {
    platform: process.platform,
    isRoot: isRoot(),
    env: process.env,
    own: chromium.executablePath(),
    exists: existsSync,
    run: runCommand,
  };
}

function isRoot(): boolean {
  return process.getuid?.() === 0;
}
