/** POSIX error names with their Linux numbers. */
export const ERRNO = {
  EPERM: 1,
  ENOENT: 2,
  EEXIST: 17,
  ENOTDIR: 20,
  EISDIR: 21,
  EINVAL: 22,
  ENOSYS: 38,
  ELOOP: 40,
  ENODATA: 61,
  EPROTO: 71,
  EOPNOTSUPP: 95,
  ECONNRESET: 104,
  ETIMEDOUT: 110,
  EHOSTUNREACH: 113,
  ECANCELED: 125,
} as const;

const NAMES = new Map<number, string>(
  Object.entries(ERRNO).map(([name, number]) => [number, name]),
);

/** Returns "ENOSYS" for 38, or "errno N" for an unknown number. */
export function errorName(errnum: number): string {
  return NAMES.get(errnum) ?? `errno ${errnum}`;
}
