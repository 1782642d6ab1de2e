// An OpenID provider with tokens of 5 s, and a service that checks tokens, certificates and signatures.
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
  ],
  features: {clientCredentials: {enabled: true}},
  ttl: {AccessToken: 5, ClientCredentials: 5},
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

const service = http.createServer(async (request, response) => response.writeHead(await statusOf(request)).end());
provider.listen(3000, '127.0.0.1', () => service.listen(3001, '127.0.0.1', () => log('ready')));
