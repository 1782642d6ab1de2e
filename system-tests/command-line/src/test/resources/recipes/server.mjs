// The service that the documentation's recipes call. It prints its port, and then a line for each
// request and message, before it answers.
import fs from 'node:fs';
import http from 'node:http';
import {text} from 'node:stream/consumers';
import {buildSchema, GraphQLError} from 'graphql';
import {useServer} from 'graphql-ws/use/ws';
import {Server} from 'socket.io';
import {WebSocketServer} from 'ws';

const log = (...parts) => fs.writeSync(1, parts.filter(Boolean).join(' ') + '\n');
const readers = [];
const rejected = new Set();
let tokens = 0;
let polls = 0;

const server = http.createServer(async (request, response) => {
  const {method, url, headers} = request;
  const body = await text(request);
  log(method, url, headers.cookie, headers.authorization, body);
  const json = (value) => response.writeHead(200, {'Content-Type': 'application/json'}).end(JSON.stringify(value));
  const events = () => response.writeHead(200, {'Content-Type': 'text/event-stream'});
  const form = new URLSearchParams(body);
  switch (`${method} ${url}`) {
    case 'GET /login':
      return response.writeHead(200, {'Content-Type': 'text/html'}).end(`
        <form id="login" method="post" action="/session">
          <input type="hidden" name="csrf" value="c5"><input name="username"><input type="password" name="password">
        </form>`);
    case 'POST /session':
      return response.writeHead(303, {Location: '/account', 'Set-Cookie': 'user=' + form.get('username')}).end();
    case 'POST /login':
      if (form.get('name') === 'locked') return response.writeHead(403).end();
      if (form.has('name')) response.setHeader('Set-Cookie', 'user=' + form.get('name'));
      return json({token: 'token-' + ++tokens});
    case 'POST /token':
      return json({access_token: 'token-' + ++tokens, token_type: 'Bearer', expires_in: 900});
    case 'POST /orders':
      readers.forEach((reader) => reader.write('event: order\ndata: 41\n\n'));
      return json({id: 41});
    case 'POST /cart':
      return json('added');
    case 'GET /items/7':
      return json({id: 7, price: 3});
    case 'GET /offers':
      return response.writeHead(503).end();
    case 'GET /rooms':
      return json({rooms: [{id: 1, free: 0}, {id: 2, free: 4}, {id: 3, free: 1}]});
    case 'POST /bookings': // rejects every other attempt of a user
      if (rejected.delete(headers.cookie)) return json({});
      rejected.add(headers.cookie);
      return response.writeHead(409).end();
    case 'GET /export':
      return json({state: ++polls < 2 ? 'running' : 'done'});
    case 'GET /prices':
      return events().end('data: {"price": 1.5}\n\ndata: {"price": 2}\n\n');
    case 'GET /news':
      readers.push(response);
      return events().flushHeaders();
    default:
      return json({});
  }
});

// Sends each message to all who are connected.
const chat = new WebSocketServer({noServer: true});
chat.on('connection', (socket) => socket.on('message', (data) => chat.clients.forEach((each) => each.send(`${data}`))));

// Sends a price only after its ping was answered. The token chooses what goes wrong.
const graphQl = new WebSocketServer({noServer: true});
let pong;
const answered = new Promise((resolve) => pong = resolve);
useServer({
  schema: buildSchema('type Query { price: Int } type Subscription { price: Int }'),
  context: ({connectionParams}) => connectionParams,
  onSubscribe: ({connectionParams: {token}}) => token === 'forbidden' ? [new GraphQLError('no prices for you')] : undefined,
  roots: {subscription: {async* price(_, {token}) {
    await answered;
    yield {price: 7};
    if (token === 'broken') yield {price: new Error('the feed is down')};
    if (token !== 'ended') await new Promise(() => {});
  }}},
  onConnect: ({connectionParams: {token}, extra: {socket}}) => {
    if (token === 'unknown') return false;
    socket.on('message', (data) => JSON.parse(data).type === 'pong' && pong());
    socket.send('{"type":"ping"}');
  },
}, graphQl);

server.on('upgrade', (request, stream, head) => {
  const sockets = {'/chat': chat, '/graphql': graphQl}[request.url];
  sockets?.handleUpgrade(request, stream, head, (socket) => {
    log('open', request.url);
    socket.on('message', (data) => log(`${data}`));
    sockets.emit('connection', socket, request);
  });
});

// Confirms an order only after a ping was answered.
const io = new Server(server, {pingInterval: 500, destroyUpgrade: false});
for (const namespace of [io.of('/'), io.of('/shop')]) {
  namespace.use((socket, next) => next(socket.handshake.auth.token === 'unknown' ? new Error('not authorized') : undefined));
  namespace.on('connection', (socket) => socket.on('order', (item) => socket.conn.once('heartbeat', () => {
    log('order', namespace.name, JSON.stringify(item));
    socket.emit('ordered', item);
    if (socket.handshake.auth.token === 'ended') socket.disconnect();
  })));
}

server.listen(0, '127.0.0.1', () => log(server.address().port));
