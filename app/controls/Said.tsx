/**
 * Message that may quote untrusted text. Quoted text is never markup, is isolated so that its
 * writing direction cannot affect the rest, and has no invisible characters.
 */
import { printable } from '../../sim-core/base/quoted.ts';

export function Said({ text }: { readonly text: string }) {
  const pieces = printable(text).split(/(“[^”]*”)/);
  return (
    <>
      {pieces.map((piece, place) =>
        piece.startsWith('“') ? <bdi key={place}>{piece}</bdi> : piece,
      )}
    </>
  );
}
