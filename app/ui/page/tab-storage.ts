/** Values that last as long as the browser tab. Without storage, they last until a reload. */

export interface TabValue {
  readonly get: () => string | null;
  /** Null removes the value. */
  readonly set: (value: string | null) => void;
}

export interface TabFlag {
  readonly isSet: () => boolean;
  readonly set: (value: boolean) => void;
}

export function createTabValue(key: string): TabValue {
  let fallback: string | null = null;
  return {
    get: () => {
      try {
        return fallback ?? sessionStorage.getItem(key);
      } catch {
        return fallback;
      }
    },
    set: (value) => {
      try {
        if (value === null) sessionStorage.removeItem(key);
        else sessionStorage.setItem(key, value);
        fallback = null;
      } catch {
        fallback = value;
      }
    },
  };
}

export function createTabFlag(key: string): TabFlag {
  const { get, set } = createTabValue(key);
  return { isSet: () => get() !== null, set: (value) => set(value ? '1' : null) };
}
