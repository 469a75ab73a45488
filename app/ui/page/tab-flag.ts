/** A flag that lasts as long as the browser tab. Without storage, it lasts until a reload. */

export interface TabFlag {
  readonly isSet: () => boolean;
  readonly set: (value: boolean) => void;
}

export function createTabFlag(key: string): TabFlag {
  let fallback = false;
  return {
    isSet: () => {
      try {
        return sessionStorage.getItem(key) !== null || fallback;
      } catch {
        return fallback;
      }
    },
    set: (value) => {
      try {
        if (value) sessionStorage.setItem(key, '1');
        else sessionStorage.removeItem(key);
        fallback = false;
      } catch {
        fallback = value;
      }
    },
  };
}
