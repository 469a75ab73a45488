/** Source documents for the lessons about MARO's proxy. */

/** The documentation from 2020. */
export const COMMUNICATION = 'MARO: Distributed Communication (2020)';

/** The implementation, which does not always match the documentation. */
export const SOURCE = 'MARO’s source, maro/communication (2020 to 2023)';
