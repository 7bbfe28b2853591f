/** What Vite makes of imports that are no TypeScript. */
declare module '*.css';
/** The whole worker within the page. */
declare module '*?worker&inline' {
  const Inline: new () => Worker;
  export default Inline;
}
/** Only for ESLint, which cannot read the types of a component; `npm run check` uses the component itself. */
declare module '*.vue' {
  import type { DefineComponent } from 'vue';
  const component: DefineComponent;
  export default component;
}
/** A picture as a `data:` address. */
declare module '*.svg?inline' {
  const address: string;
  export default address;
}

declare module '*.css?raw' {
  const text: string;
  export default text;
}
