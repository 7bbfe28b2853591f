/** AssemblyScript compiled to WebAssembly, in hexadecimal digits (`tools/assembly.ts`). */
declare module '*?assembly' {
  const code: string;
  export default code;
}
