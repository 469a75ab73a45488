// 64-bit ids that differ only in their low bits. A restarted node repeats them.
const lines = require('node:readline').createInterface({ input: process.stdin });
let id = 0n;

lines.on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  if (body.type === 'init') id = BigInt(dest.slice(1)) * 1000000n + 2n ** 62n;
  const reply = JSON.stringify({ src: dest, dest: src, body: { type: `${body.type}_ok`, in_reply_to: body.msg_id } });
  console.log(body.type === 'init' ? reply : reply.replace(/}}$/, `,"id":${id++}}}`));
});
