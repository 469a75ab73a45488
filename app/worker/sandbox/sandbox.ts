/**
 * A sandbox that stands in for a worker. The protocol's code shares a realm with the engine, so
 * every response is untrusted. If the sandbox hangs, floods the page or sends an invalid response,
 * it is closed and its requests get an input error. The next request opens a new frame.
 */
import { isLastResponse } from '../job-messages.ts';
import type { SandboxCode, SimulationWorker, WorkerRequest, WorkerResponse } from '../messages.ts';
import { closeSpareFrame, takeFrame, type Frame } from './frame.ts';
import { readResponse } from './responses/read-response.ts';

/** `confirmed` code runs natively. `isolated` code runs in QuickJS, with capped memory. */
export type EngineKind = 'confirmed' | 'isolated';

export interface SandboxOwner {
  /** The packed source of the only protocol that this sandbox runs. */
  readonly code: string;
  /** Null if the code may not run. */
  readonly engine: EngineKind | null;
  /** Called when the sandbox gets its first request, and when it has none left. */
  onBusy(isBusy: boolean): void;
  /** Called when the sandbox had to be closed. */
  onFailure(): void;
}

/** Seconds without a response after which a run is stopped. */
const RUN_PATIENCE = 10;
/**
 * QuickJS is slower, and other requests respond only after a batch of runs. A frame's first request
 * also compiles the code, and in WebKit it loads QuickJS.
 */
const LONG_PATIENCE = 30;
/** Packed code of this length, such as a large package, takes seconds to compile. */
const LARGE_CODE = 20_000;

/** Besides one response for each request, a sandbox may send this many messages per second. */
const MESSAGES_PER_SECOND = 50;
/** The most messages that may arrive at once, such as after the page was busy. */
const MAX_BURST = 1000;

const NOT_ALLOWED = 'This protocol’s code has not been allowed to run. Open its link and run it.';
const NOT_STARTED =
  'The sandbox for protocols did not start. Check the connection, and that this site ' +
  'allows sandbox.html in a frame.';
const FLOOD = 'The protocol was stopped, because its code sent too many messages to the page.';

export class Sandbox implements SimulationWorker {
  private readonly owner: SandboxOwner;
  private readonly events = new EventTarget();
  private readonly requests = new Map<number, WorkerRequest>();
  private frame: Frame | null = null;
  private watchdog: ReturnType<typeof setInterval> | null = null;
  /** Counted in ticks of the watchdog, so that time in which the computer slept does not count. */
  private silentSeconds = 0;
  private allowance = MAX_BURST;
  private receivedAt = 0;
  private hasStarted = false;
  private hasResponded = false;

  constructor(owner: SandboxOwner) {
    this.owner = owner;
  }

  addEventListener(
    type: 'message' | 'error',
    listener: (event: never) => void,
    options?: AddEventListenerOptions,
  ): void {
    this.events.addEventListener(type, listener as EventListener, options);
  }

  postMessage(request: WorkerRequest): void {
    if (request.type === 'stop') {
      this.requests.delete(request.id);
      this.frame?.port.postMessage(request);
    } else {
      this.requests.set(request.id, request);
      this.allowance++;
      this.frame ??= this.open();
      if (this.frame) this.frame.port.postMessage(request);
      else queueMicrotask(() => this.fail(NOT_ALLOWED));
    }
    this.updateWatchdog();
  }

  terminate(): void {
    this.frame?.close();
    this.frame = null;
    this.requests.clear();
    this.updateWatchdog();
  }

  private open(): Frame | null {
    const { code, engine } = this.owner;
    if (!engine) return null;
    const frame = takeFrame();
    frame.port.onmessage = ({ data }) => this.receive(data);
    frame.port.postMessage({ code, isConfirmed: engine === 'confirmed' } satisfies SandboxCode);
    this.allowance = MAX_BURST;
    this.hasStarted = false;
    this.hasResponded = false;
    return frame;
  }

  private receive(data: unknown): void {
    const now = performance.now();
    const earned = ((now - this.receivedAt) / 1000) * MESSAGES_PER_SECOND;
    this.allowance = Math.min(this.allowance + earned, MAX_BURST) - 1;
    this.receivedAt = now;
    // The time that the frame and the engine took to start is not the protocol's.
    if (!this.hasStarted) this.silentSeconds = 0;
    this.hasStarted = true;
    if (this.allowance < 0) return this.fail(FLOOD);
    const request = this.requests.get((data as Partial<WorkerResponse> | null)?.id ?? NaN);
    // The request may have been cancelled.
    if (!request) return;
    const response = readResponse(data, request);
    if (!response.ok) return this.fail(response.error);
    this.silentSeconds = 0;
    this.hasResponded = true;
    if (isLastResponse(response.value)) this.requests.delete(request.id);
    this.updateWatchdog();
    this.emit(response.value);
  }

  private updateWatchdog(): void {
    const isBusy = this.requests.size > 0;
    if (isBusy === (this.watchdog !== null)) return;
    clearInterval(this.watchdog ?? undefined);
    this.watchdog = isBusy ? setInterval(() => this.tick(), 1000) : null;
    this.silentSeconds = 0;
    this.owner.onBusy(isBusy);
  }

  private tick(): void {
    const isRun = [...this.requests.values()].every(({ type }) => /^(?:run|lesson)$/.test(type));
    const isFast = this.owner.engine === 'confirmed' && this.owner.code.length < LARGE_CODE;
    const patience = isRun && isFast && this.hasResponded ? RUN_PATIENCE : LONG_PATIENCE;
    if (++this.silentSeconds < patience) return;
    // The spare frame may have been in a process that ran out of memory.
    closeSpareFrame();
    if (!this.hasStarted) return this.fail(NOT_STARTED);
    this.fail(
      `The protocol was stopped after ${patience} seconds without a result. ` +
        'Its code may never end, or it may have run out of memory.',
    );
  }

  private fail(error: string): void {
    const ids = [...this.requests.keys()];
    this.terminate();
    this.owner.onFailure();
    for (const id of ids) this.emit({ type: 'inputError', id, error });
  }

  private emit(data: WorkerResponse): void {
    this.events.dispatchEvent(new MessageEvent('message', { data }));
  }
}
