/**
 * Timing of deferred work. React defers work until after a frame by posting messages to a
 * `MessageChannel`. Those tasks count as work, so this module times them. Import it before React.
 */
let spent = 0;

/** Returns the milliseconds spent in deferred tasks since the last call. */
export function takeDeferredTime(): number {
  const before = spent;
  spent = 0;
  return before;
}

globalThis.MessageChannel = class extends MessageChannel {
  constructor() {
    super();
    const { port1 } = this;
    Object.defineProperty(port1, 'onmessage', {
      set(act: () => void) {
        port1.addEventListener('message', () => {
          const started = performance.now();
          act();
          spent += performance.now() - started;
        });
        port1.start();
      },
    });
  }
};
