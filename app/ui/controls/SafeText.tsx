/**
 * Message that may quote untrusted text. Quoted text is never markup, is isolated so that its
 * writing direction cannot affect the rest, and has no invisible characters.
 */
import { printable } from '../../../sim-core/base/text/quoted.ts';

export function SafeText({ text }: { readonly text: string }) {
  const pieces = printable(text).split(/(“[^”]*”)/);
  return (
    <>
      {pieces.map((piece, index) =>
        piece.startsWith('“') ? <bdi key={index}>{piece}</bdi> : piece,
      )}
    </>
  );
}
