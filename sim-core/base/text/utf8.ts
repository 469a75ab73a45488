/**
 * UTF-8 in links and traces; `file-text.ts` decodes users' files. A lone surrogate or an invalid
 * sequence becomes U+FFFD, so neither direction throws.
 */
export {
  utf8fromStringLoose as encodeUtf8,
  utf8toStringLoose as decodeUtf8,
} from '@exodus/bytes/utf8.js';
