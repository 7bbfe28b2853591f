/** Configures `npm run dev`, which serves the pages from their sources and forwards everything else to a demo. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig, type Plugin } from 'vite';
import pages from '../../vite.config.ts';

const PORT = 5173;
const service = process.env['YEPIAO_DEV_SERVICE'] ?? 'http://127.0.0.1:8080';

/** Asks the service which page belongs to a URL, so that its routes need no copy here. */
async function findPage(root: string, url: string): Promise<string | undefined> {
  const response = await fetch(`${service}${url}`, { headers: { Accept: 'text/html' } });
  const html = await response.text();

  const entry = /<script type="module"[^>]* src="\/assets\/([a-z]+)-/.exec(html)?.[1];
  return entry !== undefined && existsSync(join(root, `${entry}.html`)) ? `/${entry}.html` : undefined;
}

const routePages = (): Plugin => ({
  name: 'route-pages',
  configureServer({ config, middlewares }): void {
    middlewares.use((request, response, next) => {
      const { url = '/', headers } = request;
      if (url.startsWith('/api/') || !headers.accept?.includes('text/html')) {
        next();
        return;
      }

      findPage(config.root, url).then(
        (page) => {
          request.url = page ?? url;
          next();
        },
        (cause: unknown) => {
          response.writeHead(502, { 'Content-Type': 'text/plain' });
          response.end(
            `The demo does not answer at ${service} (${String(cause)}). Start it with:\n\n` +
              `cargo run -- demo --port 8080 --public-url http://localhost:${PORT}\n`,
          );
        },
      );
    });
  },
});

/** Replaces the parts of the pages that depend on being bundled. */
const runUnbundled = (): Plugin => ({
  name: 'run-unbundled',
  enforce: 'pre',
  configureServer({ middlewares }): void {
    // The real service worker would keep showing a cached canvassing page.
    middlewares.use('/doors-worker.js', (_, response) => {
      response.writeHead(200, { 'Content-Type': 'text/javascript' }).end();
    });
  },
  // The audit's worker is a classic script, for Safari 14, and so could not import its modules.
  transform: {
    filter: { id: /\/verify\/work\/start\.ts$/ },
    handler: (code) => code.replace('import.meta.url))', "import.meta.url), { type: 'module' })"),
  },
  transformIndexHtml: (html) => ({
    // Hot reloading needs inline styles and a WebSocket.
    html: html.replace(/<meta\s+http-equiv="Content-Security-Policy"[^>]*>/i, ''),
    tags: [{ tag: 'script', attrs: { src: '/src/base/first.js' }, injectTo: 'head-prepend' }],
  }),
});

export default defineConfig({
  appType: 'mpa',
  plugins: [pages.plugins, routePages(), runUnbundled()],
  // Vite reloads the page whenever it discovers a library late, and it does not search workers by itself.
  optimizeDeps: { entries: ['src/*/main.ts', 'src/verify/work/worker.ts', 'src/vote/work/sealer.ts'] },
  server: {
    // The demo's links contain this port.
    port: PORT,
    strictPort: true,
    proxy: { '^/(api/|assets/|help|privacy|problems|favicon|yepiao-)': { target: service } },
  },
});
