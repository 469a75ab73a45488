/** An application's XState file, as the bundler, the compiler and the editor recognise it. */

/** True for a file that may hold an application's machine, which gets more lenient rules. */
export function importsXState(text: string): boolean {
  return /\bfrom\s*['"](?:xstate|npm:\/?xstate(?:@[^/'"]+)?)(?:\/\w+)?['"]/.test(text);
}

/** Turns Deno's `npm:name@version/path` into `name/path`. Any other specifier stays. */
export function stripNpm(specifier: string): string {
  return specifier.replace(/^npm:\/?(@?[^@]+)(?:@[^/]*)?/, '$1');
}

/** True also for a protocol that imports its machine, and may pass it an application's code. */
export function usesMachine(text: string): boolean {
  return importsXState(text) || /\bsim\.machine\(/.test(text);
}

/** The runtime provides these modules. */
export const XSTATE_MODULES = ['xstate', 'xstate/actions', 'xstate/actors', 'xstate/guards'];

/** These packages connect a machine to a screen. They are never loaded, even if installed. */
export const VIEW_PACKAGES = ['@xstate/react', '@statelyai/inspect'];

/** XState's functions whose argument a protocol never calls. */
export const ACTOR_CREATOR = /^from(?:Promise|Callback|Observable|EventObservable)$/;

/** Among a file's carried imports, this precedes the error of one that it goes without. */
export const FAILED = 'failed:';
