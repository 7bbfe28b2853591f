// Writes yepiao.d.ts from the OpenAPI document at a URL.
import { writeFileSync } from 'node:fs';
import openapiTS, { astToString } from 'openapi-typescript';
import ts from 'typescript';

const [url] = process.argv.slice(2);
if (!url) {
  console.error('Usage: node generate-types.mjs URL');
  process.exit(2);
}

const types = await openapiTS(new URL(url), {
  // A request may omit a field that has a default.
  defaultNonNullable: false,
  transform: (schema) => (schema.format === 'binary' ? ts.factory.createTypeReferenceNode('Blob') : undefined),
});
writeFileSync('yepiao.d.ts', astToString(types));
