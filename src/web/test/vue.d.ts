/** Tests import the console's list of screens, but do not need the components' types. */
declare module '*.vue' {
  import type { Component } from 'vue';

  const component: Component;
  export default component;
}
