/** The fixture `scenario`, without a browser. */
import type { Micros } from '../../sim-core/base/time.ts';
import type { LiveAction } from '../../sim-core/run/live/actions.ts';
import { InputError } from '../input-error.ts';
import { advanceUntil } from './driver/advance-until.ts';
import {
  checkFields,
  checkName,
  checkQuery,
  parseDuration,
  parseTime,
} from './driver/arguments.ts';
import { describeRun } from './driver/describe-run.ts';
import { findMisspelling } from './driver/message-names.ts';
import { listMessages, selectMessage, waitForMessage } from './driver/messages.ts';
import { ReturnedTimes } from './driver/returned-times.ts';
import type { MessageQuery, NetworkChange, NodeState, Scenario } from './driver/scenario-types.ts';
import type { SearchOptions, Time, WaitOptions } from './driver/scenario-types.ts';
import { searchClaims, type SearchOutcome } from './search/search.ts';
import type { TestRun } from './driver/test-run.ts';

/** Shows a link, and rejects unless the page gets the same fingerprint. */
export type ShowRun = (link: string, fingerprint: string) => Promise<void>;

export interface ScenarioSettings {
  /** The default of the option `show`. */
  readonly shows?: boolean;
  /** Reports a check that may pass by accident. It throws in a strict test. */
  readonly warn?: (sentence: string) => void;
}

export interface ScenarioControl {
  readonly scenario: Scenario;
  /** Throws if the test has left a call unfinished, or an intervention unmatched. */
  checkEnd(): void;
  findLink(): string | null;
}

const NOT_AWAITED = 'A call of the scenario has not finished. Put “await” in front of it.';

/**
 * The key under which the matchers find what is behind a scenario. It is global, because a project
 * may load both the CommonJS and the ES module build.
 */
const CALLS = Symbol.for('lightcone.calls');

type Inspectable = Scenario & { readonly [CALLS]?: Calls };

class Calls {
  run: TestRun | null = null;
  shows = true;
  /** The link of the run that the latest search has found, if it found one. */
  counterexample: string | null = null;
  readonly times = new ReturnedTimes();
  private isBusy = false;

  constructor(
    private readonly show: ShowRun,
    readonly warn: (sentence: string) => void,
  ) {}

  /** @param method the one that the test has called */
  readTime(time: Time, method: (...args: never[]) => unknown): Micros {
    const micros = parseTime(time);
    const doubt = this.times.findDoubt(time, method);
    if (doubt) this.warn(doubt);
    return micros;
  }

  readQuery(method: string, query: MessageQuery): MessageQuery {
    const misspelling = findMisspelling(this.getRun(), checkQuery(method, query));
    if (misspelling) this.warn(misspelling);
    return query;
  }

  search(claims: readonly string[], options: SearchOptions): SearchOutcome {
    this.counterexample = null;
    const report = (link: string): void => void (this.counterexample = link);
    return searchClaims({ run: this.getRun(), warn: this.warn, report }, claims, options);
  }

  checkIdle(): void {
    if (this.isBusy) throw new Error(NOT_AWAITED);
  }

  getRun(): TestRun {
    this.checkIdle();
    if (this.run) return this.run;
    throw new Error('No run is open. Call “await scenario.open(link)” first.');
  }

  /** The work's synchronous part may read the scenario, as a condition does. */
  async change<Value>(work: () => Promise<Value> | Value): Promise<Value> {
    this.checkIdle();
    this.counterexample = null;
    try {
      // Even a refused call is busy until it rejects, so that a missing `await` is noticed.
      const done = (async () => work())();
      this.isBusy = true;
      const value = await done;
      if (this.run && this.shows) await this.show(this.run.getLink(), this.run.getFingerprint());
      return value;
    } finally {
      this.isBusy = false;
    }
  }
}

