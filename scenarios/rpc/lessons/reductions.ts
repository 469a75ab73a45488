/** State space reduction. Connection setup is not part of the races under study. */

/**
 * Lists the handshake and close messages between a client and its server, so that they can be
 * delivered immediately.
 */
export function connectAtOnce(client: string, server: string): readonly string[] {
  const types = ['zmtp.ready', 'zmtp.error', 'tcp.fin'];
  const links = [`${client}>${server}`, `${server}>${client}`];
  return ['req/reconnect', ...links.flatMap((link) => types.map((type) => `${link}:${type}`))];
}
