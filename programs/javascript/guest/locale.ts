/** Default locale and time zone, which are American English and UTC on every machine. */
import type { Callback } from './core/errors.ts';
import { readWallMillis } from './loop/clock.ts';
import { defineLazily } from './core/stubs.ts';

const LOCALE = 'en-US';

export function installLocale(): void {
  fixLocale(String.prototype, 'localeCompare', 1);
  fixLocale(String.prototype, 'toLocaleLowerCase', 0);
  fixLocale(String.prototype, 'toLocaleUpperCase', 0);
  fixLocale(Number.prototype, 'toLocaleString', 0);
  fixLocale(BigInt.prototype, 'toLocaleString', 0);
  for (const name of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString']) {
    const native: Callback = Reflect.get(Date.prototype, name);
    Reflect.set(Date.prototype, name, function (this: Date, locale: unknown, options?: object) {
      return native.call(this, locale ?? LOCALE, { timeZone: 'UTC', ...options });
    });
  }
  const intl = Intl;
  defineLazily(globalThis, 'Intl', () => fixIntl(intl), false);
}

/** @param index the position of the locale among the method's parameters */
function fixLocale(prototype: object, name: string, index: number): void {
  const native: Callback = Reflect.get(prototype, name);
  Reflect.set(prototype, name, function (this: unknown, ...args: unknown[]) {
    args[index] ??= LOCALE;
    return native.apply(this, args);
  });
}

function fixIntl(intl: typeof Intl): object {
  const { prototype } = intl.DateTimeFormat;
  const getFormat = Reflect.getOwnPropertyDescriptor(prototype, 'format')?.get;
  const formatToParts = Reflect.get(prototype, 'formatToParts');
  Object.defineProperty(prototype, 'format', {
    get(this: unknown) {
      return (date?: Date) => getFormat?.call(this)(date ?? readWallMillis());
    },
  });
  Reflect.set(prototype, 'formatToParts', function (this: unknown, date?: Date) {
    return formatToParts.call(this, date ?? readWallMillis());
  });
  for (const name of Object.getOwnPropertyNames(intl)) {
    const Native = Reflect.get(intl, name);
    if (!('supportedLocalesOf' in Native)) continue;
    const construct = ([locale, options]: unknown[]) =>
      new Native(locale ?? LOCALE, { timeZone: 'UTC', ...Object(options) });
    const traps: ProxyHandler<object> = {
      construct: (_, args) => construct(args),
      apply: (_, __, args) => construct(args),
    };
    Reflect.set(intl, name, new Proxy(Native, traps));
  }
  return intl;
}
