/** AssemblyScript compiled to WebAssembly, in base64 (`tools/assembly.ts`). */
declare module '*?assembly' {
  const code: string;
  export default code;
}
