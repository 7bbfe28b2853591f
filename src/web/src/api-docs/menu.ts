/** Arranges the viewer's menu, which follows the order of the document's tags and paths. */

interface Operation {
  operationId: string;
  summary: string;
  tags: string[];
}

type PathItem = Record<string, Operation>;

/** The parts of the OpenAPI document that the menu is built from. */
export interface ApiDocument {
  info: { 'x-steps'?: { title: string; operations: string[] }[] };
  paths: Record<string, PathItem>;
  tags?: { name: string; 'x-tag-expanded'?: boolean }[];
  'x-tagGroups'?: { name: string; tags: string[] }[];
}

/** Returns a copy of the election API whose menu has the steps of an election. */
export function withStepsAsTags(original: ApiDocument): ApiDocument {
  const routes = Object.entries(original.paths).flatMap(([path, item]) =>
    Object.entries(item).map(([method, operation]) => ({ path, method, operation })),
  );

  const names: string[] = [];
  const paths: Record<string, PathItem> = {};
  for (const [index, step] of (original.info['x-steps'] ?? []).entries()) {
    const name = `${String(index + 1)}. ${step.title}`;
    names.push(name);

    for (const id of step.operations) {
      const route = routes.find(({ operation }) => operation.operationId === id);
      if (route) paths[route.path] = { ...paths[route.path], [route.method]: { ...route.operation, tags: [name] } };
    }
  }

  return {
    ...original,
    paths,
    tags: names.map((name) => ({ name })),
    'x-tagGroups': [{ name: 'Hold an election', tags: names }],
  };
}

/** With hundreds of operations unfolded, nobody would see the groups. */
export function withFoldedTags(original: ApiDocument): ApiDocument {
  return { ...original, tags: (original.tags ?? []).map((tag) => ({ ...tag, 'x-tag-expanded': false })) };
}
