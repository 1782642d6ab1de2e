// An OpenID provider with tokens of 5 s, and a service that checks sessions, tokens, certificates and signatures.
import crypto from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import Provider from 'oidc-provider';

const log = (event) => fs.appendFileSync('events.log', event + '\n');
const key = crypto.createPublicKey(fs.readFileSync('service.pem')).export({format: 'jwk'});
const provider = new Provider('https://login.test', {
  clients: [
    {client_id: 'load-test', token_endpoint_auth_method: 'private_key_jwt', jwks: {keys: [key]},
      grant_types: ['client_credentials'], response_types: [], redirect_uris: []},
    {client_id: 'shop', token_endpoint_auth_method: 'none',
      grant_types: ['authorization_code', 'refresh_token'], redirect_uris: ['https://shop.test/callback']},
    {client_id: 'site', client_secret: 'unused', redirect_uris: ['https://shop.test/account']},
  ],
  features: {clientCredentials: {enabled: true}},
  ttl: {AccessToken: 5, ClientCredentials: 5},
  pkce: {required: (context, client) => client.clientId === 'shop'},
  clockTolerance: 0,
  issueRefreshToken: () => true,
});
provider.proxy = true;
provider.on('grant.success', (context) => {
  log(context.oidc.params.grant_type);
  fs.appendFileSync('tokens.log', [context.body.access_token, context.body.refresh_token ?? []].flat().join('\n') + '\n');
});
provider.on('grant.error', (context, error) => log('refused: ' + error.error_detail));

const nonces = new Set();
async function statusOf(request) {
  const nonce = request.headers['x-nonce'];
  const hmac = crypto.createHmac('sha256', process.env.ORCA_SECRET_KEY).update(`${request.method} ${request.url} ${nonce}\n`);
  for await (const chunk of request) hmac.update(chunk);
  if (nonces.has(nonce) || hmac.digest('base64url') !== request.headers['x-signature']) return 403;
  nonces.add(nonce);
  const token = request.headers.authorization.replace('Bearer ', '');
  if (request.url === '/stock') return (await provider.ClientCredentials.find(token)) ? 200 : 401;
  const granted = await provider.AccessToken.find(token);
  if (!granted) return 401;
  return request.headers['x-certificate'] === 'CN=' + granted.accountId ? 200 : 403;
}

const sessions = new Map();
async function accountPage(request) {
  const code = new URL(request.url, 'https://shop.test').searchParams.get('code');
  if (code) {
    const cookie = 'JSESSIONID=' + crypto.randomUUID();
    sessions.set(cookie, (await provider.AuthorizationCode.find(code)).accountId);
    log('session of ' + sessions.get(cookie));
    return [302, {'Location': '/account', 'Set-Cookie': cookie}];
  }
  const account = sessions.get(request.headers.cookie);
  if (!account) return [302, {'Location': 'https://login.test/auth?client_id=site&response_type=code&scope=openid'}];
  log('page of ' + account);
  return [200];
}

const service = http.createServer(async (request, response) => {
  const head = request.url.startsWith('/account') ? await accountPage(request) : [await statusOf(request)];
  response.writeHead(...head).end();
});
provider.listen(3000, '127.0.0.1', () => service.listen(3001, '127.0.0.1', () => log('ready')));
