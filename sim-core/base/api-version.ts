/**
 * Version of the API for writing protocols. Links carry source code, so a change to the meaning of
 * existing code needs a new version, and the old one must stay available.
 */
export const API_VERSION = 1;
