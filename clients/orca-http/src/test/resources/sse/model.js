// An OpenAI-style server. It sends a role at once, text after 200 ms, and then 4 more chunks of
// 2 tokens, 50 ms apart: TTFT is 200 ms, ITL 50 ms, TPOT 200 / 9 ms. The model's name picks a fault.
const { setTimeout: sleep } = require('node:timers/promises');
let events = 0;
let tokens = 0;

async function complete(request, response) {
  const { model } = await require('node:stream/consumers').json(request);
  const send = data => {
    events++;
    response.write(`data: ${typeof data === 'string' ? data : JSON.stringify(data)}\n\n`);
  };
  response.writeHead(200, { 'Content-Type': 'text/event-stream', 'X-Accel-Buffering': 'no' });
  send({ choices: [{ delta: { role: 'assistant', content: '' } }], usage: null });
  await sleep(200);
  for (let i = 0; i < 5 && model !== 'mute'; i++) {
    if (i > 0) await sleep(50);
    if (i === 2 && model === 'cut') return response.destroy();
    send({ choices: [{ delta: { content: 'two tokens' } }], usage: null });
    tokens += 2;
  }
  send({ choices: [], usage: { completion_tokens: model === 'mute' ? 0 : 10 } });
  send('[DONE]');
  response.end();
}

const server = require('node:http').createServer((request, response) => {
  if (request.url !== '/totals') return complete(request, response);
  response.end(JSON.stringify({ events, tokens }));
  events = tokens = 0;
});
server.listen(0, '127.0.0.1', () => console.log(String(server.address().port)));
