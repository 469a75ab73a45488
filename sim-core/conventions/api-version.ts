/** Version of the API for writing protocols. A link marks its rules with `CODE_VERSION`. */
export const API_VERSION = 1;