export function createScenario(show: ShowRun, settings: ScenarioSettings = {}): ScenarioControl {
  const { shows = true, warn = console.warn } = settings;
  const calls = new Calls(show, warn);
  const change = (work: (run: TestRun) => void) => calls.change(() => work(calls.getRun()));
  const scenario: Inspectable = {
    [CALLS]: calls,
    ...createReaders(calls),
    ...createMessageActions(calls),
    ...createActions((getActions) => change((run) => run.act(getActions()))),
    open: (what, options = {}) =>
      calls.change(async () => {
        calls.run = null;
        if (options?.until !== undefined) calls.readTime(options.until, scenario.open);
        const doubt = calls.times.findDoubt(options?.ends ?? 0, scenario.open);
        const { openRun, hasOwnEnd } = await import('./driver/open-run.ts');
        calls.run = await openRun(what, options, (prepared) => {
          if (!doubt || hasOwnEnd(prepared)) return;
          calls.warn(`${doubt} To keep the same run, write “ends: '${options.ends}us'”.`);
        });
        calls.shows = options.show ?? shows;
      }),
    advance: (by) => change((run) => run.advanceTo(run.getNow() + parseDuration(by))),
    advanceTo: (time) => change((run) => run.advanceTo(calls.readTime(time, scenario.advanceTo))),
    advanceUntil: (condition, options) =>
      change((run) =>
        advanceUntil(run, condition, parseWait('advanceUntil', options, ['within', 'every'])),
      ),
    finish: (after) =>
      change((run) => run.finish(after === undefined ? after : parseDuration(after))),
    get now() {
      const now = calls.getRun().getNow();
      calls.times.add(now);
      return now;
    },
    get nodes() {
      return calls.getRun().prepared.cluster.nodes.map(({ name }) => name);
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
  };
  return {
    scenario,
    checkEnd() {
      calls.checkIdle();
      if (calls.run?.hasReportedUnmatched === false) calls.run.checkApplied();
    },
    findLink: () => calls.counterexample ?? calls.run?.getLink() ?? null,
  };
}

type Inspected = Pick<Calls, 'warn' | 'search'> & { readonly run: TestRun };

/** Returns what the matchers need beyond a scenario's public members. */
export function inspectScenario(scenario: Inspectable): Inspected {
  const calls = scenario?.[CALLS];
  if (!calls) throw new Error('This matcher needs the fixture itself. Write “expect(scenario)”.');
  return { run: calls.getRun(), warn: calls.warn, search: calls.search.bind(calls) };
}

type Reader = 'verdict' | 'nodeState' | 'operations' | 'messages' | 'describe';

function createReaders(calls: Calls): Pick<Scenario, Reader> {
  const readers: Pick<Scenario, Reader> = {
    verdict: (claim) => calls.getRun().findVerdict(checkName(claim, 'claim')),
    nodeState<Fields>(node: string, at?: Time) {
      const time = at === undefined ? at : calls.readTime(at, readers.nodeState);
      const state = calls.getRun().readNode(node, time);
      // Only the test knows the type of its protocol's data.
      return state as NodeState<Fields>;
    },
    operations(node) {
      const operations = calls.getRun().listOperations(node);
      calls.times.addOperations(operations);
      return operations;
    },
    messages(query = {}) {
      const run = calls.getRun();
      run.hasListedMessages = true;
      return listMessages(run, calls.readQuery('messages', query));
    },
    describe: () => describeRun(calls.getRun()),
  };
  return readers;
}

type MessageVerb = 'drop' | 'hold' | 'release';

function createMessageActions(calls: Calls): Pick<Scenario, MessageVerb | 'waitForMessage'> {
  const onMessage = (type: MessageVerb) => (query: MessageQuery, options?: WaitOptions) =>
    calls.change(() => {
      const run = calls.getRun();
      if (type === 'release' && options !== undefined)
        throw new InputError('release takes one message, and no options.');
      const { within } = parseWait(type, options);
      calls.readQuery(type, query);
      run.undoOnError(() => run.act([{ ...selectMessage(run, type, query, within), type }]));
    });
  return {
    drop: onMessage('drop'),
    hold: onMessage('hold'),
    release: onMessage('release'),
    waitForMessage: (query, options) =>
      calls.change(() => {
        const { within } = parseWait('waitForMessage', options);
        return waitForMessage(calls.getRun(), calls.readQuery('waitForMessage', query), within);
      }),
  };
}

function parseWait(
  method: string,
  options: WaitOptions = {},
  fields: readonly string[] = ['within'],
): Record<keyof WaitOptions, Micros> {
  const { within = '10s', every = '10ms' } = checkFields(method, options, fields);
  return { within: parseDuration(within), every: parseDuration(every) };
}

type Act = (getActions: () => readonly (LiveAction | string)[]) => Promise<void>;
type Verb = Exclude<LiveAction['type'], MessageVerb> | 'perform';

function createActions(act: Act): Pick<Scenario, Verb> {
  const onNode =
    (type: 'crash' | 'restart' | 'pause' | 'resume' | 'isolate') =>
    (node: string, ...others: unknown[]) =>
      act(() => {
        if (others.some((one) => typeof one === 'string'))
          throw new InputError(`${type} takes one node. Call it once for each node.`);
        return [{ type, node: checkName(node) }];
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
    heal: (...args: unknown[]) =>
      act(() => {
        if (args[0] === undefined) return [{ type: 'heal' }];
        throw new InputError('heal takes no argument, and ends every partition.');
      }),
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
  if (loss === undefined && latency === undefined)
    throw new InputError('network needs “loss” or “latency”.');
  if (
    latency !== undefined &&
    latency !== null &&
    !(Array.isArray(latency) && latency.length === 2)
  )
    throw new InputError("“latency” should be two times with units, such as ['5ms', '20ms'].");
  const range = latency && { low: parseDuration(latency[0]), high: parseDuration(latency[1]) };
  return {
    type: 'network',
    ...(loss !== undefined && { loss }),
    ...(range !== undefined && { latency: range }),
  };
}
