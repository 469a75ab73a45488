/** The fixture `scenario`, without a browser. It loads the engine when a test opens a run. */
import { formatTime } from '../../sim-core/base/time.ts';
import type { LiveAction } from '../../sim-core/run/live/actions.ts';
import { InputError } from '../input-error.ts';
import { checkFields, checkName, parseDuration, parseTime } from './arguments.ts';
import type { MessageFilter, NetworkChange, Scenario, WaitOptions } from './scenario-types.ts';
import type { TestRun } from './test-run.ts';

/** Shows a link, and rejects unless the page gets the same fingerprint. */
export type ShowRun = (link: string, fingerprint: string) => Promise<void>;

export interface ScenarioControl {
  readonly scenario: Scenario;
  /** Throws if the test has left a call unfinished, or an intervention unmatched. */
  checkEnd(): void;
  findLink(): string | null;
}

const NOT_AWAITED = 'A call of the scenario has not finished. Put “await” in front of it.';

class Calls {
  run: TestRun | null = null;
  shows = true;
  private isBusy = false;

  constructor(private readonly show: ShowRun) {}

  checkIdle(): void {
    if (this.isBusy) throw new Error(NOT_AWAITED);
  }

  getRun(): TestRun {
    this.checkIdle();
    if (this.run) return this.run;
    throw new Error('No run is open. Call “await scenario.open(link)” first.');
  }

  /** The work's synchronous part may read the scenario, as a condition does. */
  async change(work: () => Promise<void> | void): Promise<void> {
    this.checkIdle();
    try {
      // Even a refused call is busy until it rejects, so that a missing `await` is noticed.
      const done = (async () => work())();
      this.isBusy = true;
      await done;
      if (this.run && this.shows) await this.show(this.run.getLink(), this.run.getFingerprint());
    } finally {
      this.isBusy = false;
    }
  }
}

export function createScenario(show: ShowRun): ScenarioControl {
  const calls = new Calls(show);
  const change = (work: (run: TestRun) => void) => calls.change(() => work(calls.getRun()));
  const scenario: Scenario = {
    ...createActions((getActions) => change((run) => run.act(getActions()))),
    open: (what, options = {}) =>
      calls.change(async () => {
        calls.run = null;
        calls.run = await (await import('./open-run.ts')).openRun(what, options);
        calls.shows = options.show !== false;
      }),
    advance: (by) => change((run) => run.advanceTo(run.getNow() + parseDuration(by))),
    advanceTo: (time) => change((run) => run.advanceTo(parseTime(time))),
    advanceUntil: (condition, options) => change((run) => advanceUntil(run, condition, options)),
    finish: (after) =>
      change((run) => run.finish(after === undefined ? after : parseDuration(after))),
    get now() {
      return calls.getRun().getNow();
    },
    get fingerprint() {
      return calls.getRun().getFingerprint();
    },
    get link() {
      return calls.getRun().getLink();
    },
    get verdicts() {
      return calls.getRun().listVerdicts();
    },
    verdict: (claim) => calls.getRun().findVerdict(checkName(claim, 'claim')),
    nodeState: (node, at) =>
      calls.getRun().readNode(checkName(node), at === undefined ? at : parseTime(at)),
    operations: (node) => calls.getRun().listOperations(node),
  };
  return {
    scenario,
    checkEnd() {
      calls.checkIdle();
      if (calls.run?.hasReportedUnmatched === false) calls.run.checkApplied();
    },
    findLink: () => calls.run?.getLink() ?? null,
  };
}

type Act = (getActions: () => readonly (LiveAction | string)[]) => Promise<void>;

const FILTER_FIELDS = ['from', 'to', 'message', 'number', 'copy'];

function createActions(act: Act): Pick<Scenario, LiveAction['type'] | 'perform'> {
  const onNode = (type: 'crash' | 'restart' | 'pause' | 'resume' | 'isolate') => (node: string) =>
    act(() => [{ type, node: checkName(node) }]);
  const onMessage = (type: 'drop' | 'hold' | 'release') => (filter: MessageFilter) =>
    act(() => {
      const { from, to } = checkFields(type, filter, FILTER_FIELDS);
      return [{ ...filter, type, from: checkName(from, 'sender'), to: checkName(to, 'receiver') }];
    });
  return {
    perform: (...lines) => act(() => [lines.join('; ')]),
    command: (node, name, ...args) =>
      act(() => {
        const names = { node: checkName(node), name: checkName(name, 'command') };
        return [{ type: 'command', ...names, args: args.map(toArgument), isForced: true }];
      }),
    crash: onNode('crash'),
    restart: onNode('restart'),
    pause: onNode('pause'),
    resume: onNode('resume'),
    isolate: onNode('isolate'),
    timeout: (node, timer, key) =>
      act(() => {
        const which = { ...(timer !== undefined && { timer }), ...(key !== undefined && { key }) };
        return [{ type: 'timeout', node: checkName(node), ...which }];
      }),
    partition: (...groups) => act(() => [{ type: 'partition', groups: groups.map(checkGroup) }]),
    heal: () => act(() => [{ type: 'heal' }]),
    drop: onMessage('drop'),
    hold: onMessage('hold'),
    release: onMessage('release'),
    network: (change) => act(() => [toNetworkAction(change)]),
  };
}

function toArgument(given: string | number): string {
  if (typeof given === 'string' || typeof given === 'number') return String(given);
  throw new InputError('An argument of a command should be a text or a number.');
}

function checkGroup(group: readonly string[]): string[] {
  if (Array.isArray(group)) return group.map((node: string) => checkName(node));
  throw new InputError('Each side of a partition should be a list of nodes.');
}

function toNetworkAction(change: NetworkChange): LiveAction {
  const { loss, latency } = checkFields('network', change, ['loss', 'latency']);
  const range = latency && { low: parseDuration(latency[0]), high: parseDuration(latency[1]) };
  return {
    type: 'network',
    ...(loss !== undefined && { loss }),
    ...(range !== undefined && { latency: range }),
  };
}

function advanceUntil(run: TestRun, condition: () => boolean, options: WaitOptions = {}): void {
  const { within = '10s', every = '10ms' } = checkFields('advanceUntil', options, [
    'within',
    'every',
  ]);
  const [deadline, step] = [run.getNow() + parseDuration(within), parseDuration(every)];
  if (step === 0) throw new InputError('“every” should be longer than zero.');
  for (;;) {
    const isMet: unknown = condition();
    // A promise would count as true.
    if (typeof isMet !== 'boolean')
      throw new InputError('A condition should return true or false.');
    if (isMet) return;
    if (run.getNow() >= deadline)
      throw new Error(`The condition was still false at ${formatTime(deadline)}.`);
    run.advanceTo(Math.min(run.getNow() + step, deadline));
  }
}
