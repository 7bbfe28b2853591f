// Caches /doors and its files for offline use. The build prepends ASSETS. The cache is tried first, because requests
// hang rather than fail on a weak signal. A new version takes effect the next time the page opens.
const PAGE = '/doors';
const PREFIX = 'yepiao.doors ';
const CACHE = PREFIX + ASSETS.join(' ');

async function install() {
  const cache = await caches.open(CACHE);
  await cache.addAll([PAGE, ...ASSETS]);
  await self.skipWaiting();
}

async function deleteOldCaches() {
  for (const name of await caches.keys()) if (name.startsWith(PREFIX) && name !== CACHE) await caches.delete(name);
}

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('activate', (event) => event.waitUntil(deleteOldCaches()));
self.addEventListener('fetch', (event) => {
  const path = new URL(event.request.url).pathname.replace(/\/$/, '');
  if (event.request.method !== 'GET' || (path !== PAGE && !ASSETS.includes(path))) return;
  event.respondWith(
    caches.match(path, { cacheName: CACHE, ignoreVary: true }).then((cached) => cached || fetch(event.request)),
  );
});
