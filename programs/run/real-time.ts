/** A run in real time. The kernel still simulates the network, at the pace of the clock. */
import type { Micros } from '../../sim-core/base/time.ts';
import type { Work } from '../setup/work.ts';
import { SECOND } from './plan.ts';
import type { Run, Wait } from './run.ts';
import { OUTPUT, type Server } from './server.ts';

const MAX_SLEEP = 50_000;
/** If Lightcone itself falls further behind, its clock stands still, so that no call times out. */
const MAX_LAG = 200_000;
/** A timer cannot wait for less than a millisecond. */
const MIN_SLEEP = 300;

export function* runInRealTime(
  run: Run,
  schedule: Generator<Wait, void>,
  text: () => string,
): Work<void> {
  const { cluster, state } = run;
  const ready = new Set<Server>();
  const detector = new LoopDetector(run);
  let wake = (): void => undefined;
  run.onOutput = (server) => {
    ready.add(server);
    wake();
  };
  let origin = performance.now();
  const readClock = (): Micros => {
    const elapsed = Math.round((performance.now() - origin) * 1000);
    const excess = Math.max(0, elapsed - cluster.now - MAX_LAG);
    origin += excess / 1000;
    return elapsed - excess;
  };
  const sleep = (micros: Micros) =>
    new Promise<void>((resolve) => {
      if (micros < MIN_SLEEP) return void setImmediate(resolve);
      const timer = setTimeout(resolve, micros / 1000);
      wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  try {
    for (const { until, isDone = () => false } of listWaits(run, schedule, detector)) {
      do {
        const due = Math.min(until, cluster.next, cluster.now + MAX_SLEEP);
        if (!state.error) yield { text, pause: sleep(ready.size > 0 ? 0 : due - readClock()) };
        cluster.advance(Math.min(until, readClock()), () => state.error !== null);
        for (const server of ready) if (ready.delete(server)) cluster.notify(server.name, OUTPUT);
        detector.watch();
        if (state.error) return;
      } while (cluster.now < until && !isDone());
    }
  } finally {
    for (const { real } of run.servers) real?.kill();
  }
}

function* listWaits(
  run: Run,
  schedule: Generator<Wait, void>,
  detector: LoopDetector,
): Generator<Wait, void> {
  yield* schedule;
  yield {
    until: run.cluster.now + (SILENT_SECONDS + 1) * SECOND,
    isDone: () => detector.isClear(),
  };
}

const SILENT_SECONDS = 4;
/** Per second. It is low, because many looping nodes may share one core. */
const BUSY_MILLIS = 30;

/** Finds a node that has a request, sends nothing and keeps using the CPU, without any fault. */
class LoopDetector {
  private nextAt = SECOND;
  private readonly samples = new Map<Server, { readonly cpu: number; readonly busy: number }>();

  constructor(private readonly run: Run) {}

  watch(): void {
    const { cluster, servers, active } = this.run;
    if (cluster.now < this.nextAt) return;
    this.nextAt = cluster.now + SECOND;
    for (const server of servers) {
      const { silentSince, awaited, real } = server;
      const isSilent = silentSince !== null && cluster.now - silentSince > SECOND / 2;
      const cpu = isSilent && active.size === 0 && !awaited ? real?.readCpuMillis() : null;
      const last = this.samples.get(server);
      if (cpu === null || cpu === undefined) {
        this.samples.delete(server);
        continue;
      }
      const isSame = last && cluster.now - (silentSince ?? 0) > SECOND;
      const busy = !isSame ? 1 : cpu - last.cpu >= BUSY_MILLIS ? Math.max(1, last.busy) + 1 : 0;
      this.samples.set(server, { cpu, busy });
      if (busy >= SILENT_SECONDS) this.run.reportEndlessLoop(server);
    }
  }

  /** True if no node is under suspicion. */
  isClear(): boolean {
    return this.run.servers.every(
      (server) => server.silentSince === null || this.samples.get(server)?.busy === 0,
    );
  }
}
