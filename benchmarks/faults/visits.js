// The visits to the shop, for k6.
import http from 'k6/http';
import { sleep } from 'k6';

export const options = {
  vus: 4,
  duration: `${__ENV.SHOP_SECONDS}s`,
  thresholds: { http_req_duration: ['p(95)<1000'], http_req_failed: ['rate<0.01'] },
};

const url = __ENV.SHOP_URL;
const timeout = '5s';
let token;

function logIn() {
  const response = http.post(`${url}/login`, null, { timeout });
  if (response.status === 200) token = response.json('access_token');
}

function get(name, params) {
  return http.get(`${url}/${name}`, { timeout, headers: { Authorization: `Bearer ${token}` }, ...params });
}

// Where tokens are known to expire, a 401 is no error: the user logs in and tries again.
function call(name) {
  if (__ENV.SHOP_BEHAVIOUR !== 'expires-tokens') {
    get(name);
  } else if (get(name, { responseCallback: http.expectedStatuses(200, 401) }).status === 401) {
    logIn();
    get(name);
  }
}

export default function () {
  if (__ITER === 0) http.get(`${url}/favicon.ico`, { timeout });
  if (!token) logIn();
  call('home');
  call('pay');
  if (__ENV.SHOP_BEHAVIOUR === 'crashes-quickly') {
    sleep(1);
    http.post(`${url}/order`, null, { timeout, headers: { Authorization: `Bearer ${token}` } });
  }
  if (__ENV.SHOP_BEHAVIOUR === 'logs-users-out') {
    get('logout');
    token = undefined;
  }
  sleep(0.05);
}
