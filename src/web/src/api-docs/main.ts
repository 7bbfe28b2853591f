/** `/api/docs`: gives the service's OpenAPI document to the viewer, RapiDoc. */
import './page.css';

interface Viewer extends HTMLElement {
  loadSpec(document: object): Promise<void>;
}

async function showDocument(): Promise<void> {
  const response = await fetch('/api/openapi.json');
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  const openapi = (await response.json()) as { tags: object[] };
  await customElements.whenDefined('rapi-doc');
  await document.querySelector<Viewer>('rapi-doc')?.loadSpec({
    ...openapi,
    servers: [{ url: location.origin }],
    // With hundreds of operations unfolded, nobody would see the groups in the menu.
    tags: openapi.tags.map((tag) => ({ ...tag, 'x-tag-expanded': false })),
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
