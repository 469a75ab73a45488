/** Stable identity for plain data that is computed often and changes rarely. */
import { useMemo } from 'react';

/** Returns the same copy of the data until its content changes. */
export function useStable<Data extends object>(data: Data): Data {
  const text = JSON.stringify(data);
  // The text was written from this type.
  return useMemo(() => JSON.parse(text) as Data, [text]);
}
