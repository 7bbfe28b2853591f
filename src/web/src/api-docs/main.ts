/** `/api/docs`: gives the election API to the viewer, RapiDoc. With `?all`, it gives the full description. */
import { type ApiDocument, withFoldedTags, withStepsAsTags } from './menu.ts';
import './page.css';

interface Viewer extends HTMLElement {
  loadSpec(document: object): Promise<void>;
}

async function showDocument(): Promise<void> {
  const showsAll = new URLSearchParams(location.search).has('all');
  const response = await fetch(showsAll ? '/api/openapi.json' : '/api/election.json');
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  const openapi = (await response.json()) as ApiDocument;
  await customElements.whenDefined('rapi-doc');
  await document.querySelector<Viewer>('rapi-doc')?.loadSpec({
    ...(showsAll ? withFoldedTags(openapi) : withStepsAsTags(openapi)),
    servers: [{ url: location.origin }],
  });
}

const status = document.querySelector('#status');
showDocument().then(
  () => status?.remove(),
  (error: unknown) => {
    if (status)
      status.textContent = `接口说明没有打开，请刷新。 The API reference did not load; reload the page. (${String(error)})`;
  },
);
