// Keeps /doors and its files in the phone, so that the page opens without signal. The build puts ASSETS in front.
// The copy comes first, because a weak signal does not fail: it hangs. A new version is used from the next opening on.
const PAGE = '/doors';
const PREFIX = 'yepiao.doors ';
const CACHE = PREFIX + ASSETS.join(' ');

async function install() {
  const cache = await caches.open(CACHE);
  await cache.addAll([PAGE, ...ASSETS]);
  await self.skipWaiting();
}

async function dropOlder() {
  for (const name of await caches.keys()) if (name.startsWith(PREFIX) && name !== CACHE) await caches.delete(name);
}

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('activate', (event) => event.waitUntil(dropOlder()));
self.addEventListener('fetch', (event) => {
  const path = new URL(event.request.url).pathname.replace(/\/$/, '');
  if (event.request.method !== 'GET' || (path !== PAGE && !ASSETS.includes(path))) return;
  event.respondWith(
    caches.match(path, { cacheName: CACHE, ignoreVary: true }).then((kept) => kept || fetch(event.request)),
  );
});
