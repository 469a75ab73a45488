/** Engine format version. It changes whenever the same spec may give a different fingerprint. */
export const ENGINE_FORMAT = 2;
