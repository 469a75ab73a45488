/** `AbortController` as data, for a machine's context. Its signal has no listeners. */
export class InertAbortController {
  readonly signal: { aborted: boolean; reason?: unknown } = { aborted: false };

  abort(reason: unknown = Object.assign(new Error('Aborted'), { name: 'AbortError' })): void {
    if (!this.signal.aborted) Object.assign(this.signal, { aborted: true, reason });
  }
}
