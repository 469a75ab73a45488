/** Browser discovery on fake machines. */
import { describe, expect, it } from 'vitest';
import { findBrowser, findOrInstallFirefox, systemPlaces, type Machine } from './browser.ts';
import type { ToolCommand } from './command.ts';

const OWN = '/cache/ms-playwright/chromium/chrome';

describe('finding a browser', () => {
  it("prefers Playwright's own to the system's", async () => {
    const machine = createMachine([OWN, '/usr/bin/chromium']);
    expect(await findBrowser(machine)).toEqual({
      path: OWN,
      sentence: `Browser tests use Playwright's own Chromium 149 at ${OWN}.`,
    });
    expect(machine.asked).toEqual([`${OWN} --version`]);
  });

  it("finds the system's anywhere on the PATH", async () => {
    const { path, sentence } = await findBrowser(createMachine(['/opt/bin/chromium']));
    expect(path).toBe('/opt/bin/chromium');
    expect(sentence).toBe("Browser tests use the system's Chromium 149 at /opt/bin/chromium.");
  });

  it.each([
    ['/mine/chrome', '/mine/chrome'],
    ['/missing/chrome', null],
  ])('tries only LIGHTCONE_BROWSER if it is %s', async (LIGHTCONE_BROWSER, path) => {
    const machine = { ...createMachine([OWN, '/mine/chrome']), env: { LIGHTCONE_BROWSER } };
    const sentence = expect.stringContaining(LIGHTCONE_BROWSER);
    expect(await findBrowser(machine)).toEqual({ path, sentence });
  });

  it('prefers the headless shell', async () => {
    const shell = '/opt/bin/chromium-headless-shell';
    expect((await findBrowser(createMachine(['/usr/bin/chromium', shell]))).path).toBe(shell);
  });

  it('skips a browser that cannot report its version', async () => {
    const machine = createMachine(['/usr/bin/chromium', '/opt/bin/chromium-browser']);
    machine.broken.add('/usr/bin/chromium');
    expect((await findBrowser(machine)).path).toBe('/opt/bin/chromium-browser');
  });
});

describe('installing a browser', () => {
  it('uses Playwright, with system libraries when running as root', async () => {
    const machine = createMachine([]);
    machine.onRun = (command) => {
      if (command.includes('install --with-deps chromium')) machine.put(OWN);
    };
    const { sentence } = await findBrowser(machine);
    expect(sentence).toBe(`Browser tests use a freshly installed Chromium 149 at ${OWN}.`);
  });

  it.each(['chromium-headless-shell', 'chromium'])(
    'falls back to apt if it has %s',
    async (name) => {
      const machine = createMachine([]);
      const install = `apt-get install --yes --no-install-recommends ${name}`;
      machine.onRun = (command) => {
        if (command === install) machine.put(`/usr/bin/${name}`);
      };
      expect((await findBrowser(machine)).path).toBe(`/usr/bin/${name}`);
      expect(machine.asked).toContain('apt-get update');
    },
  );

  it('never uses apt without root, and names the command to run', async () => {
    const machine = createMachine([], { isRoot: false });
    const { path, sentence } = await findBrowser(machine);
    expect(path).toBeNull();
    expect(sentence).toContain('Run “npx playwright install --with-deps chromium”');
    expect(machine.asked.join()).not.toMatch(/apt-get|--with-deps/);
  });
});

describe('Firefox', () => {
  it('is installed with apt only if it is missing', async () => {
    const machine = createMachine([]);
    machine.onRun = (command) => {
      if (/^apt-get install .* firefox-esr$/.test(command)) machine.put('/usr/bin/firefox-esr');
    };
    expect((await findOrInstallFirefox(machine)).path).toBe('/usr/bin/firefox-esr');
    await findOrInstallFirefox(machine);
    expect(machine.asked).toHaveLength(2);
  });

  it('must be installed by a user who is not root', async () => {
    const machine = createMachine([], { isRoot: false });
    expect((await findOrInstallFirefox(machine)).sentence).toContain('Install it');
    expect(machine.asked).toEqual([]);
  });
});

describe('the standard paths', () => {
  it('are application folders on macOS', () => {
    const paths = systemPlaces({ platform: 'darwin', env: { HOME: '/me' } });
    expect(paths[0]).toBe('/Applications/Google Chrome.app/Contents/MacOS/Google Chrome');
    expect(paths).toContain('/Applications/Chromium.app/Contents/MacOS/Chromium');
  });

  it('are program folders on Windows', () => {
    const paths = systemPlaces({ platform: 'win32', env: { PROGRAMFILES: 'C:\\Program Files' } });
    expect(paths[0]).toBe('C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe');
  });
});

/** Creates a fake Linux machine on which each of these files is a working browser. */
function createMachine(files: readonly string[], { isRoot = true } = {}): FakeMachine {
  const present = new Set(files);
  const broken = new Set<string>();
  const asked: string[] = [];
  return {
    platform: 'linux',
    isRoot,
    env: { PATH: '/usr/bin:/opt/bin' },
    own: OWN,
    exists: (path) => present.has(path),
    async run({ program, args }: ToolCommand) {
      const command = [program, ...args].join(' ');
      asked.push(command);
      this.onRun(command);
      const works = present.has(program) && !broken.has(program);
      return works ? { code: 0, output: 'Chromium 149.0.7779.0\n' } : { code: 1, output: '' };
    },
    asked,
    broken,
    put: (path) => present.add(path),
    onRun() {},
  };
}

interface FakeMachine extends Machine {
  readonly asked: string[];
  readonly broken: Set<string>;
  put(path: string): void;
  /** Simulates the side effects of a command. */
  onRun(command: string): void;
}
